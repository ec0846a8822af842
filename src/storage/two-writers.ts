/**
 * What a disk holds when kernels that take no cluster locks write to one file system. Each hands out the same free
 * inodes and blocks, and writes its own directories over the other's. Nothing reports an error.
 */
import { weakMemoize } from '../kernel/memoize';
import { plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import { byteLength, sliceBytes } from '../machine/bytes';
import type { Directory, FileTree, RegularFile } from '../world/file';
import type { Contention, Filesystem, Rival } from '../world/filesystem';
import type { World } from '../world/world';
import { filesystemDriver } from './drivers';

/** One write-back of a volume. `isStale`: the disk has changed since the volume last read or wrote it. */
export interface Write {
  readonly id: number;
  readonly tree: FileTree;
  readonly isStale: boolean;
}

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
  return { paths: new Set(files.map(([path]) => path)), contents: new Set(files.map(([, file]) => file.content)) };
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

/** The nth new file of each writer gets the nth block of `pool`. A file that was there before keeps its block. */
function claimBlocks(before: Contention, { id, tree }: Write, pool: string, time: number): Contention {
  const known = entryOf(before.rivals, String(id));
  const blocks = { ...before.blocks };
  const files: Rival['files'] = {};
  let allocated = known?.allocated ?? 0;

  for (const [path, { content, mtime }] of changedFiles(before.base, tree)) {
    const earlier = entryOf(known?.files, path);
    const block = earlier?.block ?? (indexOf(before.base).paths.has(path) ? path : `${pool}:${allocated++}`);
    if (earlier?.mtime !== mtime || entryOf(blocks, block)?.writer === id)
      setEntry(blocks, block, { content, writer: id });
    setEntry(files, path, { block, mtime });
  }

  return { ...before, blocks, rivals: { ...before.rivals, [id]: { time, allocated, files } } };
}

/** An inode keeps its own length, whatever its block holds. */
function withLengthOf({ content: own }: RegularFile, content: string): string {
  const length = byteLength(own);
  return sliceBytes(content, 0, length) + '\0'.repeat(Math.max(0, length - byteLength(content)));
}

/** A mount's files with the data that their blocks now have on the disk. */
export function withDiskData({ contention }: Pick<Filesystem, 'contention'>, id: number, tree: FileTree): FileTree {
  const { files } = entryOf(contention?.rivals, String(id)) ?? {};

  const read = (directory: Directory, parent: string): Directory => {
    const entries = Object.entries(directory.entries).map(([name, inode]) => {
      const path = `${parent}/${name}`;
      if (inode.kind === 'directory') return [name, read(inode, path)];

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

/** A file system after a write-back. */
export function afterWrite<Found extends Filesystem>(world: World, found: Found, write: Write): Found {
  const { id, tree, isStale } = write;
  const { contention: known, ...rest } = found;
  const isClash = isStale || hasClashed(found, id);
  if (!isClash && !hasLiveRival(world, found, id)) return { ...rest, tree } as Found;

  // Without a record of what both had read, all that the writer lacks counts as the other's work.
  const before = known ?? { base: isStale ? tree : found.tree, blocks: {}, rivals: {} };
  const pool = filesystemDriver(found.signature.type)?.scattersFiles ? String(id) : 'shared';
  const contention = claimBlocks(before, write, pool, world.now);
  if (!isClash) return { ...found, tree, contention };

  const stored = withDiskData({ contention }, id, tree);
  const overwritten = overwrittenBy(before, found.tree, stored);
  return { ...found, tree: stored, contention: { ...contention, overwritten } };
}
