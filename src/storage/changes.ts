import { entryOf } from '../kernel/records';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/** What changes all the time and is read by no block driver. Any other field counts, so that a new one is safe. */
const WORLD_BYSTANDERS: readonly (keyof World)[] = [
  'now',
  'sequence',
  'queue',
  'cause',
  'history',
  'random',
  'steadyMonitors',
];
const MACHINE_BYSTANDERS: readonly (keyof Machine)[] = [
  'log',
  'processes',
  'nextPid',
  'units',
  'jobs',
  'nextJob',
  'jobResults',
  'corosync',
  'pacemaker',
];

/** False only if every machine has the same block devices in both worlds, and reads the same from them. */
export function mayStorageDiffer(before: World, after: World): boolean {
  // What DRBD reads over a flapping link depends on the time.
  if (after.faults.some(({ flaps, lossPercent }) => flaps || lossPercent)) return true;
  return changedFields(before, after, WORLD_BYSTANDERS).some(
    (field) =>
      field !== 'machines' ||
      changedFields(before.machines, after.machines).some((name) =>
        mayMachineDiffer(entryOf(before.machines, name), entryOf(after.machines, name)),
      ),
  );
}

function mayMachineDiffer(before: Machine | undefined, after: Machine | undefined): boolean {
  if (!before || !after) return true;
  return changedFields(before, after, MACHINE_BYSTANDERS).some(
    (field) => field !== 'root' || mayImagesDiffer(before.root, after.root),
  );
}

/** Whether a disk image has changed, or the way to one. */
function mayImagesDiffer(before: Inode | undefined, after: Inode | undefined): boolean {
  if ([before, after].some(mayBeImage)) return true;
  const [old, present] = [before, after].map((inode) => (inode?.kind === 'directory' ? inode.entries : {}));
  return changedFields(old ?? {}, present ?? {}).some((name) =>
    mayImagesDiffer(entryOf(old, name), entryOf(present, name)),
  );
}

const mayBeImage = (inode: Inode | undefined) =>
  inode?.kind === 'symlink' || (inode?.kind === 'file' && (inode.extents ?? inode.link) !== undefined);

function changedFields<T extends object>(before: T, after: T, ignored: readonly (keyof T)[] = []): (keyof T)[] {
  const changed: (keyof T)[] = [];
  if (before === after) return changed;
  for (const key in after) if (before[key] !== after[key] && !ignored.includes(key)) changed.push(key);
  for (const key in before) if (!Object.hasOwn(after, key) && !ignored.includes(key)) changed.push(key);
  return changed;
}
