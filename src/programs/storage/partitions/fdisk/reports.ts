import { entryOf } from '../../../../kernel/records';
import type { Process } from '../../../../shell/process';
import { partitionName } from '../../../../storage/udev';
import { attempt } from '../../../kit/errors';
import { labels } from '../../../kit/labels';
import { formatSize, utilLinuxSize } from '../../../kit/size';
import { type Column, tableLines } from '../../../kit/table';
import { utilLinux } from '../../../kit/table-styles';
import type { RawDevice } from '../../storage-utils/raw-device';
import { spelledSize } from '../../storage-utils/util-linux';
import {
  bytesOf,
  type Entry,
  type Label,
  largest,
  lengthOf,
  SECTOR,
  type Span,
  sectorsOf,
  totalOf,
  wholeDisks,
} from '../label';
import { TYPES, typeName } from '../types';
import { freeRegions, openDisk, placeOfType, readLabel, shownId, shownType } from './editing';

const UNITS = 'Units: sectors of 1 * 512 = 512 bytes\nSector size (logical/physical): 512 bytes / 512 bytes\n';

/** Bold, or in another rendition, where a terminal shows it. */
export const marked = ({ stdout }: Process, text: string, rendition = 1): string =>
  stdout.isTerminal ? `\x1b[${rendition}m${text}\x1b[0m` : text;

export const nodeOf = ({ disk }: Label, number: number): string => partitionName(disk.path, number);
export const extent = (sectors: number): string =>
  `${spelledSize(sectors * SECTOR, 2)}, ${sectors * SECTOR} bytes, ${sectors} sectors`;
export const identity = (label: Label): string =>
  `Disklabel type: ${label.scheme}\nDisk identifier: ${shownId(label)}\n`;

export function describeDisk(disk: RawDevice, label: Label | undefined): string {
  const { drive, optimalIo = SECTOR } = disk.device;
  const title = marked(disk.process, `Disk ${disk.path}: ${extent(sectorsOf(disk))}\n`);
  const model = drive?.model ? `Disk model: ${drive.model.padEnd(16)}\n` : '';
  return `${title}${model}${UNITS}I/O size (minimum/optimal): 512 bytes / ${optimalIo} bytes\n${label ? identity(label) : ''}`;
}

const right = (heading: string): Column => ({ heading, align: 'right' });
const SPAN_COLUMNS = ['Start', 'End', 'Sectors', 'Size'].map(right);
const spanCells = (span: Span) => [
  ...[span.first, span.last, lengthOf(span)].map(String),
  formatSize(bytesOf(span), utilLinuxSize),
];

export function columnsOf({ scheme }: Label): Column[] {
  const middle = scheme === 'dos' ? [{ heading: 'Boot' }, ...SPAN_COLUMNS, right('Id')] : SPAN_COLUMNS;
  return [{ heading: 'Device' }, ...middle, { heading: 'Type' }];
}

export function cellsOf(label: Label, span: Span | Entry): string[] {
  const [node, boot, id, type] =
    'number' in span
      ? [nodeOf(label, span.number), span.bootable ? '*' : '', shownType(span), typeName(span.type)]
      : ['Free space', '', '', ''];
  return [node, ...(label.scheme === 'dos' ? [boot, ...spanCells(span), id] : spanCells(span)), type];
}

/** What a column takes at least, once one of its texts is as wide as its heading. */
const WIDTHS: Readonly<Record<string, number>> = { Device: 10, End: 5, Size: 5 };

function tableOf({ disk }: Label, columns: readonly Column[], rows: readonly string[][]): string {
  if (rows.length === 0) return '';
  const sized = columns.map((column, at) => {
    const isFilled = rows.some((row) => (row[at]?.length ?? 0) >= column.heading.length);
    return { ...column, minWidth: isFilled ? (entryOf(WIDTHS, column.heading) ?? 0) : 0 };
  });
  const [head = '', ...lines] = tableLines({ ...utilLinux, between: '\t' }, sized, rows);
  const headings = head.split('\t').map((heading) => marked(disk.process, heading));
  return `\n${[headings.join(' '), ...lines].join('\n').replaceAll('\t', ' ')}\n`;
}

export function describeEntries(label: Label | undefined): string {
  if (!label) return '';
  const isInOrder = label.entries.every(({ first }, index) => first >= (label.entries[index - 1]?.first ?? 0));
  const table = tableOf(
    label,
    columnsOf(label),
    label.entries.map((entry) => cellsOf(label, entry)),
  );
  return isInOrder ? table : `${table}\nPartition table entries are not in disk order.\n`;
}

export function describeEntry(label: Label, entry: Entry): string {
  const cells = cellsOf(label, entry);
  const facts = columnsOf(label).map(({ heading }, index): [string, string | undefined] => [
    heading,
    cells[index] || undefined,
  ]);
  if (label.scheme === 'gpt')
    facts.push(['Type-UUID', shownType(entry)], ['UUID', entry.uuid.toUpperCase()], ['Name', entry.name || undefined]);
  return labels(facts, { width: 15, align: 'right', between: ': ' });
}

export function describeFree(label: Label): string {
  const free = [...freeRegions(label), ...freeRegions(label, true)].sort((a, b) => a.first - b.first);
  const title = marked(label.disk.process, `Unpartitioned space ${label.disk.path}: ${extent(totalOf(free))}\n`);
  return `${title}${UNITS}${tableOf(label, SPAN_COLUMNS, free.map(spanCells))}`;
}

export function verify(label: Label): string {
  const beyond = label.entries.filter(({ last }) => last > label.usable.last);
  if (beyond.length > 0) return beyond.map(({ number }) => `Partition ${number} is too big for the disk.\n`).join('');
  const gaps = [...label.gaps(), ...label.gaps(true, 0)];
  if (label.scheme === 'dos') {
    const left = totalOf(gaps.filter(({ first }) => first > 1));
    return `No errors detected.\n${left > 0 ? `Remaining ${left} unallocated 512-byte sectors.\n` : ''}`;
  }
  const most = largest(gaps);
  const where =
    gaps.length === 1
      ? '1 segment'
      : `${gaps.length} segments (the largest is ${spelledSize(most ? bytesOf(most) : 0)})`;
  return `No errors detected.\nHeader version: 1.0\nUsing ${label.entries.length} out of 128 partitions.\nA total of ${totalOf(gaps)} free sectors is available in ${where}.\n`;
}

export function describeTypes(label: Label): string {
  const types = TYPES[label.scheme].filter((type) => placeOfType(label, type) !== 0);
  const lines = types.map((type) =>
    label.scheme === 'dos'
      ? `${type.id} ${type.name}\n`
      : `${String(placeOfType(label, type)).padStart(3)} ${type.name.padEnd(30)} ${type.id.toUpperCase()}\n`,
  );
  const aliases = types.map(({ id, aliases: [alias] }) =>
    alias ? `   ${alias.padEnd(14)} - ${id.toUpperCase()}\n` : '',
  );
  return `${lines.join('')}\nAliases:\n${aliases.join('')}`;
}

type Report = (disk: RawDevice, label: Label | undefined) => string;

export const describeAll: Report = (disk, label) => describeDisk(disk, label) + describeEntries(label);

/** A report on each of these disks, or on all that there are. */
export async function listDisks(
  process: Process,
  program: string,
  paths: readonly string[],
  report: Report,
  between = '\n\n',
): Promise<number> {
  let status = 0;
  let lead = '';
  for (const path of paths.length > 0 ? paths : wholeDisks(process, ['disk', 'mpath', 'lvm', 'loop'])) {
    status |= await attempt(process, async () => {
      const disk = await openDisk(process, program, path);
      await process.stdout.write(lead + report(disk, await readLabel(disk)));
      lead = between;
    });
  }
  return status;
}
