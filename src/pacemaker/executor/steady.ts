/**
 * An idle cluster does little but repeat its monitors. One that succeeded quickly and changed nothing gives the same
 * result until something else changes, so the executor skips it until then. The record of such monitors is part of the
 * world, so that a fork, a reload and a replay skip the same ones.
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

/** Notes that a monitor begins, so that `noteSteady` can tell whether anything has changed since. `key` is its event's. */
export function beginRun(world: World, key: string): void {
  // A flapping or lossy link makes the result a matter of timing and luck.
  if (peek(world, 'faults').some(({ flaps, lossPercent }) => flaps || lossPercent)) return;
  world.steadyMonitors ??= {};
  setEntry(world.steadyMonitors, key, null);
}

/** Lets the next runs of a monitor be skipped, unless something has changed since this one began. */
export function noteSteady(
  world: World,
  machine: Machine,
  key: string,
  { intervalMs, scratch }: RunningOperation,
  tookMs: Millis,
): void {
  if (!world.steadyMonitors || entryOf(world.steadyMonitors, key) !== null) return;
  // Other agents may have started since this one's process did.
  const nextPid = scratch.pid === undefined ? machine.nextPid : Number(scratch.pid) + 1;
  setEntry(world.steadyMonitors, key, { periodMs: intervalMs + tookMs, pids: nextPid - Number(scratch.firstPid) });
}

/** Wraps the handler that runs a monitor. */
export function unlessSteady(run: EventHandler<'pacemaker.recurring'>): EventHandler<'pacemaker.recurring'> {
  return (world, payload, event) => {
    const steady = entryOf(peek(world, 'steadyMonitors'), event.key ?? '');
    if (!steady) return run(world, payload, event);
    insertEvent(world, { ...event, time: event.time + steady.periodMs, sequence: world.sequence++ });
    if (steady.pids > 0) (world.machines[payload.machine] as Machine).nextPid += steady.pids;
  };
}

/** Forgets the steady monitors as soon as anything changes that an agent could read. */
export const steadyMonitorsReaction: Reaction = {
  concerns: (before, after) =>
    after.steadyMonitors !== undefined && (differs(before, after, WORLD) || haveOtherMachines(before, after)),
  react(world) {
    delete world.steadyMonitors;
  },
};

/** For the fields that a monitor changes merely by running: whether a change is more than that. */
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

function haveOtherDaemons(before: Machine['processes'], after: Machine['processes']): boolean {
  const [then, now] = [recordsOf(before), recordsOf(after)];
  // Both lists are in the order of the process ids.
  for (let old = 0, present = 0; old < then.length || present < now.length; ) {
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

/** Neither an agent's own process nor a command at a prompt, which no packaged agent looks for. */
function isDaemon({ session, execute }: ProcessRecord): boolean {
  return !session && execute?.call === undefined && execute?.fenceRun === undefined;
}
