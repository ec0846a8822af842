import { exists, parentPath, peekInode, removeFile } from '../../../machine/files';
import { type Call, fatal, load, store } from './call';
import { Objects } from './objects';
import { allSettings, changeSetting } from './settings';

/** What lies in `.git`: objects, the names for them, settings. */
export class Repository {
  readonly objects: Objects;

  /** `top`: of the work tree; null for a bare repository. */
  constructor(
    readonly call: Call,
    readonly folder: string,
    readonly top: string | null,
  ) {
    this.objects = new Objects(call, `${folder}/objects`);
  }

  read(name: string): string | undefined {
    return load(this.call, `${this.folder}/${name}`)?.trimEnd();
  }

  /** Null removes it. */
  write(name: string, text: string | null): void {
    const { call, folder } = this;
    if (text !== null) store(call, `${folder}/${name}`, `${text}\n`);
    else if (this.read(name) !== undefined) removeFile(call.machine, `${folder}/${name}`, call.change);
  }

  /** Names of all files below a folder, such as `refs/heads`. */
  list(folder: string): string[] {
    const inode = peekInode(this.call.machine, `${this.folder}/${folder}`);
    return Object.entries(inode?.kind === 'directory' ? inode.entries : {})
      .flatMap(([name, { kind }]) =>
        kind === 'directory' ? this.list(`${folder}/${name}`).map((below) => `${name}/${below}`) : [name],
      )
      .sort();
  }

  setting(name: string): string | undefined {
    return new Map(allSettings(this.call, this.folder)).get(name);
  }

  set(name: string, value: string | null): void {
    changeSetting(this.call, `${this.folder}/config`, name, value);
  }

  /** Undefined while HEAD is detached. */
  get branch(): string | undefined {
    return /^ref: refs\/heads\/(.*)/.exec(this.read('HEAD') ?? '')?.[1];
  }

  /** Undefined before the first commit. */
  get head(): string | undefined {
    return this.read(this.branch ? `refs/heads/${this.branch}` : 'HEAD');
  }

  moveHead(id: string): void {
    this.write(this.branch ? `refs/heads/${this.branch}` : 'HEAD', id);
  }

  /** The remote branch that the present one follows. */
  get upstream(): { remote: string; branch: string } | undefined {
    const [remote, merge] = ['remote', 'merge'].map((key) => this.setting(`branch.${this.branch}.${key}`));
    return remote && merge ? { remote, branch: merge.replace('refs/heads/', '') } : undefined;
  }

  /** Gives what is said of it. */
  track(branch: string, remote: string, theirs = branch): string {
    this.set(`branch.${branch}.remote`, remote);
    this.set(`branch.${branch}.merge`, `refs/heads/${theirs}`);
    return `branch '${branch}' set up to track '${remote}/${theirs}'.\n`;
  }

  /** The commit that `main`, `HEAD~2`, `v1^` or the beginning of an id stands for. */
  find(revision: string): string | undefined {
    const [, name, steps = ''] = /^([^~^]+)((?:[~^]\d*)*)$/.exec(revision) ?? [];
    let id = name === undefined || name.includes('..') ? undefined : this.#named(name);
    for (const [, sign, digits] of steps.matchAll(/([~^])(\d*)/g)) {
      const count = Number(digits || 1);
      if (sign === '~') for (let step = 0; step < count && id; step++) id = this.objects.commit(id).parents[0];
      else if (id && count > 0) id = this.objects.commit(id).parents[count - 1];
    }
    return id;
  }

  #named(name: string): string | undefined {
    if (name === 'HEAD' || name === '@') return this.head;
    if (name.endsWith('_HEAD')) return this.read(name);
    const [ref] = ['tags', 'heads', 'remotes'].flatMap((kind) => this.read(`refs/${kind}/${name}`) ?? []);
    if (ref || !/^[0-9a-f]{4,40}$/.test(name)) return ref;
    const start = name.slice(0, 2);
    const fitting = this.list(`objects/${start}`).filter((rest) => (start + rest).startsWith(name));
    return fitting.length === 1 ? start + fitting[0] : undefined;
  }

  resolve(revision: string): string {
    return (
      this.find(revision) ??
      fatal(`ambiguous argument '${revision}': unknown revision or path not in the working tree.
Use '--' to separate paths from revisions, like this:
'git <command> [<revision>...] -- [<file>...]'`)
    );
  }
}

export function repositoryAt(call: Call, path: string): Repository | undefined {
  const isOne = (folder: string) => ['HEAD', 'objects'].every((name) => exists(call.machine, `${folder}/${name}`));
  if (isOne(`${path}/.git`)) return new Repository(call, `${path}/.git`, path);
  return isOne(path) ? new Repository(call, path, null) : undefined;
}

export function repositoryAround(call: Call, path = call.cwd): Repository | undefined {
  return repositoryAt(call, path) ?? (path === '/' ? undefined : repositoryAround(call, parentPath(path)));
}

export function openRepository(call: Call): Repository {
  return repositoryAround(call) ?? fatal('not a git repository (or any of the parent directories): .git');
}
