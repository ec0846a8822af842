import { entryOf } from '../kernel/records';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

/**
 * World fields that change constantly and that no block driver reads. All other fields count as relevant, so adding one
 * is safe.
 */
const IGNORED_WORLD_FIELDS: readonly (keyof World)[] = [
  'now',
  'sequence',
  'queue',
  'cause',
  'history',
  'random',
  'steadyMonitors',
];
const IGNORED_MACHINE_FIELDS: readonly (keyof Machine)[] = [
  'log',
  'unsynced',
  'processes',
  'nextPid',
  'units',
  'jobs',
  'nextJob',
  'jobResults',
  'corosync',
  'pacemaker',
];

/** Returns false only if every machine has the same block devices, with the same contents, in both worlds. */
export function mayStorageDiffer(before: World, after: World): boolean {
  // DRBD reads over a flapping or lossy link depend on the current time.
  if (after.faults.some(({ flaps, lossPercent }) => flaps || lossPercent)) return true;
  return changedFields(before, after, IGNORED_WORLD_FIELDS).some(
    (field) =>
      field !== 'machines' ||
      changedFields(before.machines, after.machines).some((name) =>
        mayMachineDiffer(entryOf(before.machines, name), entryOf(after.machines, name)),
      ),
  );
}

function mayMachineDiffer(before: Machine | undefined, after: Machine | undefined): boolean {
  if (!before || !after) return true;
  return changedFields(before, after, IGNORED_MACHINE_FIELDS).some(
    (field) => field !== 'root' || mayImagesDiffer(before.root, after.root),
  );
}

/** Whether a disk image, or a link that might lead to one, has changed. */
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
