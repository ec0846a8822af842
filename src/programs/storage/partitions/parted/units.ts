// Units and locations, from the section "unit" of parted's manual and from units.recorded.json.
import type { RawDevice } from '../../storage-utils/raw-device';
import { SECTOR, type Span, sectorsOf } from '../label';

const SIZES = {
  s: SECTOR,
  B: 1,
  kB: 1e3,
  MB: 1e6,
  GB: 1e9,
  TB: 1e12,
  kiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  TiB: 2 ** 40,
};
export type Unit = keyof typeof SIZES | '%' | 'compact';
export const UNITS = [...Object.keys(SIZES), '%', 'compact'] as readonly Unit[];

const sizeOf = (disk: RawDevice, unit: Exclude<Unit, 'compact'>) =>
  unit === '%' ? Math.floor(disk.device.size / 100) : SIZES[unit];

/** `compact` prints up to four digits before it changes to the next of these. */
const COMPACT = ['B', 'kB', 'MB', 'GB'] as const;

/** Prints a position or a size. Bytes and sectors are whole; other units get three digits, or more before the point. */
export function showByte(disk: RawDevice, byte: number, wanted: Unit): string {
  const unit = wanted === 'compact' ? (COMPACT.find((each) => byte / SIZES[each] < 10_000) ?? 'TB') : wanted;
  const amount = byte / sizeOf(disk, unit);
  if (wanted === 's' || wanted === 'B') return `${Math.floor(amount)}${unit}`;
  const short = [amount.toFixed(2), amount.toFixed(1)].find((text) => text.length === 4);
  return `${short ?? Math.round(amount)}${unit}`;
}

/** Finds the unit that a suffix abbreviates. An unknown suffix counts as none. */
function unitOf(suffix: string, current: Unit): Exclude<Unit, 'compact'> {
  const stem = /^([kmgt]i?|[sb%])/.exec(suffix.toLowerCase())?.[0];
  const unit = UNITS.find((each) => stem && each.toLowerCase().startsWith(stem)) ?? current;
  return unit === 'compact' ? 'MB' : unit;
}

/** A place as it was asked for: `500MB` means anything within half a MB of it, `500MiB` just that. */
export interface Location extends Span {
  readonly sector: number;
}

/** A text is parted's complaint. An end in binary units is the sector before, so that the next partition can begin there. */
export function readLocation(
  disk: RawDevice,
  path: string,
  text: string,
  current: Unit,
  isEnd: boolean,
): Location | string {
  const [, minus, digits, suffix = ''] = /^(-?)(\d+\.?\d*|\.\d+)(.*)$/.exec(text) ?? [];
  if (digits === undefined) return 'Invalid number.';
  if (/^0*\.0*[1-9]/.test(text)) return 'Use a smaller unit instead of a value < 1';

  const unit = unitOf(suffix, current);
  const sectorsIn = (amount: number) => Math.floor((amount * sizeOf(disk, unit)) / SECTOR);
  const total = sectorsOf(disk);
  const asked = minus ? total - sectorsIn(Number(digits)) : sectorsIn(Number(digits));
  const tolerance = unit.endsWith('iB') ? 0 : sectorsIn(0.5);
  const first = Math.max(0, asked - tolerance);
  const last = Math.min(total - 1, asked + tolerance);
  if (first > last) return `The location ${text} is outside of the device ${path}.`;

  const back = isEnd && /^[kMGT]iB$/.test(suffix || unit) ? 1 : 0;
  return { first: first - back, last: last - back, sector: Math.max(first, Math.min(last, asked)) - back };
}
