/**
 * The inode table of ext4, which a kernel writes a block at a time. When one of two writers deletes a file, its inode stays
 * free unless the other writes the same block again, although the other's directory still names it.
 */
import { weakMemoize } from '../kernel/memoize';
import type { Directory, FileTree, Inode } from '../world/file';

const ROOT_INODE = 2;
/** That of lost+found, which is made first. */
const FIRST_INODE = 11;
const INODES_PER_BLOCK = 16;

function* inodesIn({ entries }: Directory, parent = ''): Iterable<readonly [string, Inode]> {
  for (const [name, inode] of Object.entries(entries)) {
    yield [`${parent}/${name}`, inode];
    if (inode.kind === 'directory') yield* inodesIn(inode, `${parent}/${name}`);
  }
}

const inodesOf = weakMemoize(({ root }: FileTree) => new Map<string, Inode>([['', root], ...inodesIn(root)]));

/** By path. The simulator keeps no inode numbers, so directories are counted first, and then files by age. */
export const inodeNumbers = weakMemoize(({ root }: FileTree): ReadonlyMap<string, number> => {
  const ageOf = (inode: Inode) => (inode.kind === 'directory' ? 0 : inode.mtime);
  const inOrder = [...inodesIn(root)].sort(([, one], [, other]) => ageOf(one) - ageOf(other));

  return new Map([['', ROOT_INODE], ...inOrder.map(([path], at) => [path, FIRST_INODE + at] as const)]);
});

const blockOf = (number: number) => Math.floor((number - 1) / INODES_PER_BLOCK);

/** The paths of the files of `base` that are gone from `tree`, and not merely renamed. */
export function deletedFiles(base: FileTree, tree: FileTree): string[] {
  const [before, after] = [inodesOf(base), inodesOf(tree)];
  const identityOf = (inode: Inode) => (inode.kind === 'file' ? `${inode.mtime} ${inode.content}` : undefined);
  const renamed = new Set([...after].flatMap(([path, inode]) => (before.has(path) ? [] : identityOf(inode))));

  return [...before]
    .filter(([, inode]) => inode.kind === 'file' && inode.link === undefined)
    .flatMap(([path, inode]) => (after.has(path) || renamed.has(identityOf(inode)) ? [] : path));
}

/** Of the files that other writers have deleted, those whose inodes the writer of `tree` leaves free, with their numbers. */
export function freedInodes(base: FileTree, tree: FileTree, deleted: readonly string[]): Map<string, number> {
  if (deleted.length === 0) return new Map();

  const [before, after, numbers] = [inodesOf(base), inodesOf(tree), inodeNumbers(base)];
  const changed = [...numbers].filter(([path]) => before.get(path)?.mtime !== after.get(path)?.mtime);
  const written = new Set(changed.map(([, number]) => blockOf(number)));
  const hasNewInodes = [...after.keys()].some((path) => !before.has(path));
  if (hasNewInodes) written.add(blockOf(FIRST_INODE + numbers.size - 1));

  return new Map([...numbers].filter(([path, number]) => deleted.includes(path) && !written.has(blockOf(number))));
}

/** The names that refer to a free inode. */
export const danglingEntries = ({ root }: FileTree): { path: string; number: number }[] =>
  [...inodesIn(root)].flatMap(([path, inode]) =>
    inode.kind === 'file' && inode.freed !== undefined ? { path, number: inode.freed } : [],
  );

export function withoutDanglingEntries(directory: Directory): Directory {
  const entries = Object.entries(directory.entries)
    .filter(([, inode]) => inode.kind !== 'file' || inode.freed === undefined)
    .map(([name, inode]) => [name, inode.kind === 'directory' ? withoutDanglingEntries(inode) : inode]);

  return { ...directory, entries: Object.fromEntries(entries) };
}
