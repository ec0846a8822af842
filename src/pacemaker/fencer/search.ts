/** Answers a fencing query by finding the local devices that can fence the target. */
import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type {
  DeviceConfiguration,
  FenceDevice,
  FencingAction,
  FencingQuestion,
  OfferedDevice,
  RunTask,
} from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Agents } from '../executor/agent';
import { hashOrder } from '../hash-order';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { type HostCheck, hostCheck, hostNames, isListed, plugOf } from './hosts';
import { send } from './messages';
import { answerClient, fencerOf, refreshDevices } from './registry';
import { addRun, type RunResult } from './runs';

/** The time in ms for which a device's target list is cached. The recording fence-agent-calls shows 55 to 63 s. */
const LIST_AGE = 60_000;

/** The ids of the registered devices, in the fencer's hash table order. */
export function deviceIds(machine: PacemakerMachine): string[] {
  return hashOrder(Object.keys(machine.pacemaker.fencer?.devices ?? {}), (id) => id);
}

/** What this node knows of whether a device can fence a target. */
interface Coverage {
  readonly id: string;
  /** The answer, by the configuration or else by what the device said last. */
  readonly covers: boolean;
  /** The agent's action that would bring the answer up to date, if it needs that. */
  readonly refresh?: 'list' | 'status';
}

/** The coverage of each device with which this node may run the action. */
function surveyDevices(
  world: World,
  machine: PacemakerMachine,
  action: FencingAction,
  target: string,
  agents: Agents,
): Coverage[] {
  return deviceIds(machine).flatMap((id) => {
    const device = entryOf(plain(fencerOf(machine).devices), id) as FenceDevice;
    const agent = agents.fence(machine, device.agent);
    if (agent?.onTarget?.includes(action) && target !== machine.pacemaker.nodeName) return [];

    const { names = [], at = Number.NEGATIVE_INFINITY } = device.hosts ?? {};
    const covers = names.includes(plugOf(device, target));
    const byCheck: Record<HostCheck, Coverage> = {
      'static-list': { id, covers: isListed(device, target) },
      'dynamic-list': { id, covers, refresh: world.now - at < LIST_AGE ? undefined : 'list' },
      status: { id, covers, refresh: 'status' },
      none: { id, covers: true },
    };
    return byCheck[hostCheck(device, agent?.actions)];
  });
}

/** The local devices that are known to be able to fence the target, without running any agent. */
export function capableDevices(
  world: World,
  machine: PacemakerMachine,
  action: FencingAction,
  target: string,
  agents: Agents,
): string[] {
  return surveyDevices(world, machine, action, target, agents).flatMap(({ id, covers }) => (covers ? id : []));
}

/** Whether nodes need the device's `on` before they can work: by its meta attribute, or by the kind of its agent. */
export function providesUnfencing(machine: PacemakerMachine, device: DeviceConfiguration, agents: Agents): boolean {
  return device.unfencing || agents.fence(machine, device.agent)?.onTarget?.includes('on') === true;
}

/** Replies to a fencing query, after running `list` or `status` on the devices whose targets are unknown. */
export function handleQuery(
  world: World,
  machine: PacemakerMachine,
  question: FencingQuestion,
  timeoutMs: Millis,
  agents: Agents,
): void {
  refreshDevices(world, machine);
  const { action, target } = question;
  const open = surveyDevices(world, machine, action, target, agents).flatMap(({ id, refresh }) =>
    refresh ? { id, how: refresh } : [],
  );
  for (const { id, how } of open) {
    const task = { kind: 'search', how, question } as const;
    addRun(
      world,
      machine,
      { device: id, action: how, target: how === 'list' ? null : target, timeoutMs, task },
      agents,
    );
  }
  if (open.length === 0) replyToQuery(world, machine, question, agents);
}

/** Handles a device's `list` or `status` result, and replies to the query once all devices have answered. */
export function onSearchRunEnded(
  world: World,
  machine: PacemakerMachine,
  run: { device: string; task: Extract<RunTask, { kind: 'search' }> },
  result: RunResult,
  agents: Agents,
): void {
  const { devices, runs } = fencerOf(machine);
  const device = entryOf(devices, run.device);
  const { how, question } = run.task;
  if (device) {
    if (how === 'list' && result.ok) device.hosts = { names: hostNames(result.stdout), at: world.now };
    else if (how === 'list') onListFailed(world, machine, run.device, device, result);
    else {
      // Exit status 2 means that the plug is off, so the device does know the target.
      const known = result.ok || result.rc === 2;
      device.hosts = { names: known ? [plugOf(device, question.target)] : [], at: world.now };
    }
  }
  const waits = plain(runs).some(({ task }) => task.kind === 'search' && task.question.id === question.id);
  if (!waits) replyToQuery(world, machine, question, agents);
}

/**
 * Handles a failed `list` action. Unless pcmk_host_check is set or a list is cached, the device uses `status` from then
 * on.
 */
function onListFailed(
  world: World,
  machine: PacemakerMachine,
  id: string,
  device: FenceDevice,
  { rc }: RunResult,
): void {
  device.hosts = { names: device.hosts?.names ?? [], at: world.now };
  if (device.parameters.pcmk_host_check !== undefined || device.hosts.names.length > 0) return;
  logMessage(world, machine, 'fenced', 'notice', `Disabling port list queries for ${id} (${rc}): Agent returned error`);
  device.unlisted = true;
}

function replyToQuery(world: World, machine: PacemakerMachine, question: FencingQuestion, agents: Agents): void {
  const { action, id, leader, target } = question;
  const found = capableDevices(world, machine, action, target, agents);
  if (leader === null) {
    answerClient(machine, id, { ok: true, stdout: found.join('\n'), rc: 0 });
    return;
  }

  const devices = found.map((device) => offerOf(machine, device));
  send(world, machine, leader, { kind: 'offer', request: id, devices });
}

/** Only the coordinator knows the plan, so it gets the whole configuration and works out what that means for each step. */
function offerOf(machine: PacemakerMachine, id: string): OfferedDevice {
  const { agent, parameters, unfencing, verified } = entryOf(plain(fencerOf(machine).devices), id) as FenceDevice;
  // A resource that runs here has passed the monitor with which it starts.
  const hasResponded = verified || (machine.pacemaker.devices ?? []).includes(id);
  return { id, configuration: { agent, parameters, unfencing }, hasResponded };
}
