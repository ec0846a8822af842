import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { byteLength } from '../../machine/bytes';
import {
  type Actor,
  FileError,
  listDirectory,
  makeDirectory,
  parentPath,
  peekInode,
  permitted,
  readFileIfThere,
  removeDirectory,
  removeFile,
  volumeAt,
  writeFile,
} from '../../machine/files';
import { isCutOff } from '../../storage/cache';
import { fsyncBelow } from '../../storage/fsync';
import { charactersLeft, spaceLeft } from '../../storage/space';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { DiskLostError, fault, StalledError } from './errors';
import { fileOf, type Table, tableIn } from './table';

/** Files that a transaction has changed and nobody else sees yet, each with what it held before. Undefined: no file. */
export type Changes = Map<string, { readonly before: string | undefined; readonly after: string | undefined }>;

const BLOCK = 4096;

const spaceFor = (content = '') => Math.ceil(byteLength(content) / BLOCK) * BLOCK;

/** A name that can't lead out of its directory, in the way of MySQL: `my-db` is `my@002ddb`. */
export const fileName = (name: string) =>
  name.replace(/^_(?=_)|\W/g, (letter) => `@${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
const nameOf = (file: string) =>
  file.replace(/@([\da-f]{4})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));

/** A data directory as one transaction sees it, on a draft. Folders are given from there. */
export class Store {
  constructor(
    readonly world: World,
    readonly machine: Machine,
    readonly root: string,
    readonly owner: Actor,
    /** How the name of a table's file ends. */
    readonly suffix: string,
    readonly changes: Changes = new Map(),
  ) {}

  get #as() {
    return { as: this.owner, time: this.world.epoch + this.world.now, umask: 0o077 };
  }

  pathOf(folder: string, name: string): string {
    return `${this.root}/${folder}/${fileName(name)}${this.suffix}`;
  }

  entries(folder: string): string[] {
    return this.hasFolder(folder) ? listDirectory(this.machine, `${this.root}/${folder}`) : [];
  }

  hasFolder(folder: string): boolean {
    return peekInode(this.machine, `${this.root}/${folder}`)?.kind === 'directory';
  }

  folders(): string[] {
    return this.entries('.')
      .map(nameOf)
      .filter((name) => this.hasFolder(fileName(name)));
  }

  names(folder: string): string[] {
    const start = `${this.root}/${folder}/`;
    const paths = new Set([...this.entries(folder).map((name) => start + name), ...this.changes.keys()]);
    return [...paths]
      .filter((path) => path.startsWith(start) && path.endsWith(this.suffix) && this.#content(path) !== undefined)
      .map((path) => nameOf(path.slice(start.length, -this.suffix.length)))
      .sort();
  }

  #content(path: string): string | undefined {
    return this.changes.has(path) ? this.changes.get(path)?.after : readFileIfThere(this.machine, path);
  }

  table(folder: string, name: string): Table | undefined {
    const path = this.pathOf(folder, name);
    const content = this.#content(path);
    if (content === undefined) return undefined;
    const file = peekInode(this.machine, path, { as: this.owner });
    if (!this.changes.has(path) && !(file && permitted(file, this.owner, 4))) fault('unreadable', name);
    return tableIn(content, name);
  }

  /** Those with foreign keys. The others aren't opened: one damaged file doesn't stop the rest. */
  children(folder: string): Table[] {
    return this.names(folder)
      .filter((name) => this.#content(this.pathOf(folder, name))?.includes('"kind":"foreign"'))
      .flatMap((name) => this.table(folder, name) ?? []);
  }

  put(folder: string, table: Table): void {
    this.#change(this.pathOf(folder, table.name), fileOf(table));
  }

  drop(folder: string, name: string): void {
    this.#change(this.pathOf(folder, name), undefined);
  }

  #change(path: string, after: string | undefined): void {
    const { before } = this.changes.get(path) ?? { before: readFileIfThere(this.machine, path) };
    if (before === after) this.changes.delete(path);
    else this.changes.set(path, { before, after });
  }

  makeFolder(folder: string): void {
    this.#synced(() => makeDirectory(this.machine, `${this.root}/${folder}`, { ...this.#as, parents: true }));
  }

  dropFolder(folder: string): void {
    this.#synced(() => removeDirectory(this.machine, `${this.root}/${folder}`, { ...this.#as, recursive: true }));
  }

  has(name: string): boolean {
    return peekInode(this.machine, `${this.root}/${name}`) !== undefined;
  }

  read(name: string): string | undefined {
    return readFileIfThere(this.machine, `${this.root}/${name}`);
  }

  remove(name: string): void {
    if (this.has(name)) this.#synced(() => removeFile(this.machine, `${this.root}/${name}`, this.#as));
  }

  /** A file that is no table, past any transaction. */
  write(name: string, content: string): void {
    this.#synced(() => writeFile(this.machine, `${this.root}/${name}`, content, this.#as));
  }

  /** All changes or none; when it returns they are on the disk. Of two transactions on one table the first to end wins. */
  commit(): void {
    const { machine } = this;
    const changes = [...this.changes];
    this.changes.clear();
    let growth = 0;
    for (const [path, { before, after }] of changes) {
      const name = nameOf(path.slice(path.lastIndexOf('/') + 1, -this.suffix.length));
      if (readFileIfThere(machine, path) !== before) fault('conflict');
      const place = peekInode(machine, before && after ? path : parentPath(path), { as: this.owner });
      if (!place || !permitted(place, this.owner, 2)) fault('unwritable', name);

      // A row that fits into the table's last block needs no free space.
      growth += spaceFor(after) - spaceFor(before);
      if (growth > 0 && growth > this.#freeSpace()) fault(before === undefined ? 'no-space' : 'full', name);
    }
    if (changes.length === 0) return;
    this.#synced(() => {
      for (const [path, { after }] of changes)
        if (after === undefined) removeFile(machine, path, this.#as);
        else writeFile(machine, path, after, this.#as);
    });
  }

  #freeSpace(): number {
    const { machine } = this;
    return Math.min(charactersLeft(plain(machine)), spaceLeft(machine, this.root) ?? Number.POSITIVE_INFINITY);
  }

  /** The mounted volume that the directory lies on. */
  #site() {
    const { world, machine } = this;
    if (!machine.volumes) return undefined;

    for (let path = this.root; path !== '/'; path = parentPath(path)) {
      const graft = machine.mounts?.findLast(({ target }) => target === path);
      const id = volumeAt(machine, path)?.id;
      const device =
        graft?.volume ?? Object.keys(machine.volumes ?? {}).find((name) => entryOf(machine.volumes, name)?.id === id);
      if (device) return { world, machine, device };
    }
    return undefined;
  }

  /** Throws where the file system doesn't answer, or has given up. */
  check(): void {
    const site = this.#site();
    if (!site) return;
    const volume = entryOf(this.machine.volumes, site.device);
    if (volume?.failure) throw new DiskLostError();
    if (isCutOff(site) || volume?.nfs?.holds === 'lookup') throw new StalledError();
  }

  #synced(change: () => void): void {
    try {
      change();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      fault('unwritable', this.root);
    }
    const site = this.#site();
    // A volume that has given up is empty, so the directory can't be found on it.
    if (site && entryOf(this.machine.volumes, site.device)?.failure === 'EIO') throw new DiskLostError();

    const failure = fsyncBelow(this.world, this.machine, this.root);
    if (failure) throw failure === 'blocked' ? new StalledError() : new DiskLostError();
  }
}
