/** Executes a fencing action on this node, trying its devices in turn. */

import { entryOf } from '../../kernel/records';
import type { AgentRun, FenceDevice, FencerMessage, FencingOutcome, RunTask } from '../../world/fencing';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Agents } from '../executor/agent';
import { logMessage } from '../journal';
import type { PacemakerMachine } from '../peers';
import { readableDuration } from '../time';
import { chooseDelay } from './limits';
import { send } from './messages';
import { AGENT_FAILED, noDevice, SUCCESS, statusText, timedOut } from './outcome';
import { fencerOf } from './registry';
import { addRun, type RunResult } from './runs';
import { capableDevices, providesUnfencing } from './search';

type FenceTask = Extract<RunTask, { kind: 'fence' }>;

/** Handles the coordinating fencer's request that this node execute a fencing action. */
export function performFencing(
  world: World,
  machine: PacemakerMachine,
  leader: string,
  order: Extract<FencerMessage, { kind: 'fence' }>,
  agents: Agents,
): void {
  const { action, device, request, target, timeoutMs, delayMs } = order;
  const capable = capableDevices(world, machine, action, target, agents);
  const [first, ...others] = device === null ? capable : capable.filter((id) => id === device);
  if (first === undefined) {
    const outcome = noDevice(`No device configured for target '${target}'`);
    const what = `Operation '${action}' targeting ${target} could not be executed`;
    const text = statusText(outcome);
    logMessage(world, machine, 'fenced', 'error', `${what}: ${text}`);
    reply(world, machine, leader, request, outcome, device);
    return;
  }
  const task: FenceTask = { kind: 'fence', request, leader, target, action, others };
  runDevice(world, machine, first, task, timeoutMs, delayMs, agents);
}

function runDevice(
  world: World,
  machine: PacemakerMachine,
  id: string,
  task: FenceTask,
  timeoutMs: Millis,
  requested: Millis | null,
  agents: Agents,
): void {
  const device = entryOf(fencerOf(machine).devices, id) as FenceDevice;
  const { action, target } = task;
  const delayMs = requested === null ? 0 : requested + chooseDelay(world, device, action, target);
  if (delayMs > 0) {
    const what = `Delaying '${action}' action targeting ${target} using ${id}`;
    logMessage(world, machine, 'fenced', 'notice', `${what} for ${readableDuration(delayMs)}`);
  }
  addRun(world, machine, { device: id, action, target, timeoutMs, delayMs, task }, agents);
}

/**
 * Handles a device's result for a fencing action: continues with the next device if necessary, or replies to the
 * coordinator.
 */
export function onFenceRunEnded(
  world: World,
  machine: PacemakerMachine,
  run: AgentRun & { task: FenceTask },
  result: RunResult,
  agents: Agents,
): void {
  const { task, device: id } = run;
  const { action, leader, request, target } = task;
  const { devices } = fencerOf(machine);
  const what = `Operation '${action}' [${run.scratch.pid ?? '0'}] targeting ${target} using ${id}`;
  logMessage(world, machine, 'fenced', result.ok ? 'notice' : 'error', `${what} returned ${result.rc}`);

  // One device is enough, except that an unfencing needs every device that provides it.
  const isEssential = (each: string) => {
    const device = entryOf(devices, each);
    return action === 'on' && device !== undefined && providesUnfencing(machine, device, agents);
  };
  const remaining = task.others.filter((each) => Object.hasOwn(devices, each));
  const fallbacks = isEssential(id) ? [] : remaining;
  const [next, ...others] = result.ok ? remaining.filter(isEssential) : fallbacks;
  if (next !== undefined) {
    runDevice(world, machine, next, { ...task, others }, run.timeoutMs, 0, agents);
    return;
  }

  const late = timedOut(`Fence agent did not complete within ${readableDuration(run.timeoutMs)}`);
  reply(world, machine, leader, request, result.ok ? SUCCESS : result.timedOut ? late : AGENT_FAILED, id);
}

/** Fails a queued fencing action whose device was removed. */
export function onRunPurged(world: World, machine: PacemakerMachine, run: AgentRun): void {
  const { device, task } = run;
  if (task.kind !== 'fence') return;
  logMessage(world, machine, 'fenced', 'warning', `Removal of device '${device}' purged operation '${task.action}'`);
  const outcome = noDevice('Device was removed before action could be executed');
  const what = `Operation '${task.action}' targeting ${task.target} using ${device} could not be executed`;
  logMessage(world, machine, 'fenced', 'error', `${what}: ${statusText(outcome)}`);
  reply(world, machine, task.leader, task.request, outcome, device);
}

function reply(
  world: World,
  machine: PacemakerMachine,
  leader: string,
  request: string,
  outcome: FencingOutcome,
  device: string | null,
) {
  send(world, machine, leader, { kind: 'fenced', request, outcome, ...(device !== null && { device }) });
}
