import type { Machine } from '../world/machine';
import type { Content, ContentOf, Contents, Extent, Signature } from '../world/medium';
import type { BackingOf, Backings, BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { deviceNamed, devicesOn } from './devices';
import { blankFilesystem, xfsSpace } from './filesystem';
import { type Range, readMedium, shifted, within, writeMedium } from './medium';

/** Why a request isn't done: an errno (EBADE is a reservation conflict), or `blocked`: it waits, as for a session that may come back. */
export type IoFailure = 'blocked' | 'EIO' | 'EBADE' | 'EROFS' | 'EMEDIUMTYPE';
export type Access = 'read' | 'write';

/** A device of a machine, as I/O addresses it. Writing needs drafts. */
export interface Place<Driver extends keyof Backings = keyof Backings> {
  readonly world: World;
  readonly machine: Machine;
  readonly device: BlockDevice & { readonly backing: BackingOf<Driver> };
}

/** What stands behind one kind of backing. Most pass requests on to other devices, of this machine or another one. */
export interface BlockDriver<Driver extends keyof Backings> {
  /** Why a request would fail now. Changes nothing. */
  failure(place: Place<Driver>, access: Access): IoFailure | undefined;
  /** Asked only where `failure` has nothing against it. Offsets are the device's own, in their order. */
  read(place: Place<Driver>, range: Range): readonly Extent[];
  /** Replaces all of the range. Asked only where `failure` has nothing against it. */
  write(place: Place<Driver>, range: Range, extents: readonly Extent[]): void;
  /** A write has failed: what the kernel logs, and does about it. */
  refused?(place: Place<Driver>, range: Range, failure: IoFailure): void;
}

export type BlockDriverTable = { readonly [Driver in keyof Backings]?: BlockDriver<Driver> };

const SECTOR = 512;

/** The place of a device that is known by the kernel's name; undefined: it is gone. */
export function placeOf(world: World, machine: Machine, name: string): Place | undefined {
  const device = deviceNamed(machine, name);
  return device && { world, machine, device };
}

/** Why a request would fail now. One to a device that is gone does. */
export function ioFailure(place: Place | undefined, access: Access): IoFailure | undefined {
  if (!place) return 'EIO';
  if (access === 'write' && place.device.readOnly) return 'EROFS';
  return driverOf(place).failure(place, access);
}

/** What lies in a range of a device, past all caches; nothing where it can't be read. */
export function readRange(place: Place | undefined, range: Range): readonly Extent[] {
  if (!place || ioFailure(place, 'read')) return [];
  return driverOf(place).read(place, clipped(place, range));
}

/** Writes a range of a device again: zeros, but for the extents. Undefined: it is on the disk. */
export function writeRange(place: Place | undefined, range: Range, extents: readonly Extent[]): IoFailure | undefined {
  if (!place) return 'EIO';
  const failure = ioFailure(place, 'write');
  const inside = clipped(place, range);
  if (!failure) driverOf(place).write(place, inside, within(extents, inside));
  else if (failure !== 'blocked') driverOf(place).refused?.(place, inside, failure);
  return failure;
}

/** What begins at a byte of a device. Not to be changed: write a changed copy. */
export function contentAt(place: Place | undefined, offset = 0): Content | undefined {
  return readRange(place, { start: offset, end: offset + SECTOR })[0]?.content;
}

/** As `contentAt`, if it is of this kind. */
export function readContent<Kind extends keyof Contents>(
  place: Place | undefined,
  kind: Kind,
  offset = 0,
): ContentOf<Kind> | undefined {
  const content = contentAt(place, offset);
  return content?.kind === kind ? (content as Content & ContentOf<Kind>) : undefined;
}

/** Puts a content in the place of what began at a byte; null wipes that. What lies further on stays, as old signatures do. */
export function writeContent(place: Place | undefined, content: Content | null, offset = 0): IoFailure | undefined {
  return writeRange(place, { start: offset, end: offset + SECTOR }, content ? [{ offset, content }] : []);
}

/** What blkid would find on a device now. */
export function readSignature(place: Place | undefined): Signature | undefined {
  const content = contentAt(place);
  return content && 'signature' in content ? content.signature : undefined;
}

const clipped = ({ device }: Place, { start, end }: Range): Range => ({
  start,
  end: Math.max(start, Math.min(end, device.size)),
});

function imageOf({ world, device: { backing } }: Place<'file'>): readonly Extent[] | undefined {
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

/** A range as the devices below have it. `shift` leads from the upper offsets to theirs. */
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

/** The system's files are the machine's own tree: its disk shows how it is laid out, and takes no raw writes. */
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

/** Joins a family's drivers. Code, not truth: called when the family is loaded, before a world needs it. */
export function registerBlockDrivers(table: BlockDriverTable): void {
  Object.assign(drivers, table);
}

function driverOf({ device }: Place): BlockDriver<keyof Backings> {
  const driver = drivers[device.backing.driver];
  if (!driver) throw new Error(`the driver ${device.backing.driver} of ${device.name} isn't loaded`);
  return driver as BlockDriver<keyof Backings>;
}
