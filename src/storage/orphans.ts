/** How releases before 1.3.0 left a disk after two writers. Labs that they began still rely on it. */
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, Inode } from '../world/file';

/** Returns the inodes that are orphaned when the directory `written` overwrites the directory `old` on disk. */
export function orphans(tree: FileTree, old: Directory, written: Directory): Inode[] {
  return Object.entries(old.entries).flatMap(([name, inode]): Inode[] => {
    const other = entryOf(written.entries, name);
    if (other) return inode.kind === 'directory' && other.kind === 'directory' ? orphans(tree, inode, other) : [];
    if (inode.kind !== 'file' || inode.link === undefined) return [inode];
    const { link, names, ...file } = entryOf(tree.links, inode.link) ?? inode;
    return [file];
  });
}
