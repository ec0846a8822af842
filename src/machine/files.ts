import { observerOf } from '../kernel/observer';
import { peek, plain } from '../kernel/plain';
import { entryOf, setEntry } from '../kernel/records';
import type { Directory, FileTree, Inode, RegularFile, Symlink } from '../world/file';
import type { UnsyncedChange, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import { byteLength, join, sliceBytes } from './bytes';
import { profileOf } from './distribution/profile';
import { FileError } from './errno';
import { followExecutables } from './executables';
import { contentOf, portableKey, settleProgram } from './program-files';
import { mayLink } from './protected-files';
import { keepTypes, labelled, mountType, typeAt } from './selinux/inode-labels';
import { noteChange, noteMove, setUnsynced } from './unsynced';
import {
  type Actor,
  actorOn,
  type LookupOptions,
  pathInVolume,
  permitted,
  plainInode,
  type Resolved,
  resolveHardLink,
  type WalkOptions,
  walk,
} from './walk';

export { errorText, FileError, type FileErrorCode } from './errno';
export { type Actor, OPENER, permitted } from './walk';

/** Prefixes a relative path with `cwd`, without normalizing it. An empty path names no file and stays empty. */
export function pathFrom(cwd: string, path: string): string {
  return path === '' || path.startsWith('/') ? path : `${cwd}/${path}`;
}

/** Matches most paths that are already normalized, as a fast path. */
const NORMAL_PATH = /^(?:\/[^/.][^/]*){1,20}$/;

/** Makes a path absolute and removes `.`, `..` and repeated slashes. Does not resolve symbolic links. */
export function normalizePath(path: string, cwd = '/'): string {
  if (path === '' || NORMAL_PATH.test(path)) return path;
  const parts: string[] = [];
  for (const part of pathFrom(cwd, path).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** The directory part of a normalized path. */
export function parentPath(path: string): string {
  const at = path.lastIndexOf('/');
  return at <= 0 ? '/' : path.slice(0, at);
}

/** The last component of a normalized path; `/` for the root. */
export function baseName(path: string): string {
  return path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
}

/** Creates a hard link. Throws FileError. */
export function linkFile(machine: Machine, existing: string, path: string, options: ChangeOptions): void {
  const as = options.as ?? null;
  const source = resolve(machine, existing, { as, follow: false });
  const target = resolve(machine, path, { as, follow: false });
  if (!source.inode) throw new FileError('ENOENT', existing);
  if (source.inode.kind === 'directory') throw new FileError('EPERM', existing);
  if (target.inode) throw new FileError('EEXIST', path);
  if (source.on.tree !== target.on.tree) throw new FileError('EXDEV', path);
  if (!mayLink(machine, source.inode, as)) throw new FileError('EPERM', path);
  if (source.inode.kind !== 'file') {
    addEntry(machine, target, { ...source.inode }, path, options);
    return;
  }
  source.on.tree.links ??= {};
  const { links } = source.on.tree;
  let number = source.inode.link;
  if (number === undefined || !entryOf(links, number)) {
    number = String(1 + Math.max(0, ...Object.keys(links).map(Number)));
    // All names of a file show one SELinux type, so it can no longer be derived from the path.
    const label = profileOf(machine).selinux && !mountType(source) && typeAt(source, source.inode);
    setEntry(links, number, { ...source.inode, ...(label && { label }), link: number, names: 1 });
    setEntry(source.parent.entries, source.name, hardLinkEntry(number, source.inode));
  }
  const file = entryOf(links, number) as RegularFile;
  addEntry(machine, target, hardLinkEntry(number, file), path, options);
  file.names = (file.names ?? 1) + 1;
  // A power cut couldn't take the link count back.
  setUnsynced(machine, target.on.volume?.id);
}

/** Builds the directory entry for a hard-linked file, whose content is stored once in the tree's `links`. */
function hardLinkEntry(link: string, { mode, uid, gid, mtime }: RegularFile): RegularFile {
  return { kind: 'file', content: '', link, mode, uid, gid, mtime };
}

/** Decrements the link counts of the files being removed, and deletes each file whose count reaches zero. */
function unlink(tree: FileTree, inode: Inode | undefined): void {
  if (inode?.kind === 'directory') {
    if (tree.links) for (const entry of Object.values(inode.entries)) unlink(tree, entry);
    return;
  }
  const file = inode?.kind === 'file' && inode.link !== undefined ? entryOf(tree.links, inode.link) : undefined;
  if (!file?.link) return;
  file.names = (file.names ?? 1) - 1;
  if (file.names === 0) delete tree.links?.[file.link];
}

/** Tells the cache that whatever gets this name next is another inode than the one on the disk. */
function noteUnlinked(at: Resolved, how: 'removed' | 'replaced'): void {
  const { volume } = at.on;
  if (!volume?.disk) return;

  volume.unlinked ??= {};
  setEntry(volume.unlinked, pathInVolume(at), how);
}

/** Resolves a path like `walk`, but throws FileError instead of returning an error code. */
function resolve(machine: Machine, path: string, options: WalkOptions): Resolved {
  const at = walk(machine, path, options);
  if (typeof at === 'string') throw new FileError(at, path);
  return at;
}

/** Tells a machine's observer what was found at a path. Of a file's content it hears only a PID. */
function observed<Found extends Readonly<Inode> | undefined>(machine: Machine, path: string, inode: Found): Found {
  observerOf(machine)?.(`look at ${path}`, findingOf(inode));
  return inode;
}

function findingOf(inode: Readonly<Inode> | undefined): string {
  if (inode?.kind === 'symlink') return `link to ${inode.target}`;
  if (inode?.kind === 'block' || inode?.kind === 'character') return `${inode.kind} device`;

  const pid = inode?.kind === 'file' && /^\d{1,7}$/.exec(inode.content.slice(0, 8).split('\n')[0] ?? '');
  return pid ? `file, holds ${pid[0]}` : (inode?.kind ?? 'missing');
}

/** Returns the inode at an absolute path, or undefined if it is missing or the path cannot be traversed. */
export function lookup(machine: Machine, path: string, options: LookupOptions = {}): Inode | undefined {
  const at = walk(machine, path, options);
  return observed(machine, path, typeof at === 'string' ? undefined : at.inode);
}

/** Like `lookup`, but for an inode that will not be modified, which is much cheaper inside a transaction. */
export function peekInode(machine: Machine, path: string, options: LookupOptions = {}): Readonly<Inode> | undefined {
  const inode = options.as ? null : plainInode(machine, path);
  if (inode !== null) return observed(machine, path, inode);
  const at = walk(machine, path, options, true);
  return observed(machine, path, typeof at === 'string' ? undefined : at.inode);
}

/** The inode at an absolute path. Throws FileError. */
export function stat(machine: Machine, path: string, options: LookupOptions = {}): Inode {
  const { inode } = resolve(machine, path, options);
  if (!inode) throw new FileError('ENOENT', path);
  return inode;
}

/** The path after all symlinks (the last component may be missing). Throws FileError. */
export function realPath(machine: Machine, path: string, options: LookupOptions = {}): string {
  return resolve(machine, path, { as: options.as, follow: options.follow, look: true }).path;
}

/** Returns the mounted volume that contains a path; undefined for the machine's system disk. */
export function volumeAt(machine: Machine, path: string): Volume | undefined {
  const at = machine.volumes && walk(machine, path, {});
  return typeof at === 'object' ? at.on.volume : undefined;
}

/** Returns a user's effective identity on the file system that contains a path, after NFS squashing. */
export function actorAt(machine: Machine, path: string, as?: Actor | null): Actor | null {
  return actorOn(volumeAt(machine, path), as);
}

export function exists(machine: Machine, path: string): boolean {
  return peekInode(machine, path) !== undefined;
}

/** Content of a regular file. Throws FileError. */
export function readFile(machine: Machine, path: string, as: Actor | null = null): string {
  const { inode, on, path: real } = resolve(machine, path, { as, look: true });
  observed(machine, path, inode);
  if (!inode) throw new FileError('ENOENT', path);
  if (inode.kind === 'directory') throw new FileError('EISDIR', path);
  if (!permitted(inode, actorOn(on.volume, as), 4)) throw new FileError('EACCES', path);
  if (inode.kind !== 'file') {
    if (inode.kind === 'character') return '';
    throw new FileError('ENXIO', path);
  }
  return contentOf(inode, real);
}

/** The inode at a path as a copy is to have it: a built-in program stays itself in another place. Throws FileError. */
export function portableInode(machine: Machine, path: string, inode: Inode): Inode {
  if (inode.kind !== 'file' || inode.program === undefined) return inode;
  return { ...inode, program: portableKey(inode.program, realPath(machine, path)) };
}

/** Content of a regular file, or undefined when it can't be read. */
export function readFileIfThere(machine: Machine, path: string): string | undefined {
  const inode = peekInode(machine, path);
  return inode?.kind === 'file' ? inode.content : undefined;
}

/** Names in a directory in byte order. Throws FileError. */
export function listDirectory(machine: Machine, path: string, as: Actor | null = null): string[] {
  const { inode, on, path: real } = resolve(machine, path, { as, look: true });
  if (!inode) throw new FileError('ENOENT', path);
  if (inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
  if (!permitted(inode, actorOn(on.volume, as), 4)) throw new FileError('EACCES', path);
  const names = Object.keys(plain(inode).entries);
  return (real === '/proc' ? [...names, ...Object.keys(peek(machine, 'processes'))] : names).sort();
}

/** The largest directory, in bytes, that XFS stores inside its inode. A larger one takes a block. */
const XFS_INLINE_DIRECTORY = 336;

/**
 * Returns an inode's size as `ls -l` shows it. A directory's size depends on the machine's root file system type, which
 * defaults to XFS.
 */
export function fileSize(inode: Inode, machine?: Machine): number {
  switch (inode.kind) {
    case 'file':
      return inode.size ?? byteLength(inode.content);
    case 'symlink':
      return byteLength(inode.target);
    case 'directory': {
      if (machine && profileOf(machine).rootFilesystem === 'ext4') return 4096;
      const inline = Object.keys(inode.entries).reduce((sum, name) => sum + byteLength(name) + 8, 6);
      return inline <= XFS_INLINE_DIRECTORY ? inline : 4096;
    }
    default:
      return 0;
  }
}

/** A file hole up to this size is stored as zeros. For a larger one, only the file's size is recorded. */
const FILLED_HOLE_MAX = 65536;

/** Truncates or extends a file, as truncate(2) does. */
export function setLength(file: RegularFile, size: number): void {
  const length = byteLength(file.content);
  delete file.size;
  if (file.reserved !== undefined) file.reserved = Math.min(file.reserved, size);
  if (file.extents) file.extents = file.extents.filter(({ offset }) => offset < size);
  if (file.image?.format === 'raw' && size >= file.image.capacity) file.image = { ...file.image, capacity: size };
  else delete file.image;
  if (size <= length) file.content = sliceBytes(file.content, 0, size);
  else if (size - length <= FILLED_HOLE_MAX) file.content += '\0'.repeat(size - length);
  else file.size = size;
}

/** Options common to all file changes: the acting user, and the time that becomes the mtime. */
export interface ChangeOptions {
  as?: Actor | null;
  /** The time of the change, in Unix ms. */
  time: number;
  /** The umask for files and directories created without an explicit mode (default 0o022). */
  umask?: number;
}

export interface WriteOptions extends ChangeOptions {
  /** Mode of a file that is created; an existing file keeps its own. */
  mode?: number;
  append?: boolean;
  /** Fail with EEXIST where the file exists (noclobber). */
  exclusive?: boolean;
  /** Whether to create missing parent directories. */
  makeParents?: boolean;
  /** Owner of a file that is created; default: the actor, else root. */
  uid?: number;
  gid?: number;
}

/** Creates or overwrites a regular file. Throws FileError. */
export function writeFile(machine: Machine, path: string, content: string, options: WriteOptions): RegularFile {
  const as = options.as ?? null;
  if (options.makeParents) {
    const above = parentPath(normalizePath(path));
    if (peekInode(machine, above, { as })?.kind !== 'directory')
      makeDirectory(machine, above, { ...options, mode: 0o755, parents: true });
  }
  observerOf(machine)?.(`write ${path}`);
  const at = resolve(machine, path, { as });
  if (at.inode) {
    if (options.exclusive) throw new FileError('EEXIST', path);
    if (at.inode.kind === 'directory') throw new FileError('EISDIR', path);
    if (!permitted(at.inode, actorOn(at.on.volume, as), 2)) throw new FileError('EACCES', path);
    if (at.inode.kind !== 'file' || at.inode.control) {
      // Writes to devices and control files are not stored.
      return {
        kind: 'file',
        content: '',
        mode: at.inode.mode,
        uid: at.inode.uid,
        gid: at.inode.gid,
        mtime: options.time,
      };
    }
    prepareChange(machine, at, path, options);
    if (options.append && at.inode.program !== undefined && content !== '') {
      at.inode.content = contentOf(at.inode, at.path);
      delete at.inode.size;
    }
    at.inode.content = options.append ? join(at.inode.content, content) : content;
    if (!options.append) {
      delete at.inode.program;
      delete at.inode.size;
      delete at.inode.reserved;
      delete at.inode.extents;
      delete at.inode.image;
      delete at.inode.savedDomain;
    } else if (at.inode.size !== undefined) at.inode.size += byteLength(content);
    if (content !== '') settleProgram(at.inode, at.path, content);
    at.inode.mtime = options.time;
    return at.inode;
  }
  if (path.endsWith('/')) throw new FileError('EISDIR', path);
  const file: RegularFile = {
    kind: 'file',
    content,
    mode: options.mode ?? 0o666 & ~(options.umask ?? 0o022),
    uid: options.uid ?? as?.uid ?? 0,
    gid: options.gid ?? as?.gid ?? 0,
    mtime: options.time,
  };
  settleProgram(file, at.path, content);
  addEntry(machine, at, file, path, options);
  return entryOf(at.parent.entries, at.name) as RegularFile;
}

export interface MakeDirectoryOptions extends ChangeOptions {
  mode?: number;
  /** As with `mkdir -p`, create missing parents and accept an existing directory. */
  parents?: boolean;
  uid?: number;
  gid?: number;
}

/** Creates a directory. Throws FileError. */
export function makeDirectory(machine: Machine, path: string, options: MakeDirectoryOptions): void {
  const normalized = normalizePath(path);
  if (options.parents && peekInode(machine, normalized, { as: options.as })?.kind === 'directory') return;
  if (options.parents && normalized !== '/') {
    const above = parentPath(normalized);
    if (!peekInode(machine, above))
      makeDirectory(machine, above, { ...options, mode: 0o777 & ~(options.umask ?? 0o022) });
  }
  const at = resolve(machine, normalized, { as: options.as ?? null });
  if (at.inode) {
    if (options.parents && at.inode.kind === 'directory') return;
    throw new FileError('EEXIST', path);
  }
  // Only the kernel, which has no actor, adds names to procfs.
  if (options.as && normalized.startsWith('/proc/')) throw new FileError('ENOENT', path);
  const directory: Directory = {
    kind: 'directory',
    entries: {},
    mode: options.mode ?? 0o777 & ~(options.umask ?? 0o022),
    uid: options.uid ?? options.as?.uid ?? 0,
    gid: options.gid ?? options.as?.gid ?? 0,
    mtime: options.time,
  };
  addEntry(machine, at, directory, path, options);
}

/** Creates a symbolic link. Throws FileError. */
export function makeSymlink(machine: Machine, target: string, path: string, options: ChangeOptions): void {
  if (target === '') throw new FileError('ENOENT', target);
  const at = resolve(machine, path, { as: options.as ?? null, follow: false });
  if (at.inode) throw new FileError('EEXIST', path);
  const link: Symlink = {
    kind: 'symlink',
    target,
    mode: 0o777,
    uid: options.as?.uid ?? 0,
    gid: options.as?.gid ?? 0,
    mtime: options.time,
  };
  addEntry(machine, at, link, path, options);
}

/** Adds an existing inode, such as a device node or a copied tree, at an unused path. Throws FileError. */
export function placeInode(machine: Machine, path: string, inode: Inode, options: ChangeOptions): void {
  const at = resolve(machine, path, { as: options.as ?? null, follow: false });
  if (at.inode) throw new FileError('EEXIST', path);
  addEntry(machine, at, inode, path, options);
}

/** Removes a file, symlink or special file. Directories: EISDIR. Throws FileError. */
export function removeFile(machine: Machine, path: string, options: ChangeOptions): void {
  const at = resolveForRemoval(machine, path, options);
  if (at.inode.kind === 'directory') throw new FileError('EISDIR', path);
  observerOf(machine)?.(`remove ${path}`);
  followExecutables(machine, at.inode, at.path);
  unlink(at.on.tree, entryOf(at.parent.entries, at.name));
  noteUnlinked(at, 'removed');
  delete at.parent.entries[at.name];
  at.parent.mtime = options.time;
}

/** Puts a new inode in a file's place, as renaming a temporary file over it does. Throws FileError. */
export function replaceFile(machine: Machine, path: string, inode: Inode, options: ChangeOptions): void {
  removeFile(machine, path, options);
  placeInode(machine, path, inode, options);

  const at = resolve(machine, path, { follow: false });
  noteUnlinked(at, 'replaced');
  noteChange(machine, at, 'replaced', !!options.as);
}

/** Removes a file if it exists. Returns whether it did. */
export function removeFileIfThere(machine: Machine, path: string, time: number): boolean {
  const inode = peekInode(machine, path, { follow: false });
  if (!inode || inode.kind === 'directory') return false;
  removeFile(machine, path, { time });
  return true;
}

/** Removes an empty directory, or with `recursive` everything below it too. Throws FileError. */
export function removeDirectory(
  machine: Machine,
  path: string,
  options: ChangeOptions & { recursive?: boolean },
): void {
  const at = resolveForRemoval(machine, path, options);
  if (at.inode.kind !== 'directory') throw new FileError('ENOTDIR', path);
  if (at.inode === machine.root) throw new FileError('EBUSY', path);
  if (!options.recursive && Object.keys(at.inode.entries).length > 0) throw new FileError('ENOTEMPTY', path);
  followExecutables(machine, at.inode, at.path);
  unlink(at.on.tree, at.inode);
  noteUnlinked(at, 'removed');
  delete at.parent.entries[at.name];
  at.parent.mtime = options.time;
}

/** Moves an inode, replacing a file (or an empty directory by a directory) at the new path. Throws FileError. */
export function rename(machine: Machine, from: string, to: string, options: ChangeOptions): void {
  const source = resolveForRemoval(machine, from, options);
  const sourcePath = realPath(machine, from, { follow: false });
  const target = resolve(machine, to, { as: options.as ?? null, follow: false });
  if (target.path === sourcePath || (target.inode && target.inode === source.inode)) return;
  if (target.path.startsWith(`${sourcePath}/`)) throw new FileError('EINVAL', to);
  if (target.inode) {
    if (target.inode.kind === 'directory') {
      if (source.inode.kind !== 'directory') throw new FileError('EISDIR', to);
      if (Object.keys(target.inode.entries).length > 0) throw new FileError('ENOTEMPTY', to);
    } else if (source.inode.kind === 'directory') throw new FileError('ENOTDIR', to);
  }
  if (!permitted(target.parent, actorOn(target.on.volume, options.as), 3)) throw new FileError('EACCES', to);
  if (
    target.on.graft?.target === target.path ||
    machine.mounts?.some((graft) => graft.target.startsWith(`${sourcePath}/`))
  )
    throw new FileError('EBUSY', from);
  prepareChange(machine, target, to, options, target.inode ? 'replaced' : 'changed');
  const entry = entryOf(source.parent.entries, source.name) ?? source.inode;
  const left = source.on.tree === target.on.tree ? undefined : source.on.tree;
  const moved = copyInode(entry, left);
  if (moved.kind === 'file' && moved.program !== undefined) moved.program = portableKey(moved.program, sourcePath);
  if (profileOf(machine).selinux) keepTypes(moved, source, target);
  if (target.inode) followExecutables(machine, target.inode, target.path);
  followExecutables(machine, source.inode, sourcePath, left ? undefined : target.path);
  if (left) unlink(left, entry);
  if (target.inode) unlink(target.on.tree, entryOf(target.parent.entries, target.name));
  if (target.inode) noteUnlinked(target, 'replaced');
  noteUnlinked(source, 'removed');
  noteMove(machine, target, moved);
  delete source.parent.entries[source.name];
  source.parent.mtime = options.time;
  setEntry(target.parent.entries, target.name, moved);
  target.parent.mtime = options.time;
}

/**
 * Deep-copies an inode. If it moves to another file system, `left` is the old one, and its hard links become
 * independent files.
 */
function copyInode(inode: Inode, left?: FileTree): Inode {
  if (inode.kind === 'file' && left) {
    const { link, names, ...file } = resolveHardLink(left, inode) as RegularFile;
    return file;
  }
  if (inode.kind !== 'directory') return { ...inode };
  const entries: Record<string, Inode> = {};
  for (const [name, entry] of Object.entries(inode.entries)) setEntry(entries, name, copyInode(entry, left));
  return { ...inode, entries };
}

/** Changes a file's mode. Throws FileError, with EPERM unless the actor is the owner or root. */
export function changeMode(
  machine: Machine,
  path: string,
  mode: number,
  options: ChangeOptions & { follow?: boolean },
): void {
  const inode = ownedInode(machine, path, options);
  inode.mode = mode & 0o7777;
}

/**
 * Changes a file's owner and group; -1 leaves either unchanged. Throws FileError, with EPERM unless the actor is root
 * or an owner choosing one of their own groups.
 */
export function changeOwner(
  machine: Machine,
  path: string,
  uid: number,
  gid: number,
  options: ChangeOptions & { follow?: boolean },
): void {
  const inode = ownedInode(machine, path, options);
  const as = actorAt(machine, path, options.as);
  if (as && as.uid !== 0) {
    const groupIsOwn = gid < 0 || gid === as.gid || as.groups.includes(gid);
    if ((uid >= 0 && uid !== inode.uid) || !groupIsOwn) throw new FileError('EPERM', path);
  }
  if (uid >= 0) inode.uid = uid;
  if (gid >= 0) inode.gid = gid;
}

/** Sets a file's modification time, in Unix ms. Throws FileError. */
export function changeTime(machine: Machine, path: string, options: ChangeOptions & { follow?: boolean }): void {
  const inode = inodeToChange(machine, path, options);
  if (!permitted(inode, actorAt(machine, path, options.as), 2)) throw new FileError('EACCES', path);
  inode.mtime = options.time;
}

function ownedInode(machine: Machine, path: string, options: ChangeOptions & { follow?: boolean }): Inode {
  const as = actorAt(machine, path, options.as);
  const inode = inodeToChange(machine, path, options);
  if (as && as.uid !== 0 && as.uid !== inode.uid) throw new FileError('EPERM', path);
  return inode;
}

function resolveForRemoval(machine: Machine, path: string, options: ChangeOptions): Resolved & { inode: Inode } {
  const at = resolve(machine, path, { as: options.as ?? null, follow: false });
  const as = actorOn(at.on.volume, options.as);
  if (!at.inode) throw new FileError('ENOENT', path);
  if (!permitted(at.parent, as, 3)) throw new FileError('EACCES', path);
  if (at.on.graft?.target === at.path) throw new FileError('EBUSY', path);
  prepareChange(machine, at, path, options, 'removed');
  const sticky = (at.parent.mode & 0o1000) !== 0;
  if (sticky && as && as.uid !== 0 && as.uid !== at.inode.uid && as.uid !== at.parent.uid) {
    throw new FileError('EPERM', path);
  }
  return { ...at, inode: at.inode };
}

function addEntry(machine: Machine, at: Resolved, inode: Inode, path: string, options: ChangeOptions): void {
  const as = actorOn(at.on.volume, options.as);
  prepareChange(machine, at, path, options);
  if (!permitted(at.parent, as, 3)) throw new FileError('EACCES', path);
  const own = as && as !== options.as ? { ...inode, uid: as.uid, gid: as.gid } : inode;
  const entry = profileOf(machine).selinux ? labelled(own, at, as ? 'user' : 'system') : own;
  setEntry(at.parent.entries, at.name, entry);
  at.parent.mtime = options.time;
}

/**
 * Returns the inode at a path for modification in place, after checking that its file system is writable. Throws
 * FileError.
 */
export function inodeToChange(machine: Machine, path: string, options: LookupOptions): Inode {
  const at = resolve(machine, path, options);
  if (!at.inode) throw new FileError('ENOENT', path);
  prepareChange(machine, at, path, options);
  return at.inode;
}

/**
 * Throws if a program changes a read-only or failed file system, and otherwise marks the volume dirty. Simulated
 * daemons write without an actor and expect no errors, so their writes succeed there but never reach the disk.
 */
function prepareChange(
  machine: Machine,
  at: Resolved,
  path: string,
  { as }: LookupOptions,
  how: UnsyncedChange['how'] = 'changed',
): void {
  const { graft, volume } = at.on;
  if (graft?.readOnly || volume?.failure) {
    if (as) throw new FileError(volume?.failure ?? 'EROFS', path);
    return;
  }

  if (volume?.disk || volume?.nfs) volume.dirty = true;
  noteChange(machine, at, how, !!as);
}
