/**
 * Where XFS puts new files. A file goes into its directory's allocation group, and each mount deals its new directories
 * out to the groups in turn. Inodes and directory blocks are taken at once, and data blocks only at the write-back.
 */
import { byteLength } from '../machine/bytes';
import type { Directory, FileTree } from '../world/file';

const GROUPS = 4;
const CHUNK = { inodes: 64, blocks: 8 };
/** Those of the root directory and of the two real-time files. */
const RESERVED_INODES = 3;
/** The bytes for a directory's entries in its own inode, and in one block. */
const ROOM = { inode: 330, block: 4032 };

export interface Layout {
  /** By a directory's path, its allocation group. */
  readonly groups: ReadonlyMap<string, number>;
  /** By allocation group, how many more blocks inodes and directories take than in the base. */
  readonly metadata: readonly number[];
}

function* directoriesIn(directory: Directory, path = ''): Iterable<readonly [string, Directory]> {
  yield [path, directory];
  for (const [name, inode] of Object.entries(directory.entries))
    if (inode.kind === 'directory') yield* directoriesIn(inode, `${path}/${name}`);
}

function dealOut(groups: Map<string, number>, { root }: FileTree, first: number): void {
  let next = first;
  for (const [path] of directoriesIn(root)) if (!groups.has(path)) groups.set(path, next++ % GROUPS);
}

function blocksOf({ entries }: Directory): number {
  const lengths = Object.keys(entries).map(byteLength);
  const inInode = lengths.reduce((sum, length) => sum + 8 + length, 0);
  const inBlocks = lengths.reduce((sum, length) => sum + 8 + Math.ceil((12 + length) / 8) * 8, 0);

  return inInode <= ROOM.inode ? 0 : Math.ceil(inBlocks / ROOM.block);
}

function metadataIn({ root }: FileTree, groups: Layout['groups'], group: number): number {
  let inodes = group === 0 ? RESERVED_INODES : 0;
  let blocks = 0;

  for (const [path, directory] of directoriesIn(root)) {
    if (groups.get(path) !== group) continue;
    const files = Object.values(directory.entries).filter(({ kind }) => kind !== 'directory');
    inodes += files.length + (path === '' ? 0 : 1);
    blocks += blocksOf(directory);
  }
  return blocks + Math.ceil(inodes / CHUNK.inodes) * CHUNK.blocks;
}

/**
 * The layout of a mount's files. The oldest mount is taken to have made the directories of `base`, so it goes on where
 * they end, while a later one starts again at the first group.
 */
export function layoutOf(base: FileTree, tree: FileTree, isOldestMount: boolean): Layout {
  const groups = new Map([['', 0]]);
  dealOut(groups, base, 0);
  dealOut(groups, tree, isOldestMount ? groups.size - 1 : 0);

  const growthIn = (group: number) => Math.max(0, metadataIn(tree, groups, group) - metadataIn(base, groups, group));
  return { groups, metadata: Array.from({ length: GROUPS }, (_, group) => growthIn(group)) };
}
