/**
 * What a disk holds when kernels that take no cluster locks write to one file system. Each hands out the same free
 * inodes and blocks, and writes its own directories over the other's. Nothing reports an error.
 */
import { weakMemoize } from '../kernel/memoize';
import { plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import { byteLength, sliceBytes } from '../machine/bytes';
import { DIRTY_MS } from '../machine/unsynced';
import type { Directory, FileTree, RegularFile } from '../world/file';
import type { Contention, Filesystem, Rival, Taken } from '../world/filesystem';
import type { World } from '../world/world';
import { filesystemDriver } from './drivers';
import { deletedFiles, freedInodes } from './inode-table';
import { type Layout, layoutOf } from './xfs-allocation';

/** One write-back of a volume. `isStale`: the disk has changed since the volume last read or wrote it. */
export interface Write {
  readonly id: number;
  readonly tree: FileTree;
  readonly isStale: boolean;
  readonly mountedAt?: number;
}

/** How a writer chooses free blocks. Writers with the same `pool` choose the same ones. */
interface Allocator extends Layout {
  readonly pool: string;
  /** Whether a file that is written afresh gets another block than it had. */
  readonly movesRewrites: boolean;
}

const BLOCK_BYTES = 4096;

type Listed = readonly [path: string, file: RegularFile];

function* filesWithData({ entries }: Directory, parent = ''): Iterable<Listed> {
  for (const [name, inode] of Object.entries(entries)) {
    const path = `${parent}/${name}`;
    if (inode.kind === 'directory') yield* filesWithData(inode, path);
    else if (inode.kind === 'file' && inode.content !== '') yield [path, inode];
  }
}

const indexOf = weakMemoize(({ root }: FileTree) => {
  const files = [...filesWithData(root)];
  return { byPath: new Map(files), contents: new Set(files.map(([, file]) => file.content)) };
});

/** The files with data that `base` has under no name, in the order in which they were written. */
function changedFiles(base: FileTree, { root }: FileTree): Listed[] {
  const { contents } = indexOf(base);
  return [...filesWithData(root)]
    .filter(([, file]) => !contents.has(file.content))
    .sort(([, one], [, other]) => one.mtime - other.mtime);
}

function hasLiveRival(world: World, { writers }: Filesystem, id: number): boolean {
  const others = writers.filter((writer) => writer !== id);
  return (
    others.length > 0 &&
    Object.values(plain(world.machines)).some(({ volumes = {} }) =>
      Object.values(volumes).some((volume) => others.includes(volume.id) && !volume.failure),
    )
  );
}

/** Whether a mount has written to a disk on which two writers have clashed. */
export const hasClashed = ({ contention }: Filesystem, id: number): boolean =>
  contention?.overwritten !== undefined && entryOf(contention.rivals, String(id)) !== undefined;

const rivalsOf = (contention: Contention | undefined, id: number): Rival[] =>
  Object.entries(contention?.rivals ?? {}).flatMap(([other, rival]) => (other === String(id) ? [] : rival));

function allocatorFor({ signature, writers }: Filesystem, base: FileTree, { id, tree }: Write): Allocator {
  if (filesystemDriver(signature.type)?.scattersFiles)
    return { pool: String(id), movesRewrites: true, groups: new Map(), metadata: [0] };

  return { pool: 'shared', movesRewrites: false, ...layoutOf(base, tree, writers[0] === id) };
}

/**
 * In each allocation group, a writer's new inodes and directories get the next free blocks, and then its new files one
 * each. A file that was there before keeps its block.
 */
function claimBlocks(before: Contention, { id, tree }: Write, allocator: Allocator, time: number) {
  const known = entryOf(before.rivals, String(id));
  const blocks = { ...before.blocks };
  const files: Rival['files'] = {};
  const taken = allocator.metadata.map((_, group) => ({
    blocks: known?.taken?.[group]?.blocks ?? 0,
    metadata: known?.taken?.[group]?.metadata ?? 0,
  }));
  const take = (group: number) => `${allocator.pool}${group === 0 ? '' : group}:${(taken[group] as Taken).blocks++}`;

  for (const [group, needed] of allocator.metadata.entries())
    for (const count = taken[group] as Taken; count.metadata < needed; count.metadata++)
      setEntry(blocks, take(group), { content: '', writer: id, isMetadata: true });

  // Metadata waits in the log, so it lands on top of data that another writer has put there meanwhile.
  const hasLoggedMetadata = (block: string) => {
    const { isMetadata, writer } = entryOf(blocks, block) ?? {};
    return isMetadata && time - (entryOf(before.rivals, String(writer))?.time ?? -Infinity) < DIRTY_MS;
  };

  for (const [path, { content, mtime }] of changedFiles(before.base, tree)) {
    const earlier = entryOf(known?.files, path);
    const old = indexOf(before.base).byPath.get(path);
    const staysInPlace = old && (!allocator.movesRewrites || content.startsWith(old.content));
    const group = allocator.groups.get(path.slice(0, path.lastIndexOf('/'))) ?? 0;
    const block = earlier?.block ?? (staysInPlace ? path : take(group));

    const isWritten = earlier?.mtime !== mtime || entryOf(blocks, block)?.writer === id;
    // Only files of one block were seen to be lost in that way.
    const isOverwritten = hasLoggedMetadata(block) && byteLength(content) <= BLOCK_BYTES;
    if (isWritten && !isOverwritten) setEntry(blocks, block, { content, writer: id });
    setEntry(files, path, { block, mtime });
  }

  return { blocks, taken, files };
}

/** An inode keeps its own length, whatever its block holds. */
function withLengthOf({ content: own }: RegularFile, content: string): string {
  const length = byteLength(own);
  return sliceBytes(content, 0, length) + '\0'.repeat(Math.max(0, length - byteLength(content)));
}

/** A mount's files with the data that their blocks now have on the disk, and without the inodes that are free there. */
export function withDiskData({ contention }: Pick<Filesystem, 'contention'>, id: number, tree: FileTree): FileTree {
  const { files } = entryOf(contention?.rivals, String(id)) ?? {};
  const deleted = rivalsOf(contention, id).flatMap((rival) => rival.deleted ?? []);
  const freed = contention && freedInodes(contention.base, tree, deleted);

  const read = (directory: Directory, parent: string): Directory => {
    const entries = Object.entries(directory.entries).map(([name, inode]) => {
      const path = `${parent}/${name}`;
      if (inode.kind === 'directory') return [name, read(inode, path)];
      if (freed?.has(path)) return [name, { ...inode, content: '', freed: freed.get(path) }];

      const claim = entryOf(files, path);
      const block = claim?.mtime === inode.mtime ? entryOf(contention?.blocks, claim.block) : undefined;
      const isForeign = inode.kind === 'file' && block && block.writer !== id;
      return [name, isForeign ? { ...inode, content: withLengthOf(inode, block.content) } : inode];
    });
    return { ...directory, entries: Object.fromEntries(entries) };
  };

  return { root: read(tree.root, ''), links: tree.links ?? {} };
}

const firstLineOf = ([, { content }]: Listed) => content.split('\n', 1)[0] as string;

function overwrittenBy({ base, overwritten = [] }: Contention, old: FileTree, tree: FileTree): string[] {
  const kept = new Set(changedFiles(base, tree).map(firstLineOf));
  const lines = new Set([...overwritten, ...changedFiles(base, old).map(firstLineOf)]);
  return [...lines].filter((line) => !kept.has(line));
}

function withWrite(before: Contention, found: Filesystem, write: Write, time: number): Contention {
  const { id, tree, mountedAt } = write;
  const { blocks, ...claims } = claimBlocks(before, write, allocatorFor(found, before.base, write), time);
  const inodes = mountedAt !== undefined && { mountedAt, deleted: deletedFiles(before.base, tree) };

  return { ...before, blocks, rivals: { ...before.rivals, [id]: { time, ...claims, ...inodes } } };
}

/**
 * A mount that has replayed its rival's journal has the old bitmaps in its cache. One that found the journal empty reads
 * them later, and keeps its rival's new inodes marked as used while it overwrites them.
 */
function leaksInodes(contention: Contention, { id, mountedAt }: Write): boolean {
  const hasAllocated = (rival: Rival | undefined) => rival?.taken?.some(({ blocks }) => blocks > 0) === true;

  return (
    mountedAt !== undefined &&
    hasAllocated(entryOf(contention.rivals, String(id))) &&
    rivalsOf(contention, id).some((rival) => rival.mountedAt === mountedAt && hasAllocated(rival))
  );
}

/** A file system after a write-back. */
export function afterWrite<Found extends Filesystem>(world: World, found: Found, write: Write): Found {
  const { id, tree, isStale } = write;
  const { contention: known, ...rest } = found;
  const isClash = isStale || hasClashed(found, id);
  if (!isClash && !hasLiveRival(world, found, id)) return { ...rest, tree } as Found;

  // Without a record of what both had read, all that the writer lacks counts as the other's work.
  const before = known ?? { base: isStale ? tree : found.tree, blocks: {}, rivals: {} };
  const contention = withWrite(before, found, write, world.now);
  if (!isClash) return { ...found, tree, contention };

  const stored = withDiskData({ contention }, id, tree);
  const overwritten = overwrittenBy(before, found.tree, stored);
  const leak = isStale && leaksInodes(contention, write) && { wrongBitmap: 'inode' };
  return { ...found, ...leak, tree: stored, contention: { ...contention, overwritten } };
}
