import { refuse } from '../../../kit/errors';
import { isUuid } from '../../storage-utils/raw-device';
import { showJson } from '../json';
import { type Entry, holds, type Label, largest, lengthOf, SECTOR, type Span } from '../label';
import { isExtended, linuxType } from '../types';
import {
  alignedEnd,
  alignmentOf,
  changeType,
  freeRegions,
  readSectors,
  readType,
  shownId,
  shownType,
  usualEnd,
} from './editing';
import { nodeOf } from './reports';

const BOOT_ATTRIBUTE = 'LegacyBIOSBootable';

function headersOf(label: Label) {
  const grain = alignmentOf(label.disk) * SECTOR;
  return {
    label: label.scheme,
    'label-id': shownId(label),
    device: label.disk.path,
    unit: 'sectors',
    ...(label.scheme === 'gpt' && { 'first-lba': label.usable.first, 'last-lba': label.usable.last }),
    ...(grain !== 2 ** 20 && { grain: String(grain) }),
    'sector-size': SECTOR,
  };
}

function fieldsOf({ scheme }: Label, entry: Entry) {
  const { first, uuid, name, bootable } = entry;
  const own =
    scheme === 'gpt'
      ? { uuid: uuid.toUpperCase(), ...(name && { name }), ...(bootable && { attrs: BOOT_ATTRIBUTE }) }
      : bootable && { bootable };
  return { start: first, size: lengthOf(entry), type: shownType(entry), ...own };
}

/** A table as the script that makes it. */
export function dump(label: Label): string {
  const field = ([key, value]: [string, unknown]) => {
    if (typeof value === 'number') return `${key}=${String(value).padStart(12)}`;
    return value === true ? key : key === 'name' || key === 'attrs' ? `${key}="${value}"` : `${key}=${value}`;
  };
  const headers = Object.entries(headersOf(label)).map(([key, value]) => `${key}: ${value}\n`);
  const lines = label.entries.map(
    (entry) => `${nodeOf(label, entry.number)} : ${Object.entries(fieldsOf(label, entry)).map(field).join(', ')}\n`,
  );
  return `${headers.join('')}${lines.length > 0 ? '\n' : ''}${lines.join('')}`;
}

export function dumpJson(label: Label): string {
  const headers = Object.entries(headersOf(label)).map(([key, value]) => [key.replace(/label-|-/, ''), value]);
  const partitions = label.entries.map((entry) => ({ node: nodeOf(label, entry.number), ...fieldsOf(label, entry) }));
  return showJson({ partitiontable: { ...Object.fromEntries(headers), ...(partitions.length > 0 && { partitions }) } });
}

const HEADER =
  /^(label: *(gpt|dos)|label-id: *(0x[\da-f]{1,8}|[-\da-f]{36})|device:.*|unit: *sectors|(first-lba|last-lba|grain): *\d+|sector-size: *512|table-length: *128)$/i;

export function readHeader(line: string): [name: string, value: string] | undefined {
  const [name = '', value = ''] = line.toLowerCase().split(/: */);
  return HEADER.test(line) ? [name, value] : undefined;
}

export function applyHeaders(label: Label, headers: ReadonlyMap<string, string>, whole: Span): void {
  const id = headers.get('label-id') ?? '';
  if (label.scheme === 'dos') {
    if (id.startsWith('0x')) label.id = id.slice(2).padStart(8, '0');
    return;
  }
  if (isUuid(id)) label.id = id;
  for (const [end, name] of [
    ['first', 'First'],
    ['last', 'Last'],
  ] as const) {
    const sector = Number(headers.get(`${end}-lba`) ?? label.usable[end]);
    if (!holds(whole, sector))
      refuse(
        `${`${name} LBA specified by script is out of range.\n`.repeat(2)}Failed to apply script headers, disk label not created: ${OUT_OF_RANGE}`,
      );
    label.usable[end] = sector;
  }
}

const FIELDS = ['start', 'size', 'type', 'bootable', 'uuid', 'name', 'attrs'] as const;
/** What a line of a script says of a partition. */
export type Wish = Partial<Record<(typeof FIELDS)[number] | 'number', string>>;

/** `start=2048, size=1G, type=8e` or `2048,1G,8e,*`; undefined where it is neither. */
export function readWish(line: string): Wish | undefined {
  const [, number, rest = ''] = /^(?:[^\s=]*?(\d+) *:)?(.*)$/.exec(line) ?? [];
  const pairs = line.includes('=')
    ? [...rest.matchAll(/([^\s,;=]+)(?:= *(?:"([^"]*)"|([^\s,;]*)))?/g)].map(([, key = '', quoted, bare]) => [
        key.toLowerCase().replace(/^id$/, 'type'),
        quoted ?? bare ?? '*',
      ])
    : line.split(/\s*[,;]\s*|\s+/).map((value, index) => [index < 4 ? FIELDS[index] : undefined, value]);
  const given = pairs.filter(([key, value]) => value !== '' && (value !== '-' || key === 'bootable'));
  if (given.some(([key]) => !FIELDS.some((field) => field === key))) return undefined;
  const wish: Wish = { ...Object.fromEntries(given), ...(number && { number }) };
  const isPlace = (text = '+') => text === '+' || readSectors(text.replace(/^\+/, '')) !== undefined;
  return isPlace(wish.start) &&
    isPlace(wish.size) &&
    /^[-*+]?$/.test(wish.bootable ?? '') &&
    (!wish.uuid || isUuid(wish.uuid))
    ? wish
    : undefined;
}

function endFor(label: Label, region: Span, size = '+'): number {
  const sectors = readSectors(size.replace(/^\+/, ''));
  if (!sectors) return usualEnd(label, region);
  const last = region.first + sectors - 1;
  return /\D$/.test(size) ? alignedEnd(label, region, last) : last;
}

/** False: it can't have the type. */
function describe(label: Label, entry: Entry, { type, name, uuid, bootable, attrs }: Wish): boolean {
  entry.name = name ?? entry.name;
  entry.uuid = uuid?.toLowerCase() ?? entry.uuid;
  if (label.scheme === 'dos' ? bootable : attrs) entry.bootable = attrs?.includes(BOOT_ATTRIBUTE) ?? bootable !== '-';
  return type === undefined || changeType(label, entry, readType(label, type));
}

const OUT_OF_RANGE = 'Numerical result out of range';

/** Adds the partition of a line, the `ordinal`th; or changes the one that has its number, where `changes` says so. */
export function applyWish(label: Label, wish: Wish, ordinal: number, changes: boolean): Entry {
  function fail(errno: string, why?: string): never {
    refuse(`${why ? `${why}\n` : ''}Failed to add #${ordinal} partition: ${errno}`);
  }
  const isGpt = label.scheme === 'gpt';
  const start = readSectors(wish.start ?? '');
  const old = label.entry(Number(wish.number));
  if (old) {
    if (!changes) fail(OUT_OF_RANGE, `Partition ${old.number} is already defined.  Delete it before re-adding it.`);
    const ends = label.ends(old);
    if (wish.size) old.last = endFor(label, { first: old.first, last: ends.last }, wish.size);
    if ((start ?? old.first) !== old.first || !holds(ends, old.last) || !describe(label, old, wish))
      refuse(`Failed to resize partition #${old.number}.`);
    return old;
  }
  const { extended } = label;
  const [free] = label.freeNumbers();
  const logical =
    !!extended &&
    (start !== undefined
      ? holds(extended, start)
      : free === undefined || freeRegions(label).length === 0 || label.isLogical({ number: Number(wish.number) }));
  const number = logical ? label.nextLogical() : Number(wish.number ?? free);
  if (!logical && !label.freeNumbers().includes(number)) fail('Invalid argument');
  const aligned = freeRegions(label, logical);
  const first = start ?? (isGpt ? largest(aligned) : aligned[0])?.first;
  if (first === undefined)
    return isGpt ? fail('No space left on device', 'No enough free sectors available.') : fail('Invalid argument');
  const gap =
    label.gaps(logical).find((each) => holds(each, first)) ??
    fail(OUT_OF_RANGE, isGpt ? `Sector ${first} already used.` : `Start sector ${first} out of range.`);
  const last = endFor(label, { first, last: gap.last }, wish.size);
  if (isGpt && last > label.usable.last)
    fail('Invalid argument', `The last usable GPT sector is ${label.usable.last}, but ${last} is requested.`);
  if (last > gap.last || last < first) fail(OUT_OF_RANGE);
  if (extended && isExtended({ type: readType(label, wish.type ?? '') ?? '' }))
    fail('Invalid argument', 'Extended partition already exists.');
  const entry = label.add(number, { first, last }, linuxType(label.scheme));
  return describe(label, entry, wish) ? entry : fail('Invalid argument');
}
