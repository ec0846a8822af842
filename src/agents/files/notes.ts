/** The comments in the files of packaged agents. */
import { entryOf } from '../../kernel/records';
import type { ProgramNotes } from '../../machine/program-files';
import { isSimulatedFenceAgent } from '../stonith/simulated';
import { AGENT_CHECKS } from './checks';
import { agentOfKey, keyAt } from './program';

const ACTION_WIDTH = 10;
/** Named like fence agents. */
const FENCE_TOOLS = /^fence_(virtd|kdump_send|scsi_check)/;
/** The controller does this agent's work, so it can't be run by hand. */
const REMOTE_AGENT = 'ocf:pacemaker:remote';

/** Breaks a text into lines that fit a terminal beside an action's name. */
const linesOf = (text: string) => text.match(/\S.{0,65}(?=\s|$)/g) ?? [];

function actionLines(actions: Readonly<Record<string, string>>): string[] {
  return Object.entries(actions).flatMap(([action, text]) =>
    linesOf(text).map((line, index) => (index === 0 ? action : '').padEnd(ACTION_WIDTH) + line),
  );
}

function resourceAgentNotes(provider: string, type: string): string[] {
  const name = `ocf:${provider}:${type}`;
  const actions = entryOf(AGENT_CHECKS, name);
  if (!actions)
    return [
      `${name} is not simulated by Quorate.`,
      'Its start fails with "not installed", and its monitor finds nothing running.',
    ];

  return [
    `${name} is simulated by Quorate. Its actions do this:`,
    '',
    ...actionLines(actions),
    '',
    ...(name === REMOTE_AGENT ? [] : ['To see the checks of one run: pcs resource debug-monitor RESOURCE --full']),
    'For a script to start your own agent from, see ocf:heartbeat:Dummy.',
  ];
}

const POWER_ACTIONS = {
  monitor: 'Checks that the device answers. It does not try to fence.',
  list: 'Prints the plugs, if the device can list them.',
  status: 'Asks whether a plug is on.',
  off: 'Switches a plug off, and waits until the device reports that.',
  on: 'Switches a plug on, and waits until the device reports that.',
  reboot: 'Switches a plug off, and then on. It succeeds even if the plug stays off.',
};

const RESERVATION_ACTIONS = {
  status: "Looks for the node's key on the disks.",
  off: "Removes the node's key from the disks, so that its writes fail. The node keeps running.",
  on: "Registers the node's key on the disks. It runs on that node.",
};

/** The fence agents that don't operate a power switch. */
const FENCE_CHECKS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  fence_scsi: {
    monitor: 'Checks that sg_persist and sg_turs run, and that this node has a key. It does not look at the disks.',
    ...RESERVATION_ACTIONS,
  },
  fence_mpath: {
    monitor: 'Checks that the devices are block devices. It does not look at their keys.',
    ...RESERVATION_ACTIONS,
  },
  fence_sbd: {
    monitor: 'Checks that the SBD disks can be read.',
    off: "Writes a message to the node's slot, and waits long enough for the node to act on it.",
    reboot: 'Does the same with a message that resets the node.',
  },
  fence_kdump: {
    off: "Waits for a message from the node's crash kernel, and fails if none comes. It switches nothing off.",
  },
  fence_heuristics_ping: { off: 'Pings ping_targets, and fails if too few answer. It switches nothing off.' },
  fence_watchdog: { off: "Does nothing to the node. The cluster waits for the node's own watchdog to reset it." },
};

function fenceAgentNotes(name: string): string[] {
  if (!isSimulatedFenceAgent(name)) return [`${name} is not simulated by Quorate, and can't fence.`];

  const actions = entryOf(FENCE_CHECKS, name) ?? POWER_ACTIONS;
  return [`${name} is simulated by Quorate. Its actions do this:`, '', ...actionLines(actions)];
}

export const agentNotes: ProgramNotes = {
  keyAt,
  describe(key) {
    const agent = agentOfKey(key);
    if (agent) return resourceAgentNotes(agent.provider, agent.type);

    return key.startsWith('fence_') && !FENCE_TOOLS.test(key) ? fenceAgentNotes(key) : undefined;
  },
};
