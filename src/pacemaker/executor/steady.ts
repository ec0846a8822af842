/**
 * Skips redundant monitors in an idle cluster. A monitor that succeeded quickly without side effects is "steady": its
 * result cannot change until the world does. Steady monitors are recorded in the world, so that forks, reloads and
 * replays skip the same runs.
 */

import { type EventHandler, insertEvent } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { original, peek } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import { shortcuts } from '../../kernel/shortcuts';
import type { Machine } from '../../world/machine';
import type { RunningOperation } from '../../world/pacemaker';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { canMonitorsDiffer, hasLeftTraces } from './monitor-inputs';

/**
 * Marks the start of a monitor, so that `noteSteady` can tell whether the world changed during it. `key` is the
 * monitor's event key.
 */
export function beginRun(world: World, key: string): void {
  if (!shortcuts.areTaken) return;
  // With a flapping or lossy link, monitor results depend on timing and chance, so none is skipped.
  if (peek(world, 'faults').some(({ flaps, lossPercent }) => flaps || lossPercent)) return;
  world.steadyMonitors ??= {};
  setEntry(world.steadyMonitors, key, null);
}

/** Marks a monitor as steady so that later runs are skipped, unless the world changed while it ran. */
export function noteSteady(
  world: World,
  machine: Machine,
  key: string,
  { intervalMs, scratch }: RunningOperation,
  tookMs: Millis,
): void {
  if (!world.steadyMonitors || entryOf(world.steadyMonitors, key) !== null) return;
  // Count process ids from this agent's own, since other agents may have started after it.
  const nextPid = scratch.pid === undefined ? machine.nextPid : Number(scratch.pid) + 1;
  const pids = nextPid - Number(scratch.firstPid) + Number(scratch.descendants ?? 0);
  setEntry(world.steadyMonitors, key, { periodMs: intervalMs + tookMs, pids });
}

/** Wraps the recurring-operation handler so that steady monitors are rescheduled without being run. */
export function unlessSteady(run: EventHandler<'pacemaker.recurring'>): EventHandler<'pacemaker.recurring'> {
  return (world, payload, event) => {
    const steady = entryOf(peek(world, 'steadyMonitors'), event.key ?? '');
    if (!steady) return run(world, payload, event);
    insertEvent(world, { ...event, time: event.time + steady.periodMs, sequence: world.sequence++ });
    if (steady.pids > 0) (world.machines[payload.machine] as Machine).nextPid += steady.pids;
  };
}

/**
 * Forgets the steady monitors as soon as anything changes that an agent could read. A line in a log is no such thing, but a
 * monitor that may have written it has to run again.
 */
export const steadyMonitorsReaction: Reaction = {
  concerns: (before, after) =>
    after.steadyMonitors !== undefined &&
    (canMonitorsDiffer(before, after) || (hasLeftTraces(before, after) && justRun(before, after).length > 0)),
  react(world, before) {
    const after = original(world);
    if (canMonitorsDiffer(before, after)) delete world.steadyMonitors;
    else for (const key of justRun(before, after)) delete world.steadyMonitors?.[key];
  },
};

/** The monitors that were running during a change. */
const justRun = (before: World, { steadyMonitors = {} }: World): string[] =>
  Object.entries(steadyMonitors).flatMap(([key, steady]) =>
    steady === null || steady !== entryOf(before.steadyMonitors, key) ? key : [],
  );
