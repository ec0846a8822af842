/**
 * Skips redundant monitors in an idle cluster. A monitor that succeeded quickly without side effects is "steady": its
 * result cannot change until the world does. Steady monitors are recorded in the world, so that forks, reloads and
 * replays skip the same runs.
 */

import { changedMachines } from '../../kernel/changed-machines';
import { type EventHandler, insertEvent } from '../../kernel/events';
import type { Reaction } from '../../kernel/kernel';
import { peek } from '../../kernel/plain';
import { entryOf, setEntry } from '../../kernel/records';
import { recordsOf } from '../../machine/process-records';
import type { Machine } from '../../world/machine';
import type { PacemakerState, RunningOperation } from '../../world/pacemaker';
import type { Millis } from '../../world/time';
import type { ProcessRecord } from '../../world/unit';
import type { World } from '../../world/world';

/**
 * Marks the start of a monitor, so that `noteSteady` can tell whether the world changed during it. `key` is the
 * monitor's event key.
 */
export function beginRun(world: World, key: string): void {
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

export const canMonitorsDiffer = (before: World, after: World): boolean =>
  differs(before, after, WORLD) || haveOtherMachines(before, after);

/** Forgets the steady monitors as soon as anything changes that an agent could read. */
export const steadyMonitorsReaction: Reaction = {
  concerns: (before, after) => after.steadyMonitors !== undefined && canMonitorsDiffer(before, after),
  react(world) {
    delete world.steadyMonitors;
  },
};

/** For fields that change whenever a monitor runs, predicates that tell whether a change is significant. */
type Exceptions<T> = { readonly [K in keyof T]?: (before: NonNullable<T[K]>, after: NonNullable<T[K]>) => boolean };

const never = () => false;

const PACEMAKER: Exceptions<PacemakerState> = {
  fenceRuns: never,
  executor: (before, after) => differs(before, after, { running: never }),
};

const MACHINE: Exceptions<Machine> = {
  nextPid: never,
  pacemaker: (before, after) => !before || !after || differs(before, after, PACEMAKER),
  processes: haveOtherDaemons,
};

const WORLD: Exceptions<World> = {
  now: never,
  sequence: never,
  queue: never,
  cause: never,
  steadyMonitors: never,
  orders: never,
  machines: never,
};

function haveOtherMachines(before: World, after: World): boolean {
  if (before.machines === after.machines) return false;
  return (
    changedMachines(before, after).some(({ old, now }) => !old || differs(old, now, MACHINE)) ||
    Object.keys(before.machines).length !== Object.keys(after.machines).length
  );
}

function differs<T extends object>(before: T, after: T, exceptions: Exceptions<T>): boolean {
  for (const key in after) {
    if (before[key] === after[key]) continue;
    const matters = exceptions[key] as ((before: unknown, after: unknown) => boolean) | undefined;
    if (!matters || matters(before[key], after[key])) return true;
  }
  for (const key in before) if (!(key in after)) return true;
  return false;
}

export function haveOtherDaemons(before: Machine['processes'], after: Machine['processes']): boolean {
  const [then, now] = [recordsOf(before), recordsOf(after)];
  // Both process lists are sorted by process id.
  for (let old = 0, present = 0; old < then.length || present < now.length;) {
    if (then[old] === now[present]) {
      old++;
      present++;
    } else {
      const isOldFirst = (then[old]?.pid ?? Number.POSITIVE_INFINITY) < (now[present]?.pid ?? Number.POSITIVE_INFINITY);
      if (isDaemon((isOldFirst ? then[old++] : now[present++]) as ProcessRecord)) return true;
    }
  }
  return false;
}

/**
 * Whether a process could affect a monitor's result. Packaged agents do not look for agent processes or shell commands.
 */
function isDaemon({ session, execute }: ProcessRecord): boolean {
  return !session && execute?.call === undefined && execute?.fenceRun === undefined;
}
