import { observerOf } from '../kernel/observer';
import { kernelLog } from '../machine/log';
import type { Machine } from '../world/machine';
import type { Content, ContentOf, Contents, Extent, Signature } from '../world/medium';
import type { BackingOf, Backings, BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { deviceNamed, devicesOn } from './devices';
import { blankFilesystem, xfsSpace } from './filesystem';
import { type Range, readMedium, shifted, within, writeMedium } from './medium';

/**
 * Why a block I/O request did not complete: an errno (EBADE is a SCSI reservation conflict), or `blocked` if it must
 * wait, e.g. for an iSCSI session to recover.
 */
export type IoFailure = 'blocked' | 'EIO' | 'EBADE' | 'EROFS' | 'EMEDIUMTYPE';
export type Access = 'read' | 'write';

/** The target of block I/O: a device on a machine. Writing requires the world and machine to be mutable drafts. */
export interface Place<Driver extends keyof Backings = keyof Backings> {
  readonly world: World;
  readonly machine: Machine;
  readonly device: BlockDevice & { readonly backing: BackingOf<Driver> };
}

/**
 * Implements I/O for one kind of block device. Most drivers forward requests to other devices, on the same machine or
 * another.
 *
 * Add one for a new kind of device. File systems then work on it unchanged, and a failure at the bottom of a stack
 * reaches the top as it would on a real machine.
 */
export interface BlockDriver<Driver extends keyof Backings> {
  /** Returns the error that a request would get now, if any. Has no side effects. */
  failure(place: Place<Driver>, access: Access): IoFailure | undefined;
  /** Returns the extents in a range, sorted by offset on this device. Called only if `failure` reports no error. */
  read(place: Place<Driver>, range: Range): readonly Extent[];
  /** Replaces the whole range with the given extents. Called only if `failure` reports no error. */
  write(place: Place<Driver>, range: Range, extents: readonly Extent[]): void;
  /** Whether the device passes a path checker although its requests fail. */
  seemsReady?(place: Place<Driver>): boolean;
  /** Called after a failed write, to log the error and react as the kernel would. */
  refused?(place: Place<Driver>, range: Range, failure: IoFailure): void;
}

export type BlockDriverTable = { readonly [Driver in keyof Backings]?: BlockDriver<Driver> };

const SECTOR = 512;

/** Looks up a device for I/O by its kernel name. Returns undefined if the device no longer exists. */
export function placeOf(world: World, machine: Machine, name: string): Place | undefined {
  const device = deviceNamed(machine, name);
  return device && { world, machine, device };
}

/** Returns the error that an I/O request would get now, if any. A removed device gives EIO. */
export function ioFailure(place: Place | undefined, access: Access): IoFailure | undefined {
  if (!place) return 'EIO';
  if (access === 'write' && place.device.readOnly) return 'EROFS';

  const failure = driverOf(place).failure(place, access);
  observerOf(place.machine)?.(`${access} device ${place.device.name}`, failure ?? 'works');
  return failure;
}

/** Whether a multipath device counts a path as failed. */
export function isPathDown(place: Place | undefined): boolean {
  return !place || (ioFailure(place, 'read') === 'EIO' && !driverOf(place).seemsReady?.(place));
}

/** Logs a program's failed read, as the block layer does. */
export function logReadError({ world, machine, device }: Place, offset: number): void {
  const sector = Math.floor(offset / SECTOR);
  const text = `I/O error, dev ${device.name}, sector ${sector} op 0x0:(READ) flags 0x800 phys_seg 1 prio class 2`;
  kernelLog(world, machine.name, text, 3);
}

/** Reads a range of a device, bypassing all caches. Returns no extents if the device is unreadable. */
export function readRange(place: Place | undefined, range: Range): readonly Extent[] {
  if (!place || ioFailure(place, 'read')) return [];
  return driverOf(place).read(place, clipped(place, range));
}

/** Overwrites a range of a device with the given extents and zeros elsewhere. Returns undefined on success. */
export function writeRange(place: Place | undefined, range: Range, extents: readonly Extent[]): IoFailure | undefined {
  if (!place) return 'EIO';
  const failure = ioFailure(place, 'write');
  const inside = clipped(place, range);
  if (!failure) driverOf(place).write(place, inside, within(extents, inside));
  else if (failure !== 'blocked') driverOf(place).refused?.(place, inside, failure);
  return failure;
}

/** Returns the structure stored at a byte offset of a device. Do not modify it; write a modified copy instead. */
export function contentAt(place: Place | undefined, offset = 0): Content | undefined {
  return readRange(place, { start: offset, end: offset + SECTOR })[0]?.content;
}

/** Returns the structure stored at a byte offset of a device, if it is of the given kind. */
export function readContent<Kind extends keyof Contents>(
  place: Place | undefined,
  kind: Kind,
  offset = 0,
): ContentOf<Kind> | undefined {
  const content = contentAt(place, offset);
  return content?.kind === kind ? (content as Content & ContentOf<Kind>) : undefined;
}

/**
 * Replaces the structure at a byte offset of a device, or wipes it if `content` is null. Data in later sectors, such as
 * old signatures, is kept.
 */
export function writeContent(place: Place | undefined, content: Content | null, offset = 0): IoFailure | undefined {
  return writeRange(place, { start: offset, end: offset + SECTOR }, content ? [{ offset, content }] : []);
}

/** Returns the signature of what a device begins with. */
export function readSignature(place: Place | undefined): Signature | undefined {
  const content = contentAt(place);
  return content && 'signature' in content ? content.signature : undefined;
}

const clipped = ({ device }: Place, { start, end }: Range): Range => ({
  start,
  end: Math.max(start, Math.min(end, device.size)),
});

function imageOf({ world, device: { backing } }: Place<'file'>): readonly Extent[] | undefined {
  if (world.deadDisks?.includes(backing.path)) return undefined;

  const holder = world.machines[backing.machine];
  return holder && readMedium(holder, backing.path);
}

const file: BlockDriver<'file'> = {
  failure: (place) => (imageOf(place) ? undefined : 'EIO'),
  read: (place, range) => within(imageOf(place) ?? [], range),
  write({ world, device: { backing } }, range, extents) {
    writeMedium(world.machines[backing.machine] as Machine, backing.path, range, extents);
  },
};

/**
 * Splits a range of a linear device into ranges on the underlying devices. Adding `shift` converts an offset to the
 * underlying device's.
 */
function* pieces({ world, machine, device }: Place<'linear'>, range: Range) {
  let begin = 0;
  for (const { device: name, start, size } of device.backing.segments) {
    const shift = start - begin;
    const piece = { start: Math.max(range.start, begin) + shift, end: Math.min(range.end, begin + size) + shift };
    if (piece.start < piece.end) yield { lower: placeOf(world, machine, name), piece, shift };
    begin += size;
  }
}

const linear: BlockDriver<'linear'> = {
  failure: ({ world, machine, device }, access) =>
    device.backing.segments.map((segment) => ioFailure(placeOf(world, machine, segment.device), access)).find(Boolean),
  read: (place, range) =>
    [...pieces(place, range)].flatMap(({ lower, piece, shift }) => shifted(readRange(lower, piece), -shift)),
  write(place, range, extents) {
    for (const { lower, piece, shift } of pieces(place, range)) writeRange(lower, piece, shifted(extents, shift));
  },
  refused(place, range, failure) {
    for (const { lower, piece } of pieces(place, range))
      if (lower && ioFailure(lower, 'write')) driverOf(lower).refused?.(lower, piece, failure);
  },
};

/**
 * The driver of the system disk, whose files are stored in the machine's own tree. It exposes only the disk's layout
 * and refuses raw writes.
 */
const system: BlockDriver<'system'> = {
  failure: ({ device }, access) => (device.type === 'rom' ? 'EIO' : access === 'write' ? 'EROFS' : undefined),
  read({ machine, device: { name, table, signature, size } }, range) {
    const parts = devicesOn(machine, name);
    const partitions = parts.flatMap(({ partition }) => partition ?? []);
    const extents: Extent[] = table ? [{ offset: 0, content: { kind: 'partitions', ...table, partitions } }] : [];
    for (const each of [{ signature, size, partition: undefined }, ...parts]) {
      if (!each.signature) continue;
      const content = blankFilesystem(
        { signature: each.signature, size: each.size, space: xfsSpace(each.size), superblock: {} },
        0,
      );
      extents.push({ offset: each.partition?.start ?? 0, content });
    }
    return within(extents, range);
  },
  write() {
    throw new Error('the system disk refuses writes before they come here');
  },
};

const drivers: BlockDriverTable = { file, linear, system };

/** Registers block drivers. The registry is not part of the world: a family of programs fills it when it is loaded. */
export function registerBlockDrivers(table: BlockDriverTable): void {
  Object.assign(drivers, table);
}

function driverOf({ device }: Place): BlockDriver<keyof Backings> {
  const driver = drivers[device.backing.driver];
  if (!driver) throw new Error(`the driver ${device.backing.driver} of ${device.name} isn't loaded`);
  return driver as BlockDriver<keyof Backings>;
}
