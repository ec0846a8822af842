/** What a journal commit puts on the disk: every name and attribute, but only the data that was asked for. */
import { entryOf, setEntry } from '../kernel/records';
import { resolveHardLink } from '../machine/walk';
import type { Directory, FileTree, Inode, RegularFile } from '../world/file';
import type { Volume } from '../world/filesystem';

/** Whether the data at a path of the file system is written too. For a directory, that of all the files below it. */
export type DataFilter = (path: string) => boolean;

type Cache = Pick<Volume, 'root' | 'links' | 'unlinked'>;

/** A file on the disk whose name the cache has given up. It may have been moved. */
interface Unnamed {
  readonly path: string;
  readonly file: RegularFile;
}

/** What the directory entries of a hard-linked file say about it. */
interface Link {
  readonly path: string;
  readonly stored: Inode | undefined;
}

const childOf = (inode: Inode | undefined, name: string) =>
  inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;

class Commit {
  readonly #links = new Map<string, Link>();
  /** The data of a hard-linked file changes without its directories, so none of those can then be skipped. */
  readonly #hasLinks: boolean;
  #unnamed: Unnamed[] | undefined;

  constructor(
    readonly disk: FileTree,
    readonly cache: Cache,
    readonly isWritten: DataFilter,
    readonly flushesOnRename: boolean,
  ) {
    this.#hasLinks = Object.keys(cache.links ?? {}).length > 0;
  }

  tree(): FileTree {
    const root = this.#directory(this.cache.root, this.disk.root, '');
    const links = this.cache.links ?? {};
    return { root, links: mapIfChanged(links, (file, key) => this.#linkedFile(file, key)) };
  }

  #directory(cached: Directory, stored: Inode | undefined, path: string): Directory {
    if (this.isWritten(path) && !this.#hasLinks) return cached;

    const entries = mapIfChanged(cached.entries, (inode, name) => {
      const old = childOf(stored, name);
      return inode === old && !this.#hasLinks ? inode : this.#inode(inode, old, `${path}/${name}`);
    });
    return entries === cached.entries ? cached : { ...cached, entries };
  }

  #inode(cached: Inode, old: Inode | undefined, path: string): Inode {
    const stored = this.#isUnlinked(path) ? undefined : old;
    if (cached.kind === 'directory') return this.#directory(cached, stored, path);
    if (cached.kind !== 'file') return cached;
    if (cached.link === undefined) return this.#file(cached, stored, path);

    const known = this.#links.get(cached.link);
    this.#links.set(cached.link, {
      path: known && !this.isWritten(path) ? known.path : path,
      stored: known?.stored ?? stored,
    });
    return cached;
  }

  #linkedFile(cached: RegularFile, key: string): RegularFile {
    const link = this.#links.get(key);
    return link ? this.#file(cached, link.stored, link.path) : cached;
  }

  #file(cached: RegularFile, entry: Inode | undefined, path: string): RegularFile {
    // QEMU flushes its images itself.
    if (this.isWritten(path) || cached.image || cached.extents) return cached;
    if (this.flushesOnRename && entryOf(this.cache.unlinked, path) === 'replaced') return cached;

    const stored = resolveHardLink(this.disk, entry);
    // A file that was truncated and written again is flushed when it is closed.
    if (stored?.kind === 'file' && !cached.content.startsWith(stored.content)) return cached;

    const content = stored?.kind === 'file' ? stored.content : this.#movedContent(cached, path);
    if (content.length === cached.content.length) return cached;

    const { size, program, savedDomain, ...attributes } = cached;
    return { ...attributes, content };
  }

  /** Inodes have no numbers, so a file that was moved is known by its data. A new one has none on the disk. */
  #movedContent(cached: RegularFile, path: string): string {
    this.#unnamed ??= [...this.#findUnnamed(this.disk.root, this.cache.root, '')];

    let longest = '';
    for (const { path: from, file } of this.#unnamed) {
      const isSuccessor = from === path && file.mtime !== cached.mtime;
      if (!isSuccessor && file.content.length > longest.length && cached.content.startsWith(file.content))
        longest = file.content;
    }
    return longest;
  }

  *#findUnnamed(stored: Directory, cached: Inode | undefined, parent: string): Iterable<Unnamed> {
    for (const [name, entry] of Object.entries(stored.entries)) {
      const path = `${parent}/${name}`;
      const present = this.#isUnlinked(path) ? undefined : childOf(cached, name);
      if (present === entry) continue;

      const inode = resolveHardLink(this.disk, entry);
      if (inode.kind === 'directory') yield* this.#findUnnamed(inode, present, path);
      else if (inode.kind === 'file' && present?.kind !== 'file') yield { path, file: inode };
    }
  }

  #isUnlinked(path: string): boolean {
    return entryOf(this.cache.unlinked, path) !== undefined;
  }
}

/** Returns the same record if no value changes. */
function mapIfChanged<T>(record: Record<string, T>, change: (value: T, key: string) => T): Record<string, T> {
  let result = record;
  for (const [key, value] of Object.entries(record)) {
    const changed = change(value, key);
    if (changed === value) continue;

    if (result === record) result = { ...record };
    setEntry(result, key, changed);
  }
  return result;
}

/**
 * The files on a disk after a commit. New files are empty, and appended data is missing. What lacks nothing is the
 * cache's own object.
 */
export function committedTree(disk: FileTree, cache: Cache, isWritten: DataFilter, flushesOnRename = false): FileTree {
  return new Commit(disk, cache, isWritten, flushesOnRename).tree();
}
