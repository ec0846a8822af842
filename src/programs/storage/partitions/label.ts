import type { Process } from '../../../shell/process';
import { blockDevices, devicePath } from '../../../storage/devices';
import { ioFailure } from '../../../storage/io';
import { rereadPartitions } from '../../../storage/udev';
import type { ContentOf, PartitionTable } from '../../../world/medium';
import { at } from '../storage-utils/access';
import { newUuid, type RawDevice } from '../storage-utils/raw-device';
import { isExtended, type Scheme } from './types';

export const SECTOR = 512;
/** Sectors at each end of a disk that a GPT keeps for itself, with the protective MBR. */
export const GPT_SECTORS = 34;
const FIRST_LOGICAL = 5;

/** Sectors, both ends included. */
export interface Span {
  first: number;
  last: number;
}

export interface Entry extends Span {
  number: number;
  type: string;
  uuid: string;
  name: string;
  bootable: boolean;
}

export const lengthOf = ({ first, last }: Span): number => last - first + 1;
export const bytesOf = (span: Span): number => lengthOf(span) * SECTOR;
export const totalOf = (spans: readonly Span[]): number => spans.reduce((sum, span) => sum + lengthOf(span), 0);
export const holds = ({ first, last }: Span, sector: number): boolean => sector >= first && sector <= last;
export const alignUp = (sector: number, grain: number): number => Math.ceil(sector / grain) * grain;
export const alignDown = (sector: number, grain: number): number => Math.floor(sector / grain) * grain;
export const sectorsOf = ({ device }: RawDevice): number => device.size / SECTOR;
export const largest = (spans: readonly Span[]): Span | undefined =>
  spans.toSorted((a, b) => lengthOf(b) - lengthOf(a))[0];

/** Partitions begin at a MiB, or at the size of request that the disk likes best. */
export const grainOf = ({ device }: RawDevice): number => Math.max(2 ** 20, device.optimalIo ?? 0) / SECTOR;

/** The paths of all disks that answer. */
export function wholeDisks(process: Process, types = ['disk', 'mpath']): string[] {
  if (process.credentials.uid !== 0) return [];
  return blockDevices(process.machine)
    .filter((device) => types.includes(device.type) && device.size > 0 && !ioFailure(at(process, device), 'read'))
    .map(devicePath);
}

/** Tells the kernel of a disk's table. Gives the numbers of the partitions that it keeps as they were, because they are in use. */
export function informKernel({ process, device }: RawDevice): number[] {
  if (device.type === 'part' || device.type === 'lvm') return [];
  return process.transact((world, machine) => rereadPartitions(world, machine, device.name));
}

/** A partition table in an editor's memory. */
export class Label {
  readonly scheme: Scheme;
  id: string;
  /** By number. */
  entries: Entry[];
  readonly usable: Span;

  private constructor(
    readonly disk: RawDevice,
    { scheme, id, partitions, usable }: PartitionTable,
  ) {
    this.scheme = scheme;
    this.id = id;
    const margin = scheme === 'gpt' ? GPT_SECTORS : 1;
    this.usable = { first: margin, last: sectorsOf(disk) - margin, ...usable };
    this.entries = partitions.map(({ number, start, size, type, uuid, name = '', bootable = false }) => ({
      number,
      first: start / SECTOR,
      last: (start + size) / SECTOR - 1,
      type,
      uuid,
      name,
      bootable,
    }));
  }

  static read(disk: RawDevice): Label | undefined {
    const content = disk.content();
    return content?.kind === 'partitions' ? new Label(disk, content) : undefined;
  }

  static create(disk: RawDevice, scheme: Scheme): Label {
    const uuid = newUuid(disk.process);
    return new Label(disk, { scheme, id: scheme === 'gpt' ? uuid : uuid.slice(0, 8), partitions: [] });
  }

  get extended(): Entry | undefined {
    return this.entries.find(isExtended);
  }

  get slots(): number {
    return this.scheme === 'gpt' ? 128 : 4;
  }

  /** Sectors by which the disk has grown since a GPT was written to its end. */
  get growth(): number {
    return this.scheme === 'gpt' ? sectorsOf(this.disk) - GPT_SECTORS - this.usable.last : 0;
  }

  entry(number: number): Entry | undefined {
    return this.entries.find((entry) => entry.number === number);
  }

  isLogical({ number }: { readonly number: number }): boolean {
    return number > this.slots;
  }

  /** Those that a primary partition can get. */
  freeNumbers(): number[] {
    return Array.from({ length: this.slots }, (_, index) => index + 1).filter((number) => !this.entry(number));
  }

  nextLogical(): number {
    return FIRST_LOGICAL + this.siblings(true).length;
  }

  /** The primary or the logical partitions, as they lie on the disk. */
  siblings(logical: boolean): Entry[] {
    return this.entries.filter((entry) => this.isLogical(entry) === logical).sort((a, b) => a.first - b.first);
  }

  /** Free space. A logical partition has its own boot record, `lead` sectors before it. */
  gaps(logical = false, lead = 1): Span[] {
    const area = logical ? this.extended : this.usable;
    if (!area) return [];
    const margin = logical ? lead : 0;
    const taken = this.siblings(logical);
    return [area.first, ...taken.map(({ last }) => last + 1)]
      .map((first, index) => ({
        first: first + margin,
        last: (taken[index]?.first ?? area.last + 1 + margin) - 1 - margin,
      }))
      .filter((gap) => lengthOf(gap) > 0);
  }

  /** Where a partition's last sector may lie. */
  ends(entry: Entry): Span {
    const logical = this.isLogical(entry);
    const next = this.siblings(logical).find(({ first }) => first > entry.first);
    const inner = isExtended(entry) ? this.siblings(true).at(-1) : undefined;
    const area = (logical && this.extended) || this.usable;
    return { first: inner?.last ?? entry.first, last: next ? next.first - (logical ? 2 : 1) : area.last };
  }

  add(number: number, { first, last }: Span, type: string): Entry {
    const entry = { number, first, last, type, uuid: newUuid(this.disk.process), name: '', bootable: false };
    this.entries = [...this.entries, entry].sort((a, b) => a.number - b.number);
    return entry;
  }

  /** Logical partitions are a chain: they go with their container, and those behind one move up. */
  remove(gone: Entry): void {
    this.entries = this.entries.filter((entry) => entry !== gone && !(isExtended(gone) && this.isLogical(entry)));
    if (this.isLogical(gone)) for (const entry of this.entries) if (entry.number > gone.number) entry.number--;
  }

  /** Gives what `strerror` says where it fails. The kernel isn't told. */
  write(): Promise<string | undefined> {
    const { scheme, id } = this;
    const partitions = this.entries.map((entry) => ({
      number: entry.number,
      start: entry.first * SECTOR,
      size: bytesOf(entry),
      type: entry.type,
      uuid: scheme === 'gpt' ? entry.uuid : `${id}-${entry.number.toString(16).padStart(2, '0')}`,
      ...(scheme === 'gpt' && entry.name !== '' && { name: entry.name.slice(0, 36) }),
      ...(entry.bootable && { bootable: true as const }),
    }));
    const table: ContentOf<'partitions'> = { kind: 'partitions', scheme, id, partitions };
    return this.disk.write(scheme === 'gpt' ? { ...table, usable: { ...this.usable } } : table);
  }
}
