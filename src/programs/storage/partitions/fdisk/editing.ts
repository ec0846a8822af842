import { profileOf } from '../../../../machine/distribution/profile';
import { DECIMAL, readQuantity } from '../../../../machine/quantity';
import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { truncateSize } from '../../../kit/size';
import { isUuid, RawDevice } from '../../storage-utils/raw-device';
import { spelledSize } from '../../storage-utils/util-linux';
import {
  alignDown,
  alignUp,
  bytesOf,
  type Entry,
  GPT_SECTORS,
  grainOf,
  informKernel,
  Label,
  SECTOR,
  type Span,
  sectorsOf,
} from '../label';
import { isExtended, type PartitionType, type Scheme, TYPES, typeName } from '../types';

export async function openDisk(process: Process, program: string, path: string): Promise<RawDevice> {
  const complaint = (reason: string) => `${program}: cannot open ${path}: ${reason}`;
  const disk = await RawDevice.open(process, path, complaint);
  return sectorsOf(disk) < 2 * GPT_SECTORS ? refuse(complaint('Invalid argument')) : disk;
}

/** Nothing is aligned on a disk that is too small for it. */
export const alignmentOf = (disk: RawDevice): number => (sectorsOf(disk) <= 4 * grainOf(disk) ? 1 : grainOf(disk));

/** The table on a disk. A GPT is fitted to a disk whose size has changed. */
export async function readLabel(disk: RawDevice, writes = false): Promise<Label | undefined> {
  const label = Label.read(disk);
  if (!label?.growth) return label;
  const end = sectorsOf(disk) - 1;
  await disk.process.stderr.write(
    `GPT PMBR size mismatch (${end - label.growth} != ${end}) will be corrected by write.\nThe backup GPT table is not on the end of the device.${writes ? ' This problem will be corrected by write.' : ''}\n`,
  );
  label.usable.last += label.growth;
  return label;
}

export function createLabel(disk: RawDevice, scheme: Scheme): Label {
  const label = Label.create(disk, scheme);
  label.usable.first = Math.max(label.usable.first, alignmentOf(disk));
  return label;
}

export const shownId = ({ scheme, id }: Label): string => (scheme === 'gpt' ? id.toUpperCase() : `0x${id}`);
export const shownType = ({ type }: Entry): string => (isUuid(type) ? type.toUpperCase() : type.replace(/^0/, ''));

export function createdLabel(label: Label): string {
  if (label.scheme === 'gpt') return `Created a new GPT disklabel (GUID: ${shownId(label)}).`;
  return `Created a new ${profileOf(label.disk.process.machine).utilLinux.dosLabelName} disklabel with disk identifier ${shownId(label)}.`;
}

export const createdEntry = (entry: Entry): string =>
  `Created a new partition ${entry.number} of type '${typeName(entry.type)}' and of size ${spelledSize(bytesOf(entry))}.`;

/** The free spaces that an aligned partition fits in. */
export function freeRegions(label: Label, logical = false): Span[] {
  const grain = alignmentOf(label.disk);
  return label
    .gaps(logical, grain)
    .map(({ first, last }) => ({ first: alignUp(first, grain), last }))
    .filter(({ first, last }) => first + grain - 1 <= last);
}

/** Where a partition ends that takes all of a free space. */
export function usualEnd({ scheme, disk }: Label, { first, last }: Span): number {
  const aligned = alignDown(last + 1, alignmentOf(disk)) - 1;
  return scheme === 'gpt' && profileOf(disk.process.machine).utilLinux.alignsPartitionEnd && aligned > first
    ? aligned
    : last;
}

/** `500M`, or a number of sectors. */
export function readSectors(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text);
  const bytes = readQuantity(text, { ...truncateSize, number: DECIMAL });
  return bytes === undefined ? undefined : Math.round(bytes / SECTOR);
}

/** An end that follows from a size in bytes is moved so that the next partition is aligned. */
export function alignedEnd({ disk }: Label, region: Span, last: number): number {
  const grain = alignmentOf(disk);
  if (last - region.first < grain) return last;
  return Math.min(Math.round(last / grain) * grain, alignDown(region.last + 1, grain)) - 1;
}

export const placeOfType = ({ disk }: Label, { places }: PartitionType): number | undefined =>
  places[profileOf(disk.process.machine).utilLinux.version.startsWith('2.37.') ? 0 : 1];

/** A type by its code, its place in the list, its name or an alias. */
export function readType(label: Label, text: string): string | undefined {
  const typed = text.toLowerCase();
  const known = TYPES[label.scheme].find(
    (type) =>
      type.aliases.includes(text) ||
      type.name.toLowerCase() === typed ||
      (Number(text) > 0 && placeOfType(label, type) === Number(text)),
  );
  if (known) return known.id;
  if (label.scheme === 'gpt') return isUuid(text) ? typed : undefined;
  return /^(?:0x)?([\da-f]{1,2})$/.exec(typed)?.[1]?.padStart(2, '0');
}

/** False: logical partitions would lose their container, or get a second one. */
export function changeType(label: Label, entry: Entry, type: string | undefined): boolean {
  if (type === undefined) return false;
  if (
    isExtended({ type })
      ? label.extended && label.extended !== entry
      : isExtended(entry) && label.siblings(true).length > 0
  )
    return false;
  entry.type = type;
  return true;
}

/** Writes the table and tells the kernel. */
export async function save(
  label: Label,
  program: string,
  say: (text: string) => Promise<void>,
  tellsKernel = true,
): Promise<void> {
  const { disk } = label;
  const failure = await label.write();
  if (failure) refuse(`${program}: failed to write disklabel: ${failure}`);
  await say('The partition table has been altered.');
  if (!tellsKernel) return;
  if (!disk.isImage && !disk.isBusy) await say('Calling ioctl() to re-read partition table.');
  const kept = informKernel(disk).map(
    (number) => `Failed to remove partition ${number} from system: Device or resource busy\n`,
  );
  if (kept.length > 0)
    await disk.process.stderr.write(
      `${kept.join('')}\nThe kernel still uses the old partitions. The new table will be used at the next reboot. \n`,
    );
  await say('Syncing disks.');
}
