import { schedule } from '../kernel/events';
import { recover } from '../kernel/expected-errors';
import type { Runtime } from '../kernel/runtime';
import { byteLength, join, wholeCharacters } from '../machine/bytes';
import { type Actor, FileError, inodeToChange, lookup, OPENER, readFile, volumeAt, writeFile } from '../machine/files';
import { settleProgram } from '../machine/program-files';
import { charactersLeft, keepWithinDisk } from '../storage/space';
import type { OpenPath } from '../world/unit';
import type { World } from '../world/world';
import { type Caller, OpenFile, type ReadLimit, takeLength, Waiters } from './openfile';
import { COST } from './work-budget';

/** Characters that a file of a simulated machine may hold. */
const FILE_LENGTH_MAX = 32 * 1024 * 1024;
/** Files up to this length can still be written when big ones have taken all that a machine may hold. */
const SMALL = 65536;

/**
 * A regular file of a machine, opened by path. The tree has no inode numbers, so the path stands for the file: when it
 * is unlinked while open, what is written goes nowhere, as it would go to an unlinked inode.
 */
export class TreeFile extends OpenFile {
  #offset = 0;
  /**
   * Where the end was when reading began: a filter that writes behind what it reads would go on until the disk is full, which takes a
   * real machine hours. Who asks again behind the end sees what has come.
   */
  #end: number | null = null;

  constructor(
    readonly runtime: Runtime,
    readonly machineName: string,
    readonly path: string,
    readonly access: { readonly read: boolean; readonly write: boolean; readonly append: boolean },
  ) {
    super(path);
  }

  override placeOn(machineName: string): OpenPath | undefined {
    const { read, write } = this.access;
    return machineName === this.machineName ? { path: this.path, access: write ? (read ? 'u' : 'w') : 'r' } : undefined;
  }

  #content(): string | undefined {
    const machine = this.runtime.world.machines[this.machineName];
    if (!machine) return undefined;
    return recover(FileError, undefined, () => readFile(machine, this.path));
  }

  get #isOnClusterFilesystem(): boolean {
    const machine = this.runtime.world.machines[this.machineName];
    return !!machine?.dlm && !!volumeAt(machine, this.path)?.coherent;
  }

  /** Another node may have taken the file's lock since it was opened. */
  async #awaitLock(by: Caller, use: 'read' | 'change'): Promise<void> {
    await (await import('./glock-wait')).awaitGlocks(by, this, this.path, use, true);
  }

  async read(by: Caller, limit?: ReadLimit): Promise<string | null> {
    if (this.#isOnClusterFilesystem) await this.#awaitLock(by, 'read');
    const content = this.access.read ? this.#content() : undefined;
    if (content === undefined) return null;
    this.#end ??= content.length;
    if (this.#offset >= Math.min(content.length, this.#end)) {
      const hole = this.#offset >= content.length ? this.#hole(content, limit) : null;
      if (hole === null) this.#end = null;
      // Gigabytes of them take their time, in which Ctrl-C is heard.
      else if (hole.length > 1) await by.wait(new Waiters(), this.runtime.world.now + 1);
      return hole;
    }
    const rest = content.slice(this.#offset, this.#offset + (limit ? content.length : 65536));
    const taken = rest.slice(0, wholeCharacters(rest, takeLength(rest, limit)));
    this.#offset += taken.length;
    return taken;
  }

  /** Zeros of a file that is longer than what was written to it. */
  #hole(content: string, limit?: ReadLimit): string | null {
    const machine = this.runtime.world.machines[this.machineName];
    const inode = machine && lookup(machine, this.path);
    if (inode?.kind !== 'file' || inode.size === undefined || inode.program !== undefined) return null;
    const left = inode.size - byteLength(content) - (this.#offset - content.length);
    if (left <= 0) return null;
    const zeros = '\0'.repeat(Math.min(left, limit?.max ?? 65536, 65536));
    this.#offset += zeros.length;
    return zeros;
  }

  async write(by: Caller, text: string): Promise<void> {
    if (!this.access.write) return;
    const own = this.runtime.world.machines[this.machineName];
    if (own && volumeAt(own, this.path)?.nfs)
      await (await import('./sharewait')).awaitShare(by, this, this.path, 'open');
    if (this.#isOnClusterFilesystem) await this.#awaitLock(by, 'change');
    // The simulation keeps every character: a disk is full before the memory is.
    const length = (this.#content()?.length ?? 0) + text.length;
    const present = this.runtime.world.machines[this.machineName];
    if (length > FILE_LENGTH_MAX || (length > SMALL && present && text.length > charactersLeft(present)))
      throw new FileError('ENOSPC', this.path);
    by.spend?.(COST.fileWrite);
    this.runtime.transact((world) => by.writing(world, () => this.#store(world, text)));
  }

  #store(world: World, text: string): void {
    const machine = world.machines[this.machineName];
    const inode = machine && lookup(machine, this.path);
    const failure = machine && volumeAt(machine, this.path)?.failure;
    if (failure) throw new FileError(failure, this.path);
    if (!machine || inode?.kind !== 'file') return;
    if (inode.control) {
      schedule(world, 0, 'kernel.told', { machine: machine.name, path: this.path, text }, { machine: machine.name });
      return;
    }
    if (machine.mounts) inodeToChange(machine, this.path, { as: OPENER });
    const time = world.epoch + world.now;
    if (inode.program !== undefined) inode.content = readFile(machine, this.path);
    const at = this.access.append ? inode.content.length : this.#offset;
    this.#offset = at + text.length;
    if (at === inode.content.length) {
      inode.content = join(inode.content, text);
      this.#offset = inode.content.length;
    } else {
      const padded = inode.content.padEnd(at, '\0');
      inode.content = padded.slice(0, at) + text + padded.slice(at + text.length);
    }
    delete inode.size;
    settleProgram(inode, this.path, text);
    inode.mtime = time;
    keepWithinDisk(this.runtime.world.machines[this.machineName], machine);
  }

  /** Size in bytes as it is now. */
  get size(): number {
    return byteLength(this.#content() ?? '');
  }
}

/** Creates or truncates the file that a redirection names, through the cache of the process `by`. Throws FileError. */
export function createForWriting(
  runtime: Runtime,
  machineName: string,
  path: string,
  options: { as: Actor; mode: number; truncate: boolean; by?: Caller },
): void {
  runtime.transact((world) => {
    const machine = world.machines[machineName];
    if (!machine) return;
    const time = world.epoch + world.now;
    const write = () =>
      writeFile(machine, path, '', { as: options.as, time, mode: options.mode, append: !options.truncate });
    if (options.by) options.by.writing(world, write);
    else write();
  });
}
