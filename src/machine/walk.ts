import { memoize } from '../kernel/memoize';
import { isDraft, peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, Inode } from '../world/file';
import type { Graft, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { FileErrorCode } from './errno';
import { processDirectory } from './process-directories';

/** Who asks. Null stands for the kernel: every permission. */
export interface Actor {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

export interface LookupOptions {
  /** Follow a symlink in the last component (default true). */
  follow?: boolean;
  /** Checks search permission on the way; default: no check. */
  as?: Actor | null;
}

const SYMLINK_LIMIT = 40;
const NAME_LIMIT = 255;

/** Whether `actor` has all of `wanted` (4 read, 2 write, 1 execute/search) on an inode. */
export function permitted(inode: Inode, actor: Actor | null, wanted: number): boolean {
  if (actor === null) return true;
  if (actor.uid === 0) return wanted !== 1 || inode.kind === 'directory' || (inode.mode & 0o111) !== 0;
  const shift = actor.uid === inode.uid ? 6 : actor.gid === inode.gid || actor.groups.includes(inode.gid) ? 3 : 0;
  return ((inode.mode >> shift) & wanted) === wanted;
}

/** Who works on a file that is open: permissions were looked at when it was opened. */
export const OPENER: Actor = { uid: 0, gid: 0, groups: [] };

/** Whom a file system takes somebody for: a share's server may not believe in root, or in anybody. */
export function actorOn(volume: Volume | undefined, actor: Actor | null = null): Actor | null {
  const squash = volume?.nfs?.squash;
  const isSquashed = squash && actor && actor !== OPENER && (squash.all || actor.uid === 0);
  return isSquashed ? { uid: squash.uid, gid: squash.gid, groups: [] } : actor;
}

/** The file system that a place is on. Without a graft: the one that the machine boots from. */
interface Ground {
  readonly tree: FileTree;
  readonly graft?: Graft;
  readonly volume?: Volume;
}

/** Where a path leads: the real path after symlinks, and the inode there if it exists. */
export interface Resolved {
  path: string;
  inode: Inode | undefined;
  parent: Directory;
  name: string;
  on: Ground;
}

export interface WalkOptions extends LookupOptions {
  /** The answer is looked at and not changed, so no drafts are made on the way. */
  look?: boolean;
}

interface Level {
  readonly name: string;
  readonly path: string;
  readonly directory: Directory;
  readonly on: Ground;
  /** Null for the root. */
  readonly above: Level | null;
  /** Whether the directory is a draft that is only to be looked at. */
  readonly peeks: boolean;
}

function get<T extends object, K extends keyof T>(value: T, key: K): T[K] {
  return value[key];
}

/** Remembered, because looking up a property by a string that was used before is several times as fast. */
const namesOf = memoize(
  (path: string): readonly string[] => path.split('/').filter((name) => name !== '' && name !== '.'),
  5000,
);

/**
 * Walks the tree. A missing last component is an answer; everything else gives its error code. It doesn't throw, as most
 * look-ups just ask whether something is there.
 */
export function walk(
  machine: Machine,
  path: string,
  options: WalkOptions,
  look = options.look ?? false,
): Resolved | FileErrorCode {
  if (path === '') return 'ENOENT';
  const actor = options.as ?? null;
  const onDraft = isDraft(machine);
  const grafts = onDraft ? plain(peek(machine, 'mounts')) : machine.mounts;
  const trailingSlash = path.length > 1 && path.endsWith('/');
  const root = look && onDraft ? peek(machine, 'root') : machine.root;
  const top: Level = {
    name: '',
    path: '',
    directory: root,
    on: { tree: machine },
    above: null,
    peeks: look && onDraft && isDraft(root),
  };
  let level = top;
  let names = namesOf(path);
  let links = 0;

  for (let next = 0; next < names.length; ) {
    const name = names[next++] as string;
    const last = next === names.length;
    if (name === '..') {
      level = level.above ?? top;
      continue;
    }
    if (name.length > NAME_LIMIT) return 'ENAMETOOLONG';
    const { directory, on, peeks } = level;
    if (actor && !permitted(directory, actorOn(on.volume, actor), 1)) return 'EACCES';
    const stored = peeks ? peek(peek(directory, 'entries'), name) : entryOf(directory.entries, name);
    const entry = stored ?? (level.path === '/proc' ? processDirectory(machine, name, directory.mtime) : undefined);
    const here = `${level.path}/${name}`;
    // A name such as `constructor` finds a function.
    if (typeof entry !== 'object')
      return last ? { path: here, inode: undefined, parent: directory, name, on } : 'ENOENT';
    const inode = itself(on.tree, entry);
    const { kind } = inode;
    if (kind === 'symlink' && (!last || trailingSlash || (options.follow ?? true))) {
      if (++links > SYMLINK_LIMIT) return 'ELOOP';
      if (inode.target.startsWith('/')) level = top;
      names = [...namesOf(inode.target), ...names.slice(next)];
      next = 0;
      continue;
    }
    if (kind !== 'directory')
      return last && !trailingSlash ? { path: here, inode, parent: directory, name, on } : 'ENOTDIR';
    const graft = grafts && graftAt(grafts, here, on.graft);
    const mounted = graft && enter(machine, graft, look ? peek : get);
    const failure = mounted?.on.volume?.failure;
    if (actor && failure && failure !== 'EROFS') return failure;
    level = {
      name,
      path: here,
      directory: mounted?.directory ?? inode,
      on: mounted?.on ?? on,
      above: level,
      peeks: mounted ? look && onDraft : peeks && isDraft(inode),
    };
  }
  const { name, directory, on, above } = level;
  return { path: level.path || '/', inode: directory, parent: (above ?? top).directory, name, on };
}

/** The latest mount at a path. The mount that the path is `within` hides those that were made below its place before it. */
function graftAt(grafts: readonly Graft[], path: string, within: Graft | undefined): Graft | undefined {
  for (let at = grafts.length - 1; at >= 0 && grafts[at] !== within; at--)
    if (grafts[at]?.target === path) return grafts[at];
  return undefined;
}

/** The directory that a mount shows; undefined where the source of a bind mount was removed. */
function enter(machine: Machine, graft: Graft, part: typeof get): Pick<Level, 'directory' | 'on'> | undefined {
  const volume = graft.volume === null ? undefined : part(part(machine, 'volumes') ?? {}, graft.volume);
  const tree: FileTree = volume ?? machine;
  let directory = part(tree, 'root');
  for (const name of volume?.failure === 'EIO' ? [] : namesOf(graft.path)) {
    const next = part(part(directory, 'entries'), name);
    if (next?.kind !== 'directory') return undefined;
    directory = next;
  }
  return { directory, on: { tree, graft, ...(volume && { volume }) } };
}

/** The file behind a name that shares it with others. */
export function itself<T extends Inode | undefined>(tree: FileTree, inode: T): T | Inode {
  return inode?.kind === 'file' && inode.link !== undefined ? (entryOf(tree.links, inode.link) ?? inode) : inode;
}
