import { entriesOf } from '../kernel/large-table';
import { memoize } from '../kernel/memoize';
import { Cursor, isDraft, peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, Inode } from '../world/file';
import type { Graft, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { FileErrorCode } from './errno';
import { deletedExecutableIn, processDirectory } from './process-directories';

/** The user on whose behalf a file is accessed. A null actor stands for the kernel, which has every permission. */
export interface Actor {
  readonly uid: number;
  readonly gid: number;
  readonly groups: readonly number[];
}

export interface LookupOptions {
  /** Follow a symlink in the last component (default true). */
  follow?: boolean;
  /** The user whose search permission is checked on each directory. By default nothing is checked. */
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

/** The actor for I/O on an already open file, whose permissions were checked when it was opened. */
export const OPENER: Actor = { uid: 0, gid: 0, groups: [] };

/** Returns a user's effective identity on a volume, applying the NFS export's root_squash or all_squash. */
export function actorOn(volume: Volume | undefined, actor: Actor | null = null): Actor | null {
  const squash = volume?.nfs?.squash;
  const isSquashed = squash && actor && actor !== OPENER && (squash.all || actor.uid === 0);
  return isSquashed ? { uid: squash.uid, gid: squash.gid, groups: [] } : actor;
}

/** The value of `fs.protected_NAME`. Both distributions turn these on at boot. */
export function protection(machine: Machine, name: 'hardlinks' | 'symlinks' | 'regular'): number {
  const found = walk(machine, `/proc/sys/fs/protected_${name}`, {}, true);
  return typeof found !== 'string' && found.inode?.kind === 'file' ? Number(found.inode.content) : 1;
}

const STICKY = 0o1000;

/**
 * Whether somebody else has put a file into a directory such as /tmp, where it could be a trap. `sharedWith` has the
 * write permissions that make the directory a shared one.
 */
export function isPlanted(directory: Directory, inode: Inode, actor: Actor, sharedWith = 0o002): boolean {
  const isShared = (directory.mode & STICKY) !== 0 && (directory.mode & sharedWith) !== 0;
  return isShared && actor !== OPENER && inode.uid !== actor.uid && inode.uid !== directory.uid;
}

/** The file system that contains a path. Without `graft`, it is the machine's system disk. */
interface Filesystem {
  readonly tree: FileTree;
  readonly graft?: Graft;
  readonly volume?: Volume;
}

/** A resolved path: the real path after following symbolic links, and its inode if it exists. */
export interface Resolved {
  path: string;
  inode: Inode | undefined;
  parent: Directory;
  name: string;
  on: Filesystem;
}

export interface WalkOptions extends LookupOptions {
  /** Set when the result will not be modified, which avoids creating drafts along the path. */
  look?: boolean;
}

interface Level {
  readonly name: string;
  readonly path: string;
  readonly directory: Directory;
  readonly on: Filesystem;
  /** The parent directory's level; null for the root. */
  readonly above: Level | null;
  /** Whether the directory is a draft that must be read with `peek`, to avoid creating further drafts. */
  readonly peeks: boolean;
}

function get<T extends object, K extends keyof T>(value: T, key: K): T[K] {
  return value[key];
}

/**
 * Caches the components of paths and the path up to each, because looking up and comparing a reused string is several
 * times faster.
 */
const partsOf = memoize((path: string) => {
  const names = path.split('/').filter((name) => name !== '' && name !== '.');
  const prefixes: string[] = [];
  for (const name of names) prefixes.push(`${prefixes.at(-1) ?? ''}/${name}`);
  return { names, prefixes: names.includes('..') ? null : prefixes };
}, 5000);

const namesOf = (path: string): readonly string[] => partsOf(path).names;

/**
 * Resolves a path. A missing last component gives a result without an inode, and other failures give an error code. It
 * does not throw, because most lookups only test for existence.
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
  let { names, prefixes } = partsOf(path);
  let links = 0;

  for (let next = 0; next < names.length;) {
    const name = names[next++] as string;
    const last = next === names.length;
    if (name === '..') {
      level = level.above ?? top;
      continue;
    }
    if (name.length > NAME_LIMIT) return 'ENAMETOOLONG';
    const { directory, on, peeks } = level;
    if (actor && !permitted(directory, actorOn(on.volume, actor), 1)) return 'EACCES';
    const stored = peeks ? peek(peek(directory, 'entries'), name) : entryOf(entriesOf(directory), name);
    const entry = stored ?? (level.path === '/proc' ? processDirectory(machine, name, directory.mtime) : undefined);
    const here = prefixes?.[next - 1] ?? `${level.path}/${name}`;
    // A name such as `constructor` would find a function on the object's prototype.
    if (typeof entry !== 'object')
      return last ? { path: here, inode: undefined, parent: directory, name, on } : 'ENOENT';
    const inode = resolveHardLink(on.tree, entry);
    const { kind } = inode;
    if (kind === 'file' && actor && inode.freed !== undefined) return 'EUCLEAN';
    if (kind === 'symlink' && (!last || trailingSlash || (options.follow ?? true))) {
      const deleted = last && name === 'exe' ? deletedExecutableIn(machine, level.path) : undefined;
      if (deleted) return { path: inode.target, inode: deleted, parent: directory, name, on };

      if (last && actor && isPlanted(directory, inode, actor) && protection(machine, 'symlinks')) return 'EACCES';
      if (++links > SYMLINK_LIMIT) return 'ELOOP';
      if (inode.target.startsWith('/')) level = top;
      names = [...namesOf(inode.target), ...names.slice(next)];
      prefixes = null;
      next = 0;
      continue;
    }
    if (kind !== 'directory')
      return last && !trailingSlash ? { path: here, inode, parent: directory, name, on } : 'ENOTDIR';
    const graft = grafts && graftAt(grafts, here, on.graft);
    const mounted = graft && enterMount(machine, graft, look ? peek : get);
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

/** The inode that `walk` would look at, for the many paths without a link, a mount or `..`. Null for the others. */
export function plainInode(machine: Machine, path: string): Inode | undefined | null {
  const { names, prefixes } = partsOf(path);
  if (!prefixes || path === '' || path.endsWith('/') || names[0] === 'proc') return null;
  if (plain(peek(machine, 'mounts'))?.some(({ target }) => prefixes.includes(target))) return null;
  const cursor = new Cursor(machine);
  let inode = cursor.enter('root') as Inode | undefined;
  for (const name of names) {
    if (inode?.kind !== 'directory') return undefined;
    cursor.enter('entries');
    inode = cursor.enter(name) as Inode | undefined;
    if (inode?.kind === 'symlink' || (inode?.kind === 'file' && inode.link !== undefined)) return null;
  }
  return cursor.value as Inode | undefined;
}

/** A resolved path as its own file system knows it, wherever that is mounted. The top directory is the empty string. */
export function pathInVolume({ path, on: { graft } }: Resolved): string {
  return graft ? `${graft.path === '/' ? '' : graft.path}${path.slice(graft.target.length)}` : path;
}

/** Finds the latest mount at a path. Mounts older than the enclosing mount `within` are hidden by it. */
function graftAt(grafts: readonly Graft[], path: string, within: Graft | undefined): Graft | undefined {
  for (let at = grafts.length - 1; at >= 0 && grafts[at] !== within; at--)
    if (grafts[at]?.target === path) return grafts[at];
  return undefined;
}

/** Returns the top directory of a mount; undefined if the source of a bind mount has been removed. */
function enterMount(machine: Machine, graft: Graft, part: typeof get): Pick<Level, 'directory' | 'on'> | undefined {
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

/** Resolves the directory entry of a hard link to the shared file. Other inodes are returned unchanged. */
export function resolveHardLink<T extends Inode | undefined>(tree: FileTree, inode: T): T | Inode {
  return inode?.kind === 'file' && inode.link !== undefined ? (entryOf(tree.links, inode.link) ?? inode) : inode;
}
