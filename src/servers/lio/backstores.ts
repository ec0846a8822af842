import { withoutDrafts } from '../../kernel/plain';
import { randomUuid } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import { FileError, peekInode, writeFile } from '../../machine/files';
import { deviceNamed, findDevice, isBusy } from '../../storage/devices';
import { type Access, type IoFailure, ioFailure, placeOf, readRange, writeRange } from '../../storage/io';
import { overwritten, type Range, readMedium, WHOLE, within, writeMedium } from '../../storage/medium';
import type { Backstore, Plugin } from '../../world/lio';
import type { Machine } from '../../world/machine';
import type { Extent } from '../../world/medium';
import type { World } from '../../world/world';
import { savedReservations } from './aptpl';
import { allGroups, discard, LioError, lioOf, openLio } from './state';
import { deleteLun } from './targets';

export const PLUGINS: readonly Plugin[] = ['block', 'fileio', 'pscsi', 'ramdisk'];

export interface BackstoreRequest {
  readonly plugin: Plugin;
  readonly name: string;
  readonly path?: string;
  readonly size?: number | undefined;
  readonly serial?: string | undefined;
  readonly writeBack?: boolean;
  readonly readOnly?: boolean;
  readonly nullio?: boolean;
}

/** Throws LioError where no storage object can have this name. */
export function checkName(machine: Machine, plugin: Plugin, name: string): void {
  if (/[/\s]|^\.*$/.test(name)) throw new LioError("A storage object's name cannot contain  /, newline or spaces/tabs");
  if (lioOf(machine).backstores.some(({ id }) => id === `${plugin}/${name}`))
    throw new LioError(`Storage object ${plugin}/${name} exists`);
}

/** Throws LioError. */
export function createBackstore(world: World, machine: Machine, request: BackstoreRequest): Backstore {
  const { plugin, name } = request;
  checkName(machine, plugin, name);
  const medium = plugin === 'ramdisk' ? { size: request.size ?? 0 } : claim(world, machine, request);
  const serial = request.serial ?? randomUuid(world);
  const backstore: Backstore = {
    id: `${plugin}/${name}`,
    plugin,
    name,
    ...medium,
    serial,
    ...(request.readOnly && { readOnly: true }),
    ...(request.nullio && { nullio: true }),
    attributes: request.writeBack ? { emulate_write_cache: '1' } : {},
    reservations: savedReservations(machine, serial),
  };
  openLio(machine).backstores.unshift(backstore);
  return backstore;
}

/** Opens a device for the target alone, or a file, which the kernel makes where it is missing. */
function claim(world: World, machine: Machine, { plugin, path = '', size }: BackstoreRequest) {
  const device = findDevice(machine, path);
  if (plugin === 'pscsi' && !device?.drive?.address)
    throw new LioError(`Cannot find SCSI device by path, and dev parameter not in H:C:T:L format: ${path}`);
  if (device) {
    const own = entryOf(machine.devices, device.name);
    if (!own || isBusy(machine, device))
      throw new LioError(`Cannot configure StorageObject because device ${path} is already in use`);
    own.holder = 'target';
    return { path, device: device.name, size: device.size };
  }
  if (plugin !== 'fileio') throw new LioError(`Device ${path} is not a TYPE_DISK block device`);
  if (size === undefined) throw new LioError('Path is to a file, size needed');
  try {
    if (peekInode(machine, path)?.kind !== 'file')
      writeFile(machine, path, '', { time: world.epoch + world.now, mode: 0o600 });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new LioError(error.code === 'ENOENT' ? `[Errno 2] ${error.text}` : 'Path not to a file or block device');
  }
  return { path, size };
}

/** Its LUNs go with it; its file stays. */
export function deleteBackstore(machine: Machine, { id, device }: Backstore): void {
  const lio = openLio(machine);
  for (const group of allGroups(lio))
    for (const { index } of group.luns.filter(({ backstore }) => backstore === id)) deleteLun(group, index);
  if (device) delete entryOf(machine.devices, device)?.holder;
  discard(lio.backstores, (each) => each.id === id);
}

/** A storage object of a machine, as I/O addresses it. */
export interface Store {
  readonly world: World;
  readonly machine: Machine;
  readonly backstore: Backstore;
}

/** The storage object to change; that of a `Store` is to look at. */
export function draftOf({ machine, backstore }: Store): Backstore {
  return openLio(machine).backstores.find(({ id }) => id === backstore.id) as Backstore;
}

/** Bytes. A logical volume may have grown since it was exported. */
export function capacity(machine: Machine, { device, size }: Backstore): number {
  return (device ? deviceNamed(machine, device)?.size : undefined) ?? size;
}

/** Storage objects that are being asked: one that is made of its own LUN would be asked for ever. */
const asked = new Set<string>();

export function storeFailure({ world, machine, backstore }: Store, access: Access): IoFailure | undefined {
  const { device, path, id } = backstore;
  if (!device) return path === undefined || readMedium(machine, path) ? undefined : 'EIO';
  const key = `${machine.name}/${id}`;
  if (asked.has(key)) return 'EIO';
  asked.add(key);
  try {
    const failure = ioFailure(placeOf(world, machine, device), access);
    return failure && failure !== 'blocked' ? 'EIO' : failure;
  } finally {
    asked.delete(key);
  }
}

export function readStore(
  { world, machine, backstore: { device, path, extents } }: Store,
  range: Range,
): readonly Extent[] {
  if (device) return readRange(placeOf(world, machine, device), range);
  return within((path === undefined ? extents : readMedium(machine, path)) ?? [], range);
}

/** Whether a backstore can be read, and holds nothing. */
export const isBlank = (store: Store): boolean => !storeFailure(store, 'read') && readStore(store, WHOLE).length === 0;

export function writeStore(store: Store, range: Range, written: readonly Extent[]): void {
  const { world, machine, backstore } = store;
  if (backstore.device) writeRange(placeOf(world, machine, backstore.device), range, written);
  else if (backstore.path !== undefined) writeMedium(machine, backstore.path, range, written);
  else if (!backstore.nullio)
    draftOf(store).extents = Object.freeze(overwritten(backstore.extents ?? [], range, withoutDrafts(written)));
}
