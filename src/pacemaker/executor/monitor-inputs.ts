/** Tells the changes of a world that a packaged agent's monitor could notice from those that it can't. */

import { changedMachines } from '../../kernel/changed-machines';
import { isSameNetwork } from '../../kernel/connectivity';
import { entryOf } from '../../kernel/records';
import { recordsOf } from '../../machine/process-records';
import type { Inode } from '../../world/file';
import type { Machine } from '../../world/machine';
import type { PacemakerState } from '../../world/pacemaker';
import type { ProcessRecord } from '../../world/unit';
import type { World } from '../../world/world';

export const canMonitorsDiffer = (before: World, after: World): boolean =>
  differs(before, after, WORLD) || haveOtherMachines(before, after);

/** Whether a change that no monitor can notice has written to a journal, a log file or an ARP table. */
export const hasLeftTraces = (before: World, after: World): boolean =>
  changedMachines(before, after).some(
    ({ old, now }) => old?.log !== now.log || old.root !== now.root || old.network !== now.network,
  );

/** For fields that change whenever a monitor runs, predicates that tell whether a change is significant. */
type Exceptions<T> = { readonly [K in keyof T]?: (before: NonNullable<T[K]>, after: NonNullable<T[K]>) => boolean };

const never = () => false;

const LOGS = ['var', 'log'];

const PACEMAKER: Exceptions<PacemakerState> = {
  fenceRuns: never,
  executor: (before, after) => differs(before, after, { running: never }),
};

const MACHINE: Exceptions<Machine> = {
  nextPid: never,
  pacemaker: (before, after) => !before || !after || differs(before, after, PACEMAKER),
  processes: haveOtherDaemons,
  log: never,
  network: (before, after) => !isSameNetwork(before, after),
  root: (before, after) => !differsOnlyBelow(before, after, LOGS),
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
    changedMachines(before, after).some(
      ({ old, now }) => !old || differs(old, now, MACHINE) || isFillingUp(old, now),
    ) || Object.keys(before.machines).length !== Object.keys(after.machines).length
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

const isFillingUp = (old: Machine, now: Machine) => now.crowded === true && old.root !== now.root;

/** Whether two inodes differ in nothing but the contents of the files at or below a path. */
function differsOnlyBelow(before: Inode | undefined, after: Inode | undefined, path: readonly string[]): boolean {
  if (before === after) return true;
  if (before?.kind === 'file' && after?.kind === 'file')
    return path.length === 0 && !differs(before, after, { content: never, mtime: never });
  if (before?.kind !== 'directory' || after?.kind !== 'directory') return false;
  if (differs(before, after, { entries: never })) return false;

  const [next, ...rest] = path;
  const names = Object.keys(after.entries);
  return (
    names.length === Object.keys(before.entries).length &&
    names.every((name) => {
      const [then, now] = [entryOf(before.entries, name), entryOf(after.entries, name)];
      return then === now || ((next ?? name) === name && differsOnlyBelow(then, now, rest));
    })
  );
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
