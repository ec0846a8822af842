import type { Runtime } from '../kernel/runtime';
import { byteLength } from '../machine/bytes';
import { FileError, volumeAt } from '../machine/files';
import { reread } from '../storage/cache';
import { findDevice } from '../storage/devices';
import { type Access, ioFailure, logReadError, type Place, placeOf } from '../storage/io';
import { bytesAt, KEPT_MAX, readBytes, writeRaw } from '../storage/raw';
import { probe } from '../storage/udev';
import type { OpenPath } from '../world/unit';
import type { World } from '../world/world';
import type { BoundProcess } from './bound';
import { awaitGlocks } from './glock-wait';
import { type Caller, OpenFile, type ReadLimit, takeLength, Waiters } from './openfile';
import { awaitShare } from './sharewait';

const CHUNK = 65536;
/** Between looks at a disk that doesn't answer. */
const RETRY_MS = 500;

/** A block device that a program has opened. */
export class DeviceFile extends OpenFile {
  readonly #runtime: Runtime;
  readonly #placeIn: (world: World) => Place | undefined;
  readonly #machineName: string;
  readonly #opened: OpenPath;
  #offset = 0;
  #kept = 0;

  /** Throws FileError. */
  constructor(
    { world, machine, machineName, running }: BoundProcess,
    path: string,
    mode: { read: boolean; write: boolean },
  ) {
    super(path);
    const name = findDevice(machine, path)?.name;
    if (name === undefined) throw new FileError('ENXIO', path);
    this.#runtime = running.table.runtime;
    this.#machineName = machineName;
    this.#opened = { path: `/dev/${name}`, device: name, access: mode.write ? (mode.read ? 'u' : 'w') : 'r' };
    this.#placeIn = (now) => now.machines[machineName] && placeOf(now, now.machines[machineName], name);
    const failure = ioFailure(this.#placeIn(world), mode.write ? 'write' : 'read');
    if (failure === 'EROFS' || failure === 'EMEDIUMTYPE') throw new FileError(failure, path);
  }

  override placeOn(machineName: string): OpenPath | undefined {
    return machineName === this.#machineName ? this.#opened : undefined;
  }

  /** A request takes a moment, in which others run and Ctrl-C is heard. */
  async #answering(by: Caller, access: Access): Promise<void> {
    const wait = (ms: number) => by.wait(new Waiters(), this.#runtime.world.now + ms);
    await wait(1);
    while (ioFailure(this.#placeIn(this.#runtime.world), access) === 'blocked') {
      by.noteBlocked(RETRY_MS);
      await wait(RETRY_MS);
    }
  }

  async read(by: Caller, limit?: ReadLimit): Promise<string | null> {
    await this.#answering(by, 'read');
    const place = this.#placeIn(this.#runtime.world);
    if (place && this.#offset >= place.device.size) return null;
    if (place && ioFailure(place, 'read') === 'EIO')
      this.#runtime.transact((world) => logReadError({ ...place, world }, this.#offset));
    if (!place || ioFailure(place, 'read')) throw new FileError('EIO', this.name);
    const text = readBytes(place, { start: this.#offset, end: Math.min(place.device.size, this.#offset + CHUNK) });
    const taken = text.slice(0, takeLength(text, limit));
    this.#offset += byteLength(taken);
    return taken;
  }

  async write(by: Caller, text: string): Promise<void> {
    await this.#answering(by, 'write');
    const range = { start: this.#offset, end: this.#offset + byteLength(text) };
    const extents = bytesAt(range.start, text);
    if (extents.length > 0) this.#kept += text.length;
    this.#runtime.transact((world) => {
      const place = this.#placeIn(world);
      if (!place) throw new FileError('EIO', this.name);
      if (range.start >= place.device.size || this.#kept > KEPT_MAX) throw new FileError('ENOSPC', this.name);
      // The write is buffered: a disk that refuses it tells only the kernel's log.
      writeRaw(place, range, extents);
      if (range.start === 0) probe(world, place.machine, place.device.name);
    });
    this.#offset = range.end;
  }
}

/** Who opens a file of a cluster file system waits for its locks and its disk; of a share, for its server. */
export async function whileCutOff(caller: BoundProcess, path: string, writes: boolean): Promise<void> {
  const client = { runtime: caller.running.table.runtime, machineName: caller.machineName };
  await awaitShare(caller, client, path, 'open');
  if (caller.machine.dlm) await awaitGlocks(caller, client, path, writes ? 'write' : 'read');

  const volume = volumeAt(caller.machine, path);
  if (!volume?.coherent) return;

  const [device = ''] = Object.entries(caller.machine.volumes ?? {}).find(([, each]) => each === volume) ?? [];
  const isBlocked = ({ world, machine } = caller) =>
    !volumeAt(machine, path)?.failure && ioFailure(placeOf(world, machine, device), 'read') === 'blocked';
  while (isBlocked()) {
    caller.noteBlocked(RETRY_MS);
    await caller.sleep(RETRY_MS);
  }
  caller.transact((world, machine) => reread({ world, machine, device }));
}
