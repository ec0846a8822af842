/**
 * The page cache of the system disk and of cluster file systems. Their trees are always up to date, because everything
 * reads them directly. What the disk lacks is kept as a list of recent changes, which a power cut undoes.
 */
import { peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, Inode } from '../world/file';
import type { UnsyncedChange, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import { pathInVolume, type Resolved } from './walk';

/** How long a change may stay in the page cache before it is written back (`vm.dirty_expire_centisecs`). */
export const DIRTY_MS = 30_000;
/** XFS may need that, a round of the flusher, and then the next forcing of its log (`fs.xfs.xfssyncd_centisecs`). */
export const XFS_DIRTY_MS = 65_000;
/** Writes to a file that follow each other this closely reach the disk together (`vm.dirty_writeback_centisecs`). */
const BATCH_MS = 5000;
/** Older changes and larger files count as written back, which keeps saved worlds small. */
const CHANGES_MAX = 200;
const WEIGHT_MAX = 2 ** 18;
const INODE_WEIGHT = 100;

/** Whether a path of the root tree belongs to a file system that has no disk. */
export const isInMemory = (path: string): boolean => /^\/(dev|proc|run|sys)(\/|$)/.test(path);

/** The process whose system call is changing files. */
export interface Writer {
  readonly now: Millis;
  /** False if its changes reach the system disk and cluster file systems at once. */
  readonly isCached: boolean;
  /** Whether a user has started it. */
  readonly isSession: boolean;
  /** Collects what it changes on cluster file systems, by the paths in each volume. */
  readonly clusterChanges: { machine: string; device: string; paths: string[] }[];
}

let writer: Writer | undefined;

export function writingAs<Result>(process: Writer, change: () => Result): Result {
  const outer = writer;
  writer = process;

  try {
    return change();
  } finally {
    writer = outer;
  }
}

export const namesOf = (path: string): string[] => path.split('/').slice(1);

export const childOf = (inode: Inode | undefined, name: string): Inode | undefined =>
  inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;

/** Follows neither symbolic links nor mounts. */
export const inodeAt = (root: Directory, names: readonly string[]): Inode | undefined => names.reduce(childOf, root);

export const isDiskImage = (inode: Inode | undefined): boolean =>
  inode?.kind === 'file' && (inode.extents ?? inode.image) !== undefined;

/** Hard links and disk images can't be put back, because their data changes in other places. */
function weightOf(inode: Inode | undefined): number {
  if (inode?.kind === 'directory')
    return Object.values(inode.entries).reduce((sum, entry) => sum + weightOf(entry), INODE_WEIGHT);
  if (inode?.kind !== 'file') return INODE_WEIGHT;

  return inode.link !== undefined || isDiskImage(inode)
    ? Number.POSITIVE_INFINITY
    : INODE_WEIGHT + inode.content.length;
}

const overlap = (one: string, other: string): boolean =>
  `${one}/`.startsWith(`${other}/`) || `${other}/`.startsWith(`${one}/`);

/** The changes that a machine has cached for a volume, by its id, or for its system disk. The oldest is first. */
export function unsyncedOn(machine: Machine, volume: number | undefined): UnsyncedChange[] {
  return plain(peek(machine, 'unsynced'))?.filter((change) => change.volume === volume) ?? [];
}

/** Replaces them. Without `changes`, they have all reached the disk. */
export function setUnsynced(machine: Machine, volume: number | undefined, changes: UnsyncedChange[] = []): void {
  const all = plain(peek(machine, 'unsynced'));
  if (!all?.some((change) => change.volume === volume) && changes.length === 0) return;

  const kept = [...(all ?? []).filter((change) => change.volume !== volume), ...changes];
  if (kept.length > 0) machine.unsynced = kept;
  else delete machine.unsynced;
}

/** Another node has left a cluster file system as `found`. If it changed what this one had cached, that was flushed first. */
export function flushIfOvertaken(machine: Machine, volume: Volume, found: FileTree): void {
  const textAt = ({ root }: FileTree, path: string) => JSON.stringify(inodeAt(root, namesOf(path)));
  const isOvertaken = ({ path }: UnsyncedChange) => textAt(plain(volume), path) !== textAt(found, path);

  if (unsyncedOn(machine, volume.id).some(isOvertaken)) setUnsynced(machine, volume.id);
}

/**
 * The changes that stay cached when a path is saved. Renames and removals are saved with it, because undoing half of a
 * rename would lose a synced file.
 */
function unaffectedBy(path: string, changes: readonly UnsyncedChange[]): UnsyncedChange[] {
  // A rename to a new name is noted as a removal and then a change.
  const mayBeRename = ({ how }: UnsyncedChange, at: number) => how !== 'changed' || changes[at - 1]?.how === 'removed';
  const saved = [path, ...changes.filter(mayBeRename).map((change) => change.path)];

  return changes.filter((change) => !saved.some((each) => overlap(change.path, each)));
}

/** The removal of what is too large to put back is saved at once, so its new name must be saved too. */
export function noteMove(machine: Machine, { on: { volume } }: Resolved, moved: Inode): void {
  if ((!volume || volume.coherent) && weightOf(moved) > WEIGHT_MAX) setUnsynced(machine, volume?.id);
}

function collectClusterChange(machine: string, device: string, path: string): void {
  const known = writer?.clusterChanges.find((each) => each.machine === machine && each.device === device);
  if (known) known.paths.push(path);
  else writer?.clusterChanges.push({ machine, device, paths: [path] });
}

/**
 * Notes a change that is about to be made. Those that name no user (`hasActor`) are made by simulated daemons and
 * administration tools, which count as syncing their files.
 */
export function noteChange(machine: Machine, at: Resolved, how: UnsyncedChange['how'], hasActor: boolean): void {
  const { graft, volume } = at.on;
  if (volume?.coherent && graft?.volume) collectClusterChange(machine.name, graft.volume, pathInVolume(at));

  const cached = hasActor && writer?.isCached && !volume?.synchronous ? writer : undefined;
  if (!cached && !peek(machine, 'unsynced')) return;

  const path = pathInVolume(at);
  if (volume ? !volume.disk : isInMemory(path) || machine.virtualization === 'container') return;
  // Undoing a directory's attributes would take everything in it along.
  if (how === 'changed' && at.inode?.kind === 'directory') return;

  const changes = unsyncedOn(machine, volume?.id);
  const hasOwnCache = volume && !volume.coherent;
  if (!cached) {
    if (!hasOwnCache && changes.some((change) => overlap(change.path, path)))
      setUnsynced(machine, volume?.id, volume ? [] : unaffectedBy(path, changes));
    return;
  }

  const latest = changes.findLast((change) => overlap(change.path, path));
  if (how === 'changed' && latest?.path === path && latest.how === how && cached.now - latest.time < BATCH_MS) return;

  const before = hasOwnCache ? undefined : plain(entryOf(at.parent.entries, at.name));
  if (weightOf(before) > WEIGHT_MAX) {
    setUnsynced(machine, volume?.id);
    return;
  }

  const change: UnsyncedChange = {
    time: cached.now,
    path,
    how,
    ...(volume && { volume: volume.id }),
    ...(before && { before: { ...before } }),
    ...(cached.isSession && { shownAs: at.path }),
  };
  const recent = changes.filter(({ time }) => cached.now - time < (hasOwnCache ? XFS_DIRTY_MS : DIRTY_MS));
  setUnsynced(machine, volume?.id, [...recent, change].slice(-CHANGES_MAX));
}
