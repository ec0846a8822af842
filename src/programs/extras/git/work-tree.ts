import {
  listDirectory,
  makeDirectory,
  makeSymlink,
  normalizePath,
  parentPath,
  peekInode,
  removeDirectory,
  removeFile,
} from '../../../machine/files';
import { fnmatch } from '../../../shell/fnmatch';
import { refuse } from '../../kit/errors';
import { type Call, fatal, load, store } from './call';
import { changedPaths, type Entry, place, same, type Tree } from './objects';
import { openRepository, type Repository } from './repository';

const LINK = '120000';

/** The files that are worked on, and the index between them and the next commit. */
export class WorkTree {
  readonly index: Tree = new Map();
  /** Paths that a merge has left to the user, with their two letters in `status --short`. */
  readonly conflicts = new Map<string, string>();
  /** With its closing slash. */
  readonly #top: string;

  constructor(
    readonly call: Call,
    readonly repository: Repository = openRepository(call),
  ) {
    this.#top = (repository.top ?? fatal('this operation must be run in a work tree')).replace(/\/?$/, '/');
    // Nothing but this git reads the index, so it is text.
    for (const line of (repository.read('index') ?? '').split('\0').slice(0, -1)) {
      const [, mode = '', id = '', conflict, path = ''] =
        /^(\d+) (\w+) (\w*)\t(.+)/s.exec(line) ?? fatal('index file corrupt');
      this.index.set(path, { mode, id });
      if (conflict) this.conflicts.set(path, conflict);
    }
  }

  save(): void {
    const lines = [...this.index].map(
      ([path, { mode, id }]) => `${mode} ${id} ${this.conflicts.get(path) ?? ''}\t${path}\0`,
    );
    this.repository.write('index', lines.join(''));
  }

  stage(path: string, entry: Entry | undefined): void {
    if (entry) this.repository.objects.keep(entry.id);
    place(this.index, path, entry);
    this.conflicts.delete(path);
  }

  get committed(): Tree {
    return this.repository.objects.files(this.repository.head);
  }

  /** The files of the index as they are on the disk. */
  get present(): Tree {
    const tree: Tree = new Map();
    for (const path of this.index.keys()) place(tree, path, this.entry(path));
    return tree;
  }

  #inode(path: string) {
    return peekInode(this.call.machine, this.#top + path, { follow: false });
  }

  entry(path: string): Entry | undefined {
    const inode = this.#inode(path);
    const { objects } = this.repository;
    if (inode?.kind === 'symlink') return { mode: LINK, id: objects.name('blob', inode.target) };
    if (inode?.kind !== 'file') return undefined;
    return {
      mode: inode.mode & 0o100 ? '100755' : '100644',
      id: objects.name('blob', load(this.call, this.#top + path) ?? ''),
    };
  }

  /** Files that the index doesn't have; null for `rules`: ignored ones too. */
  untracked(rules: readonly Rule[] | null = [], folder = ''): string[] {
    const all = rules && [...rules, ...rulesOf(load(this.call, `${this.#top}${folder}.gitignore`) ?? '', folder)];
    return listDirectory(this.call.machine, this.#top + folder).flatMap((name) => {
      const path = folder + name;
      const kind = this.#inode(path)?.kind;
      if (name === '.git' || all?.findLast(({ fits }) => fits(path, kind === 'directory'))?.ignores) return [];
      if (kind === 'directory') return this.untracked(all, `${path}/`);
      return (kind === 'file' || kind === 'symlink') && !this.index.has(path) ? [path] : [];
    });
  }

  /** From the top, of a path as it was typed. */
  inside(typed: string): string {
    const path = normalizePath(typed, this.call.cwd).replace(/\/?$/, '/');
    if (!path.startsWith(this.#top)) fatal(`${typed}: '${typed}' is outside repository at '${this.repository.top}'`);
    return path.slice(this.#top.length, -1);
  }

  /** From the current directory, of a path from the top. */
  shown(path: string): string {
    const [here, there] = [this.inside('.').split('/').filter(Boolean), path.split('/')];
    while (here.length > 0 && here[0] === there[0]) for (const parts of [here, there]) parts.shift();
    return '../'.repeat(here.length) + there.join('/') || './';
  }

  /** The paths that pathspecs mean; all where there is none. `unmatched` hears of one that means nothing. */
  select(paths: Iterable<string>, specs: readonly string[], unmatched?: (spec: string) => void): string[] {
    const all = [...new Set(paths)];
    const meant = specs.flatMap((spec) => {
      const own = this.inside(spec);
      const found = all.filter((path) => own === '' || `${path}/`.startsWith(`${own}/`) || fnmatch(own, path));
      if (found.length === 0) unmatched?.(spec);
      return found;
    });
    return (specs.length === 0 ? all : [...new Set(meant)]).sort();
  }

  /** Writes or removes a file; folders that it leaves empty go with it. */
  put(path: string, entry: Entry | undefined): void {
    const { machine, change, cwd } = this.call;
    const [full, before] = [this.#top + path, this.entry(path)];
    if (same(before, entry)) return;
    if (before) removeFile(machine, full, change);
    const content = this.repository.objects.content(entry?.id);
    if (entry?.mode === LINK) {
      makeDirectory(machine, parentPath(full), { ...change, parents: true });
      makeSymlink(machine, content, full, change);
    } else if (entry) store(this.call, full, content, entry.mode === '100755' ? 0o777 : 0o666);
    for (let at = parentPath(full); at !== cwd && listDirectory(machine, at).length === 0; at = parentPath(at))
      removeDirectory(machine, at, change);
  }

  /** Makes these paths what a tree has, on the disk and in the index. */
  take(tree: Tree, paths: readonly string[]): void {
    // What goes may be in the way of what comes.
    for (const path of paths.toSorted((a, b) => Number(tree.has(a)) - Number(tree.has(b)))) {
      this.put(path, tree.get(path));
      this.stage(path, tree.get(path));
    }
    this.save();
  }

  /** Goes over to another tree, unless that would overwrite what isn't committed. */
  moveTo(tree: Tree, by: 'checkout' | 'merge'): void {
    if (this.conflicts.size > 0) refuse('error: you need to resolve your current index first');
    const { committed, index } = this;
    const paths = changedPaths(committed, tree);
    const endangered = paths.filter(
      (path) =>
        !same(index.get(path), committed.get(path)) || !same(this.entry(path) ?? index.get(path), index.get(path)),
    );
    const changed = endangered.filter((path) => index.has(path));
    const [what, listed, advice] =
      changed.length > 0
        ? ['Your local changes to the following', changed, 'commit your changes or stash them']
        : ['The following untracked working tree', endangered, 'move or remove them'];
    if (listed.length > 0)
      refuse(
        `error: ${what} files would be overwritten by ${by}:\n\t${listed.join('\n\t')}\nPlease ${advice} before you ${by === 'merge' ? by : 'switch branches'}.\nAborting`,
      );
    this.take(tree, paths);
  }
}

/** A line of a .gitignore. */
interface Rule {
  readonly ignores: boolean;
  readonly fits: (path: string, isFolder: boolean) => boolean;
}

function rulesOf(text: string, folder: string): Rule[] {
  return (text.match(/^[^#\s].*/gm) ?? []).map((line) => {
    const [, negated, pattern = '', foldersOnly] = /^(!?)(.*?)(\/?) *$/.exec(line) ?? [];
    const parts = pattern.includes('/') ? pattern.split('/').filter(Boolean) : ['**', pattern];
    return {
      ignores: !negated,
      fits: (path, isFolder) => (isFolder || !foldersOnly) && partsFit(parts, path.slice(folder.length).split('/')),
    };
  });
}

function partsFit([part, ...rest]: readonly string[], names: readonly string[]): boolean {
  if (part === undefined || names[0] === undefined) return part === names[0];
  if (part === '**') return rest.length === 0 || names.some((_, at) => partsFit(rest, names.slice(at)));
  return fnmatch(part, names[0]) && partsFit(rest, names.slice(1));
}
