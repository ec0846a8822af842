import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import { DAY, MINUTE } from './duration';
import { peekInode } from './files';

/** The calendar fields of a time in some time zone. Months count from 0 and weekdays from Sunday. */
export interface LocalTime {
  year: number;
  month: number;
  day: number;
  hour: number;
  minute: number;
  second: number;
  weekday: number;
  offsetMinutes: number;
  zone: string;
}

/** A machine's time zone: that of /etc/localtime's link, else UTC. */
export function machineZone(machine: Machine): string {
  const link = peekInode(machine, '/etc/localtime', { follow: false });
  return link?.kind === 'symlink' ? link.target.replace(/^.*zoneinfo\//, '') : 'UTC';
}

/** Calendar fields of a Unix time (ms) in a time zone; an unknown zone is UTC, as in glibc. */
export function localTime(time: number, zone: string): LocalTime {
  let shown = new Date(Math.floor(time / 1000) * 1000);
  let offsetMinutes = 0;
  let abbreviation = 'UTC';
  if (zone !== 'UTC' && zone !== '' && zone !== 'Etc/UTC') {
    const format = zoneFormat(zone);
    if (format) {
      const parts = format.formatToParts(shown);
      const number = (type: string) => Number(parts.find((part) => part.type === type)?.value);
      const local = Date.UTC(
        number('year'),
        number('month') - 1,
        number('day'),
        number('hour'),
        number('minute'),
        number('second'),
      );
      offsetMinutes = Math.round((local - shown.getTime()) / MINUTE);
      const name = parts.find((part) => part.type === 'timeZoneName')?.value ?? zone;
      abbreviation = shortName(zone, name, shown);
      shown = new Date(local);
    } else abbreviation = zone;
  }
  return {
    year: shown.getUTCFullYear(),
    month: shown.getUTCMonth(),
    day: shown.getUTCDate(),
    hour: shown.getUTCHours(),
    minute: shown.getUTCMinutes(),
    second: shown.getUTCSeconds(),
    weekday: shown.getUTCDay(),
    offsetMinutes,
    zone: abbreviation,
  };
}

/** Abbreviations from the tz database for time zones that English locales show only as a GMT offset. */
const ASIAN: Readonly<Record<string, string>> = {
  'Asia/Seoul': 'KST',
  'Asia/Pyongyang': 'KST',
  'Asia/Tokyo': 'JST',
  'Asia/Shanghai': 'CST',
  'Asia/Taipei': 'CST',
  'Asia/Hong_Kong': 'HKT',
  'Asia/Manila': 'PST',
  'Asia/Jakarta': 'WIB',
  'Asia/Karachi': 'PKT',
  'Europe/Moscow': 'MSK',
};

/**
 * Returns a time zone's abbreviation. Browsers provide one only in the locales that use it, so several locales are
 * tried.
 */
function shortName(zone: string, name: string, time: Date): string {
  const offset = /^GMT([+-])(\d+)(?::(\d+))?$/.exec(name);
  if (!offset) return name;
  const asian = entryOf(ASIAN, zone);
  if (asian !== undefined) return asian;
  for (const locale of ['en-GB', 'en-AU', 'en-IN', 'en-NZ', 'en-ZA']) {
    const parts = new Intl.DateTimeFormat(locale, { timeZone: zone, timeZoneName: 'short' }).formatToParts(time);
    const found = parts.find((part) => part.type === 'timeZoneName')?.value ?? '';
    if (/^[A-Z]{3,5}$/.test(found)) return found;
  }
  return `${offset[1]}${(offset[2] ?? '').padStart(2, '0')}${offset[3] ?? ''}`;
}

const formats = new Map<string, Intl.DateTimeFormat | null>();

/** Returns a cached date formatter for a time zone, or null if the zone is unknown. */
function zoneFormat(zone: string): Intl.DateTimeFormat | null {
  let format = formats.get(zone);
  if (format === undefined) {
    try {
      format = new Intl.DateTimeFormat('en-US', {
        timeZone: zone,
        hourCycle: 'h23',
        timeZoneName: 'short',
        year: 'numeric',
        month: 'numeric',
        day: 'numeric',
        hour: 'numeric',
        minute: 'numeric',
        second: 'numeric',
      });
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      format = null;
    }
    formats.set(zone, format);
  }
  return format;
}

/** Whether the tz database has a zone of this name. */
export function isZone(name: string): boolean {
  return name !== '' && zoneFormat(name) !== null;
}

/**
 * Converts a local time to Unix ms. A time that occurs twice gives the first occurrence, and one skipped by daylight
 * saving gives null.
 */
export function fromLocal(
  { year, month, day, hour, minute, second }: Pick<LocalTime, 'year' | 'month' | 'day' | 'hour' | 'minute' | 'second'>,
  zone: string,
): number | null {
  const asUtc = Date.UTC(year, month, day, hour, minute, second);
  for (const near of [asUtc - DAY, asUtc + DAY]) {
    const offset = localTime(near, zone).offsetMinutes;
    const time = asUtc - offset * MINUTE;
    if (localTime(time, zone).offsetMinutes === offset) return time;
  }
  return null;
}
