import {
  type Actor,
  baseName,
  type ChangeOptions,
  FileError,
  fileSize,
  listDirectory,
  makeDirectory,
  peekInode,
  permitted,
  placeInode,
  removeDirectory,
  removeFile,
  stat,
} from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import type { Inode } from '../../../world/file';
import type { Machine } from '../../../world/machine';
import { refuse } from '../../kit/errors';
import { harmless, optionList, type ParsedArgs } from '../../kit/options';

export const OPTIONS = optionList(
  '-a, --archive',
  '-r, --recursive',
  '-l, --links',
  '-p, --perms',
  '-t, --times',
  '-o, --owner',
  '-g, --group',
  '-c, --checksum',
  '-u, --update',
  '-n, --dry-run',
  '-v, --verbose',
  harmless('-z, --compress'),
  '-e, --rsh=COMMAND',
  '--delete, --del',
  '--exclude=PATTERN',
  '--help',
  '-V, --version',
);
type Key = (typeof OPTIONS)[number]['key'];

const below = (folder: string, name: string) => (folder ? `${folder}/${name}` : name);

/** Makes files on a draft of the receiver what they are on the sender. A `name` is a path within the transfer. */
export class Mirror {
  readonly lines: string[] = [];
  readonly errors: string[] = [];
  total = 0;
  /** Names that the sender has, and the receiver's folders by their names. */
  readonly #sent = new Set<string>();
  readonly #folders = new Map<string, string>();

  constructor(
    private readonly given: ParsedArgs<Key>,
    private readonly sender: Machine,
    private readonly reader: Actor,
    private readonly receiver: Machine,
    private readonly change: ChangeOptions & { as: Actor },
  ) {}

  #keeps(key: Key): boolean {
    return this.given.has(key) || this.given.has('archive');
  }

  #do(said: string, action: () => void): void {
    if (!this.given.has('dry-run')) action();
    if (this.given.has('verbose')) this.lines.push(said);
  }

  /** What can't be done is told at the end, and the rest goes on. */
  #try(action: () => void): void {
    try {
      action();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      this.errors.push(`rsync: "${error.path}" failed: ${error.text}`);
    }
  }

  #excludes(name: string, { kind }: Inode): boolean {
    return (
      name !== '' &&
      this.given.values('exclude').some((typed) => {
        const pattern = kind === 'directory' ? typed.replace(/\/$/, '') : typed;
        if (!pattern.includes('/')) return fnmatch(pattern, baseName(name));
        return fnmatch(pattern.startsWith('/') ? pattern : `*/${pattern}`, `/${name}`);
      })
    );
  }

  /** Makes the folder of the destination, but none above it. */
  prepare(path: string, typed: string): void {
    if (peekInode(this.receiver, path)?.kind === 'directory') return;
    try {
      this.#do(`created directory ${typed.replace(/\/$/, '')}`, () => makeDirectory(this.receiver, path, this.change));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      refuse(`rsync: [Receiver] mkdir "${path}" failed: ${error.text}\nrsync error: error in file IO (code 11)`, 11);
    }
  }

  copy(source: string, target: string, name: string): void {
    this.#try(() => {
      const follow = name === '';
      const inode = stat(this.sender, source, { as: this.reader, follow });
      if (this.#excludes(name, inode)) return;
      this.#sent.add(name);
      const there = peekInode(this.receiver, target, { follow });
      if (inode.kind === 'directory' && this.#keeps('recursive')) this.#copyFolder(source, target, name, there);
      else if (inode.kind === 'file' || (inode.kind === 'symlink' && this.#keeps('links'))) {
        if (!permitted(inode, this.reader, 4)) throw new FileError('EACCES', source);
        this.total += fileSize(inode);
        if (there && this.given.has('update') && there.mtime > inode.mtime) return;
        if (!there || !this.#isSame(inode, there)) this.#copyFile(inode, target, name, there);
      } else {
        this.lines.push(
          inode.kind === 'directory' ? `skipping directory ${name || '.'}` : `skipping non-regular file "${name}"`,
        );
        return;
      }
      if (!this.given.has('dry-run')) this.#adjust(stat(this.receiver, target, { follow }), inode);
    });
  }

  #copyFolder(source: string, target: string, name: string, there: Inode | undefined): void {
    if (name && there?.kind !== 'directory')
      this.#do(`${name}/`, () => {
        if (there) removeFile(this.receiver, target, this.change);
        makeDirectory(this.receiver, target, this.change);
      });
    if (there?.kind === 'directory') this.#folders.set(name, target);
    const rank = (entry: string) => Number(peekInode(this.sender, `${source}/${entry}`)?.kind === 'directory');
    for (const entry of listDirectory(this.sender, source, this.reader).sort((a, b) => rank(a) - rank(b)))
      this.copy(`${source}/${entry}`, `${target}/${entry}`, below(name, entry));
  }

  #isSame(a: Inode, b: Inode): boolean {
    if (a.kind === 'symlink') return b.kind === 'symlink' && a.target === b.target;
    if (a.kind !== 'file' || b.kind !== 'file' || fileSize(a) !== fileSize(b)) return false;
    return this.given.has('checksum') ? a.content === b.content && !a.extents && !b.extents : a.mtime === b.mtime;
  }

  #copyFile(inode: Inode, target: string, name: string, there: Inode | undefined): void {
    const { as, time, umask = 0 } = this.change;
    const own = { uid: as.uid, gid: as.gid, mtime: time, mode: there?.mode ?? inode.mode & ~umask };
    // The copy is a new file, which inherits its SELinux label.
    const { label: _, ...copied } = inode;
    this.#do(inode.kind === 'symlink' ? `${name} -> ${inode.target}` : name, () => {
      if (there) removeFile(this.receiver, target, this.change);
      placeInode(
        this.receiver,
        target,
        { ...copied, ...own, ...(inode.kind === 'file' && { link: undefined, names: undefined }) },
        this.change,
      );
    });
  }

  #adjust(copy: Inode, { mode, mtime, uid, gid }: Inode): void {
    const isRoot = this.change.as.uid === 0;
    if (!isRoot && copy.uid !== this.change.as.uid) return;
    if (this.#keeps('perms')) copy.mode = mode;
    if (this.#keeps('times')) copy.mtime = mtime;
    if (isRoot && this.#keeps('owner')) copy.uid = uid;
    if (isRoot && this.#keeps('group')) copy.gid = gid;
  }

  /** --delete; not after an error, when what the sender has isn't known. */
  prune(): void {
    if (!this.given.has('delete') || this.errors.length > 0) return;
    for (const [name, path] of this.#folders) this.#try(() => this.#pruneFolder(path, name));
  }

  /** Gives whether nothing is left in it. */
  #pruneFolder(folder: string, folderName: string): boolean {
    const left = listDirectory(this.receiver, folder).filter((entry) => {
      const [path, name] = [`${folder}/${entry}`, below(folderName, entry)];
      const inode = stat(this.receiver, path, { follow: false });
      const isFolder = inode.kind === 'directory';
      if (this.#sent.has(name) || this.#excludes(name, inode) || (isFolder && !this.#pruneFolder(path, name)))
        return true;
      this.#do(`deleting ${name}${isFolder ? '/' : ''}`, () =>
        (isFolder ? removeDirectory : removeFile)(this.receiver, path, this.change),
      );
      return false;
    });
    return left.length === 0;
  }
}
