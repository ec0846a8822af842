import { emptyDirectory } from '../../../storage/filesystem';
import { danglingEntries, withoutDanglingEntries } from '../../../storage/inode-table';
import type { Inode } from '../../../world/file';
import type { Found } from './device';

/** A file or directory that has lost its name, and is known by the number of its inode. */
export interface Orphan {
  readonly inode: Inode;
  readonly number: number;
  readonly name: string;
}

function lostAndFound({ tree }: Found) {
  const directory = tree.root.entries['lost+found'];
  return directory?.kind === 'directory' ? directory : undefined;
}

/** Numbers are those from `first` on whose names no earlier repair has taken. */
export function orphansOf(found: Found, first: number, nameOf: (number: number, inode: Inode) => string): Orphan[] {
  const taken = lostAndFound(found)?.entries ?? {};
  let number = first - 1;
  return (found.damage?.orphans ?? []).map((inode) => {
    do number++;
    while (Object.hasOwn(taken, nameOf(number, inode)));
    return { inode, number, name: nameOf(number, inode) };
  });
}

/**
 * A file system after its repair: whole, its log empty, its orphans in lost+found. It is of a new generation, so that a machine
 * which has kept it mounted meanwhile tears it again.
 */
export function repaired(found: Found, orphans: readonly Orphan[], time: number): Found {
  const { damage, contention, wrongBitmap, tree, ...rest } = found;
  const cleared = danglingEntries(tree).length > 0 ? withoutDanglingEntries(tree.root) : tree.root;
  const home = lostAndFound(found) ?? emptyDirectory(0o755, time);
  const entries = { ...home.entries, ...Object.fromEntries(orphans.map(({ name, inode }) => [name, inode])) };
  const root =
    orphans.length === 0
      ? cleared
      : { ...cleared, entries: { ...cleared.entries, 'lost+found': { ...home, entries } } };
  return { ...rest, tree: { ...tree, root }, writers: [], generation: found.generation + 1 };
}
