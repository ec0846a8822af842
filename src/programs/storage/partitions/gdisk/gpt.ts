import { entryOf } from '../../../../kernel/records';
import { profileOf } from '../../../../machine/distribution/profile';
import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { isUuid, RawDevice } from '../../storage-utils/raw-device';
import {
  alignDown,
  alignUp,
  type Entry,
  holds,
  informKernel,
  Label,
  largest,
  lengthOf,
  SECTOR,
  type Span,
  sectorsOf,
  totalOf,
} from '../label';
import { isExtended, linuxType, TYPES, typeName, typeOf } from '../types';

export const GRAIN = 2048;
const SUCCESS = 'The operation has completed successfully.\n';
const STARS = '*'.repeat(63);

export const versionOf = (process: Process, program: string): string =>
  `GPT fdisk (${program}) version ${profileOf(process.machine).gdisk.version}\n\n`;

export function openDisk(process: Process, path: string, status: number): Promise<RawDevice> {
  const reasons: Record<string, string> = {
    ENOENT: '2.\nThe specified file does not exist!',
    EACCES: '13.\nYou must run this program as root or use sudo!',
  };
  return RawDevice.open(
    process,
    path,
    (_, code) => `Problem opening ${path} for reading! Error is ${reasons[code] ?? '5.'}`,
    status,
  );
}

const overhang = ({ entries, usable }: Label) => Math.max(0, ...entries.map(({ last }) => last - usable.last));
const overlapWarning = (label: Label) =>
  overhang(label) > 0
    ? `\nWarning! Secondary partition table overlaps the last partition by\n${overhang(label)} blocks!\nYou will need to delete this partition or resize it in another utility.\n`
    : '';

/** The disk's GPT; else a new one, with the partitions of a DOS table if there is one. */
export async function loadGpt(disk: RawDevice): Promise<Label> {
  const found = Label.read(disk);
  if (found?.scheme === 'gpt') return found;
  const label = Label.create(disk, 'gpt');
  for (const entry of found?.entries.filter((each) => !isExtended(each)) ?? []) {
    const type = readCode(typeOf(entry.type)?.code ?? '') ?? linuxType('gpt');
    label.add(entry.number, entry, type).name = nameOf(type);
  }
  await disk.process.stdout.write(
    found
      ? `\n${STARS}\nFound invalid GPT and valid MBR; converting MBR to GPT format\nin memory. \n${STARS}\n\n${overlapWarning(label)}`
      : 'Creating new GPT entries in memory.\n',
  );
  return label;
}

/** gdisk asks the kernel for all of the table or nothing. */
export async function rereadTable(disk: RawDevice): Promise<void> {
  if (disk.isImage || disk.isBusy)
    await disk.process.stdout.write(
      'Warning: The kernel is still using the old partition table.\nThe new table will be used at the next reboot or after you\nrun partprobe(8) or kpartx(8)\n',
    );
  else informKernel(disk);
}

export async function saveGpt(label: Label): Promise<void> {
  if (overhang(label) > 0) refuse(`${overlapWarning(label)}Aborting write of new partition table.`, 4);
  if (await label.write())
    refuse(
      'Warning! An error was reported when writing the partition table! This error\nMIGHT be harmless, or the disk might be damaged! Checking it is advisable.',
      4,
    );
  await rereadTable(label.disk);
  await label.disk.process.stdout.write(SUCCESS);
}

const OWN_NAMES: Readonly<Record<string, string>> = {
  EF00: 'EFI system partition',
  EF02: 'BIOS boot partition',
  8302: 'Linux /home',
  8306: 'Linux /srv',
};
export const codeOf = (type: string): string => (typeOf(type)?.code || 'ffff').toUpperCase();
export const nameOf = (type: string): string => entryOf(OWN_NAMES, codeOf(type)) ?? typeName(type);

export function readCode(text: string): string | undefined {
  const typed = text.toLowerCase().replace(/^0x/, '');
  return isUuid(typed) ? typed : TYPES.gpt.find(({ code }) => code === typed.padStart(4, '0'))?.id;
}

export const describeCodes = (): string => TYPES.gpt.map(({ id, code }) => code && `${code} ${nameOf(id)}\n`).join('');

/** `2048`, `+1G` from `from`, `-1G` from the end of `within`; nothing or 0 for the usual one. NaN where it is none. */
export function readSector(text: string, within: Span, from: number, usual: number): number {
  if (text === '' || text === '0') return usual;
  const [, sign, digits, unit] = /^([-+]?)(\d+) *(?:([kmgtp])i?b?)?$/i.exec(text) ?? [];
  const sectors = Number(digits) * (unit ? 1024 ** ('kmgtp'.indexOf(unit.toLowerCase()) + 1) / SECTOR : 1);
  return sign === '+' ? from + sectors : sign === '-' ? within.last - sectors : sectors;
}

/** The free space from a sector on, which is moved to an aligned one nearby. */
export function regionAt(label: Label, sector: number): Span | undefined {
  const gap = label.gaps().find((each) => holds(each, sector));
  return (
    gap && {
      first: [alignDown(sector, GRAIN), alignUp(sector, GRAIN)].find((each) => holds(gap, each)) ?? sector,
      last: gap.last,
    }
  );
}

export const defaultRegion = (label: Label): Span | undefined => regionAt(label, largest(label.gaps())?.first ?? 0);

export const movedNote = (from: number, to: number): string =>
  `Information: Moved requested sector from ${from} to ${to} in\norder to align on ${GRAIN}-sector boundaries.\n`;

function size(sectors: number): string {
  let value = sectors * SECTOR;
  let unit = 0;
  for (; value > 1024; unit++) value /= 1024;
  return unit === 0 ? `${value} bytes` : `${value.toFixed(1)} ${' KMGTP'[unit]}iB`;
}

export function describeGpt(label: Label): string {
  const { disk, usable } = label;
  const model = disk.device.drive?.model;
  const free = totalOf(label.gaps());
  const rows = label.entries.map((entry) => {
    const places = [entry.first, entry.last].map((sector) => String(sector).padStart(16)).join('');
    return `${String(entry.number).padStart(4)}${places}   ${size(lengthOf(entry)).padEnd(12)}${codeOf(entry.type)}  ${entry.name}\n`;
  });
  return `Disk ${disk.path}: ${sectorsOf(disk)} sectors, ${size(sectorsOf(disk))}
${model ? `Model: ${model.padEnd(16)}\n` : ''}Sector size ${disk.isImage ? '(logical): 512' : '(logical/physical): 512/512'} bytes
Disk identifier (GUID): ${label.id.toUpperCase()}
Partition table holds up to 128 entries
Main partition table begins at sector 2 and ends at sector 33
First usable sector is ${usable.first}, last usable sector is ${usable.last}
Partitions will be aligned on ${GRAIN}-sector boundaries
Total free space is ${free} sectors (${size(free)})

Number  Start (sector)    End (sector)  Size       Code  Name
${rows.join('')}`;
}

export function describeEntry(entry: Entry | undefined, number: number): string {
  if (!entry) return `Partition #${number} does not exist.\n`;
  return `Partition GUID code: ${entry.type.toUpperCase()} (${nameOf(entry.type)})
Partition unique GUID: ${entry.uuid.toUpperCase()}
First sector: ${entry.first} (at ${size(entry.first)})
Last sector: ${entry.last} (at ${size(entry.last)})
Partition size: ${lengthOf(entry)} sectors (${size(lengthOf(entry))})
Attribute flags: 000000000000000${entry.bootable ? 4 : 0}
Partition name: '${entry.name}'
`;
}

export function verify(label: Label): string {
  const gaps = label.gaps();
  const [free, most] = [totalOf(gaps), Math.max(0, ...gaps.map(lengthOf))];
  const problem =
    label.growth === 0
      ? overlapWarning(label)
      : "\nProblem: The secondary header's self-pointer indicates that it doesn't reside\nat the end of the disk.\n";
  if (problem) return `${problem}\nIdentified 1 problems!\n`;
  return `\nNo problems found. ${free} free sectors (${size(free)}) available in ${gaps.length}\nsegments, the largest of which is ${most} (${size(most)}) in size.\n`;
}
