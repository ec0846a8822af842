/** pacemaker-fenced: dispatches the fencer's events and peer messages. */
import { cancelEvents, type EventHandlers } from '../../kernel/events';
import type { FencerMessage, FencingQuestion, FencingRecord } from '../../world/fencing';
import type { World } from '../../world/world';
import type { Agents } from '../executor/agent';
import { say } from '../journal';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';
import { noteRecord, shareHistory, tellController } from './history';
import { awaitToken, receive, sendWaiting } from './messages';
import { executionText, outcomeOf } from './outcome';
import { hearPurge, hearRun, performFencing } from './perform';
import { answerClient, refreshDevices } from './registry';
import { forgetRequest, hearFenced, hearOffer, hearTimeout, leadFencing, leads } from './request';
import { beginRun, hearAgent, purgeRuns, type RunEnd } from './runs';
import { answerQuestion, hearDevice } from './search';

/** Creates the fencer's event handlers, which run the given agents. */
export function fencerHandlers(agents: Agents): EventHandlers {
  return {
    'fencer.waited': (world, { machine }) => awaitToken(world, machine),
    'fencer.message': (world, payload) => {
      const parties = receive(world, payload);
      if (parties) hear(world, parties.from, parties.to, payload.message, agents);
    },
    'fencer.begin': (world, payload) => beginRun(world, payload, agents, runEnded),
    'fencer.agent': (world, payload) => hearAgent(world, payload, agents, runEnded),
    'fencer.timeout': hearTimeout,
  };
}

function hear(
  world: World,
  from: PacemakerMachine,
  to: PacemakerMachine,
  message: FencerMessage,
  agents: Agents,
): void {
  switch (message.kind) {
    case 'lead': {
      const { action, target } = message.record;
      const node = from.pacemaker.nodeName;
      say(world, to, 'fenced', 'notice', `Peer ${node} wants to fence (${action}) ${target} using any device`);
      leadFencing(world, to, message.record, message.timeoutMs, message.delayMs);
      return;
    }
    case 'ask':
      if (from !== to) noteRecord(to, message.record);
      answerQuestion(world, to, questionOf(from, message.record), message.timeoutMs, agents);
      return;
    case 'offer':
      hearOffer(world, to, from.name, message);
      return;
    case 'fence':
      performFencing(world, to, from.name, message, agents);
      return;
    case 'fenced':
      hearFenced(world, to, from.name, message);
      return;
    case 'ended':
      hearEnd(world, to, message.record, message.merged);
  }
}

const questionOf = ({ name }: PacemakerMachine, { action, id, target }: FencingRecord): FencingQuestion => ({
  id,
  leader: name,
  target,
  action,
});

/** Handles the broadcast result of a fencing: records it in the history and notifies the local controller. */
function hearEnd(world: World, machine: PacemakerMachine, record: FencingRecord, merged: boolean): void {
  noteRecord(machine, record);
  forgetRequest(machine, record.id);
  const { action, client, delegate, origin, target } = record;
  const outcome = outcomeOf(record);
  const what = `Operation '${action}'${merged ? ' (merged)' : ''} targeting ${target} by ${delegate ?? 'unknown node'}`;
  const how = `${outcome.ok ? 'OK' : 'Error occurred'} (${executionText(outcome)})`;
  const level = !outcome.ok && leads(machine, record) ? 'error' : 'notice';
  say(world, machine, 'fenced', level, `${what} for ${client}@${origin}: ${how}`);
  tellController(world, machine, record);
}

const runEnded: RunEnd = (world, machine, run, result, agents) => {
  const { task } = run;
  if (task.kind === 'fence') hearRun(world, machine, { ...run, task }, result, agents);
  else if (task.kind === 'search') hearDevice(world, machine, { ...run, task }, result, agents);
  else answerClient(machine, String(run.number), { ok: result.ok, stdout: result.stdout, rc: result.rc });
};

/** Updates each fencer's devices after a configuration change, and cancels the queued actions of removed devices. */
export function configurationChanged(world: World, machineName: string): void {
  for (const machine of partition(world, machineName)) {
    const gone = refreshDevices(world, machine);
    // A configuration change re-registers every device, so each must be verified again.
    for (const device of Object.values(machine.pacemaker.fencer?.devices ?? {})) device.verified = false;
    for (const device of gone) for (const run of purgeRuns(world, machine, device)) hearPurge(world, machine, run);
  }
}

/** Handles a new corosync ring: sends the queued messages and synchronizes the fencing history. */
export function fencerMeets(world: World, machineName: string): void {
  const machine = world.machines[machineName];
  if (!hasPacemaker(machine)) return;
  sendWaiting(world, machine);
  shareHistory(world, machineName);
}

/** Discards the fencer's state, history and pending events when it exits. */
export function endFencer(world: World, machine: PacemakerMachine): void {
  delete machine.pacemaker.fencer;
  machine.pacemaker.fencing = [];
  cancelEvents(world, (event) => event.machine === machine.name && event.type.startsWith('fencer.'));
}
