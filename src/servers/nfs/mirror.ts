import { plain } from '../../kernel/plain';
import { setEntry } from '../../kernel/records';
import { walk } from '../../machine/walk';
import { emptyDirectory } from '../../storage/filesystem';
import { isUnder, mountOf, mountTable } from '../../storage/mounts';
import { footprintOf, usage } from '../../storage/space';
import type { Directory, FileTree, Inode } from '../../world/file';
import type { Space } from '../../world/filesystem';
import type { Machine } from '../../world/machine';
import type { Export } from './exports';

type Entries = Record<string, Inode>;

const entry = (entries: Entries, name: string) => (Object.hasOwn(entries, name) ? entries[name] : undefined);

/** By value: the trees of a saved world share nothing. */
const isSame = (a: Inode | undefined, b: Inode) =>
  a === b || (a?.mtime === b.mtime && JSON.stringify(a) === JSON.stringify(b));

/** Returns the paths that it has written, relative to the entries. */
function changeEntries(draft: Entries, from: Entries, to: Entries): string[] {
  const written: string[] = [];
  for (const name of Object.keys(from)) if (!entry(to, name)) delete draft[name];
  for (const [name, now] of Object.entries(to)) {
    const then = entry(from, name);
    if (then === now) continue;
    const there = entry(draft, name);
    if (now.kind === 'directory' && there?.kind === 'directory') {
      const below = changeDirectory(there, then?.kind === 'directory' ? then : emptyDirectory(0, 0), now);
      for (const path of below) written.push(`${name}/${path}`);
    } else if (!isSame(then, now)) {
      setEntry(draft, name, now.kind === 'directory' ? structuredClone(now) : { ...now });
      written.push(name);
    }
  }
  return written;
}

function changeDirectory(draft: Directory, from: Directory, to: Directory): string[] {
  for (const key of ['mode', 'uid', 'gid', 'mtime'] as const) if (from[key] !== to[key]) draft[key] = to[key];
  return changeEntries(draft.entries, from.entries, to.entries);
}

/**
 * Does to a directory of the server what a client did to its mirror. What others have done there meanwhile stays.
 * Returns the paths that were written, relative to the directory.
 */
export function sendChanges(server: Machine, path: string, from: FileTree, to: FileTree): string[] {
  const at = walk(server, path, {});
  if (typeof at === 'string' || at.inode?.kind !== 'directory') return [];
  const written = changeDirectory(at.inode, from.root, to.root);
  at.on.tree.links ??= {};
  const linked = changeEntries(at.on.tree.links, from.links ?? {}, to.links ?? {});
  if (at.on.volume?.disk) at.on.volume.dirty = true;

  // A hard-linked file may have its name anywhere.
  return linked.length > 0 ? [''] : written;
}

/** The files under a directory of the server, and how full its file system is without them. They are the server's own values. */
export function servedFiles(draft: Machine, path: string): { tree: FileTree; space?: Space } | undefined {
  const server = plain(draft);
  const at = walk(server, path, {});
  if (typeof at === 'string' || at.inode?.kind !== 'directory') return undefined;
  const tree = { root: at.inode, links: at.on.tree.links ?? {} };
  const mounts = mountTable(server);
  const mount = mountOf(mounts, path);
  const full = mount && usage(server, mounts, mount, true);
  if (!full) return { tree };
  const { size, used, available, inodes } = full;
  return {
    tree,
    space: { size, inodes, used: used - footprintOf(tree, true).bytes, reserved: size - used - available },
  };
}

/** Nothing but the directories that lead from a place to the exports below it. */
export function waysTo(exports: readonly Export[], path: string, time: number): Directory {
  const top = emptyDirectory(0o555, time);
  for (const each of exports.filter((one) => isUnder(one.path, path))) {
    let { entries } = top;
    for (const name of each.path.slice(path.length).match(/[^/]+/g) ?? []) {
      const next = (entry(entries, name) ?? emptyDirectory(0o755, time)) as Directory;
      setEntry(entries, name, next);
      entries = next.entries;
    }
  }
  return top;
}
