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

export function showByte(disk: RawDevice, byte: number, asked: Unit): string {
  if (asked === 's' || asked === 'B') return `${Math.floor(byte / SIZES[asked])}${asked}`;
  const unit =
    asked === 'compact' ? ((['TB', 'GB', 'MB', 'kB'] as const).find((each) => byte >= 10 * SIZES[each]) ?? 'B') : asked;
  const value = (byte / sizeOf(disk, unit)) * (1 + Number.EPSILON);
  return `${value.toFixed(value < 9.995 ? 2 : value < 99.95 ? 1 : 0)}${unit}`;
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
  usual: Unit,
  isEnd: boolean,
): Location | string {
  const [, digits, suffix = ''] = /^([-+]?(?:\d+\.?\d*|\.\d+))(.*)/.exec(text) ?? [];
  if (digits === undefined) return 'Invalid number.';
  const number = Number(digits);
  if (number > 0 && number < 1) return 'Use a smaller unit instead of a value < 1';
  const lead = /^([kmgt]i|[sbkmgt%])/.exec(suffix.toLowerCase())?.[0];
  const named = UNITS.find((each) => lead && each.toLowerCase().startsWith(lead)) ?? usual;
  const unit = named === 'compact' ? 'MB' : named;
  const size = sizeOf(disk, unit);
  const radius = Number.isInteger(Math.log2(size)) ? 0 : Math.max(0, Math.floor(Math.ceil(size / SECTOR) / 2) - 1);
  const end = sectorsOf(disk) - 1;
  const exact = Math.trunc((number * size) / SECTOR) + (digits.startsWith('-') ? end + 1 : 0);
  if (exact - radius > end || exact + radius < 0) return `The location ${text} is outside of the device ${path}.`;
  const near = (by: number) => Math.max(0, Math.min(end, exact + by - (isEnd && unit.endsWith('iB') ? 1 : 0)));
  return { sector: near(0), first: near(-radius), last: near(radius) };
}
