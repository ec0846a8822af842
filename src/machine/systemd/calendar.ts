import { entryOf } from '../../kernel/records';
import { indexOfName, SHORT_WEEKDAYS, WEEKDAYS } from '../date-names';
import { fromLocal, isZone, type LocalTime, localTime } from '../localtime';

/** Values of one part of a calendar expression: `start`, `start..stop`, either with `/repeat`. */
export interface Span {
  start: number;
  stop: number | null;
  /** The repetition interval; 0 if only `start` matches. */
  repeat: number;
}

/** The allowed values of one calendar field. Null stands for `*` and matches any value. */
type Part = Span[] | null;

/** A calendar expression as `OnCalendar=` has it. Seconds count in microseconds, as they may have fractions. */
export interface CalendarSpec {
  /** A bit mask of the allowed weekdays, with Monday as bit 0. Null allows any day. */
  weekdays: number | null;
  year: Part;
  month: Part;
  day: Part;
  /** Days count back from the end of the month (`~`). */
  fromEnd: boolean;
  hour: Part;
  minute: Part;
  microsecond: Part;
  /** The time zone: `UTC`, a name from the tz database, or null for the machine's own zone. */
  zone: string | null;
}

const SECOND_US = 1_000_000;

const SHORTHANDS: Readonly<Record<string, string>> = {
  minutely: '*-*-* *:*:00',
  hourly: '*-*-* *:00:00',
  daily: '*-*-* 00:00:00',
  monthly: '*-*-01 00:00:00',
  weekly: 'Mon *-*-* 00:00:00',
  yearly: '*-01-01 00:00:00',
  annually: '*-01-01 00:00:00',
  anually: '*-01-01 00:00:00',
  quarterly: '*-01,04,07,10-01 00:00:00',
  biannually: '*-01,07-01 00:00:00',
  'bi-annually': '*-01,07-01 00:00:00',
  semiannually: '*-01,07-01 00:00:00',
  'semi-annually': '*-01,07-01 00:00:00',
};

/** Reads a calendar expression; undefined where systemd refuses it. */
export function parseCalendar(text: string): CalendarSpec | undefined {
  const spec: CalendarSpec = {
    weekdays: null,
    year: null,
    month: null,
    day: null,
    fromEnd: false,
    hour: null,
    minute: null,
    microsecond: null,
    zone: null,
  };
  let rest = text;
  if (rest === '' || /^ |:\S* $/.test(rest)) return undefined;
  const zoned = /^(.*) (\S+)$/.exec(rest);
  if (zoned && /^utc$/i.test(zoned[2] ?? '')) {
    spec.zone = 'UTC';
    rest = zoned[1] ?? '';
  } else if (zoned && /^[A-Z][A-Za-z_]+(\/[A-Za-z_+-]+)*$/.test(zoned[2] ?? '') && isZone(zoned[2] ?? '')) {
    spec.zone = zoned[2] ?? '';
    rest = zoned[1] ?? '';
  }
  rest = entryOf(SHORTHANDS, rest.toLowerCase()) ?? rest;
  const epoch = /^@(\d+)$/.exec(rest);
  if (epoch) return atEpoch(spec, Number(epoch[1]));
  const words = rest.split(' ').filter((word) => word !== '');
  if (words.length === 0) return undefined;
  const weekdays = /^[a-z]/i.test(words[0] ?? '') ? parseWeekdays(words.shift() ?? '') : null;
  if (weekdays === undefined) return undefined;
  spec.weekdays = weekdays;
  const date = words[0] !== undefined && !words[0].includes(':') ? words.shift() : undefined;
  if (date !== undefined && !parseDate(spec, date)) return undefined;
  if (words.length > 1 || !parseClock(spec, words[0] ?? '00:00:00')) return undefined;
  return spec;
}

function atEpoch(spec: CalendarSpec, seconds: number): CalendarSpec {
  const at = localTime(seconds * 1000, 'UTC');
  const only = (start: number): Part => [{ start, stop: null, repeat: 0 }];
  return {
    ...spec,
    zone: 'UTC',
    year: only(at.year),
    month: only(at.month + 1),
    day: only(at.day),
    hour: only(at.hour),
    minute: only(at.minute),
    microsecond: only(at.second * SECOND_US),
  };
}

/**
 * Parses a weekday list such as `Mon` or `mon,Wed..Fri` into a bit mask. Returns null for all seven days, and undefined
 * if the list is invalid.
 */
function parseWeekdays(text: string): number | null | undefined {
  let bits = 0;
  for (const entry of text.replace(/,$/, '').split(',')) {
    const [first = '', last = first, ...more] = entry.split(/\.\.|-/);
    const from = dayNumber(first);
    const to = dayNumber(last);
    if (from < 0 || to < 0 || more.length > 0 || from > to) return undefined;
    for (let day = from; day <= to; day++) bits |= 1 << day;
  }
  return bits === 127 ? null : bits;
}

function dayNumber(name: string): number {
  const day = Math.max(indexOfName(WEEKDAYS, name), indexOfName(SHORT_WEEKDAYS, name));
  // systemd numbers the weekdays starting from Monday.
  return day < 0 ? day : (day + 6) % 7;
}

function parseDate(spec: CalendarSpec, text: string): boolean {
  const parts = /^(?:([^-~]+)-)?([^-~]+)([-~])([^-~]+)$/.exec(text);
  if (!parts) return false;
  const [, year = '*', month = '', sign, day = ''] = parts;
  const read = {
    year: parsePart(year, 1970, 2199),
    month: parsePart(month, 1, 12),
    day: parsePart(day, 1, 31),
  };
  if (read.year === undefined || read.month === undefined || read.day === undefined) return false;
  spec.fromEnd = sign === '~' && read.day !== null;
  Object.assign(spec, read);
  return true;
}

function parseClock(spec: CalendarSpec, text: string): boolean {
  const [hours = '', minutes = '', seconds = '0', ...more] = text.split(':');
  const hour = parsePart(hours, 0, 23);
  const minute = parsePart(minutes, 0, 59);
  const microsecond = parsePart(seconds, 0, 60 * SECOND_US - 1, SECOND_US);
  if (hour === undefined || minute === undefined || microsecond === undefined || more.length > 0) return false;
  Object.assign(spec, { hour, minute, microsecond });
  return true;
}

/** Parses a comma-separated list of values and ranges in a calendar field. Each number is multiplied by `scale`. */
function parsePart(text: string, least: number, most: number, scale = 1): Part | undefined {
  // `*` in the seconds field means every whole second.
  if (text === '*') return scale === 1 ? null : [{ start: 0, stop: null, repeat: scale }];
  const spans: Span[] = [];
  const number = scale === 1 ? '\\d+' : '\\d+(?:\\.\\d{1,6})?';
  const pattern = new RegExp(`^(${number})(?:\\.\\.(${number}))?(?:/(${number}))?$`);
  const read = (digits: string) => {
    const value = Math.round(Number(digits) * scale);
    // Two-digit years stand for 1970 to 2069.
    return least === 1970 && value < 100 ? value + (value < 70 ? 2000 : 1900) : value;
  };
  for (const entry of text.split(',')) {
    const found = pattern.exec(entry);
    if (!found) return undefined;
    const start = read(found[1] ?? '');
    let stop = found[2] === undefined ? null : read(found[2]);
    let repeat = found[3] === undefined ? 0 : Math.round(Number(found[3]) * scale);
    if (found[3] !== undefined && repeat === 0) return undefined;
    if (stop !== null && repeat === 0) repeat = scale;
    if (start < least || start > most || (stop !== null && (stop < start || stop > most))) return undefined;
    if (found[3] !== undefined && start + repeat > most && stop === null) return undefined;
    if (stop !== null) stop -= (stop - start) % repeat;
    spans.push(stop === start ? { start, stop: null, repeat: 0 } : { start, stop, repeat });
  }
  const key = ({ start, stop, repeat }: Span) => [start, stop ?? -1, repeat];
  spans.sort((a, b) => {
    const [x, y] = [key(a), key(b)];
    const at = x.findIndex((value, index) => value !== y[index]);
    return at < 0 ? 0 : (x[at] as number) - (y[at] as number);
  });
  return spans.filter((span, at) => at === 0 || String(key(span)) !== String(key(spans[at - 1] as Span)));
}

/** Returns the smallest value at or after `from` that a calendar field allows, or null if there is none. */
function firstOf(part: Part, from: number): number | null {
  if (part === null) return from;
  let best: number | null = null;
  for (const { start, stop, repeat } of part) {
    let value = start;
    if (value < from) {
      if (repeat === 0) continue;
      value = start + Math.ceil((from - start) / repeat) * repeat;
      if (stop !== null && value > stop) continue;
    }
    if (best === null || value < best) best = value;
  }
  return best;
}

const LAST_YEAR = 2199;

/** Returns the first time after `after` (Unix ms) that matches a calendar expression, or null if there is none. */
export function nextElapse(spec: CalendarSpec, after: number, machineZone: string): number | null {
  const zone = spec.zone ?? machineZone;
  const begin = after + 1;
  const at: LocalTime = localTime(begin, zone);
  let us = at.second * SECOND_US + (((begin % 1000) + 1000) % 1000) * 1000;
  /** Continues the search at the start of the given minute. Out-of-range fields carry over to the next larger unit. */
  const restart = (year: number, month: number, day: number, hour: number, minute: number) => {
    const shown = new Date(Date.UTC(year, month, day, hour, minute));
    at.year = shown.getUTCFullYear();
    at.month = shown.getUTCMonth();
    at.day = shown.getUTCDate();
    at.hour = shown.getUTCHours();
    at.minute = shown.getUTCMinutes();
    us = 0;
  };
  for (;;) {
    const { year, month, day, hour, minute } = at;
    const nextYear = firstOf(spec.year, year);
    if (nextYear === null || nextYear > LAST_YEAR) return null;
    const skipTo: Minute | null = nextYear > year ? [nextYear, 0, 1, 0, 0] : (skipDate(spec, at) ?? skipTime(spec, at));
    if (skipTo) {
      restart(...skipTo);
      continue;
    }
    const nextUs = firstOf(spec.microsecond, us);
    if (nextUs === null || nextUs >= 60 * SECOND_US) {
      restart(year, month, day, hour, minute + 1);
      continue;
    }
    const second = Math.floor(nextUs / SECOND_US);
    // When daylight saving ends and an hour occurs twice, only its first occurrence matches.
    const time = fromLocal({ year, month, day, hour, minute, second }, zone);
    if (time !== null && time + Math.floor((nextUs % SECOND_US) / 1000) > after) {
      return time + Math.floor((nextUs % SECOND_US) / 1000);
    }
    restart(year, month, day, hour, minute + 1);
  }
}

type Minute = [year: number, month: number, day: number, hour: number, minute: number];

/** Returns the next minute to try if the month, day or weekday does not match the expression, or null if all do. */
function skipDate(spec: CalendarSpec, { year, month, day }: LocalTime): Minute | null {
  const nextMonth = firstOf(spec.month, month + 1);
  if (nextMonth === null || nextMonth > 12) return [year + 1, 0, 1, 0, 0];
  if (nextMonth > month + 1) return [year, nextMonth - 1, 1, 0, 0];
  const length = new Date(Date.UTC(year, month + 1, 0)).getUTCDate();
  const nextDay = firstOf(spec.fromEnd ? countedFromStart(spec.day, length) : spec.day, day);
  if (nextDay === null || nextDay > length) return [year, month + 1, 1, 0, 0];
  if (nextDay > day) return [year, month, nextDay, 0, 0];
  const weekday = (new Date(Date.UTC(year, month, day)).getUTCDay() + 6) % 7;
  return spec.weekdays !== null && (spec.weekdays & (1 << weekday)) === 0 ? [year, month, day + 1, 0, 0] : null;
}

/** Returns the next minute to try if the hour or minute does not match the expression, or null if both do. */
function skipTime(spec: CalendarSpec, { year, month, day, hour, minute }: LocalTime): Minute | null {
  const nextHour = firstOf(spec.hour, hour);
  if (nextHour === null || nextHour > 23) return [year, month, day + 1, 0, 0];
  if (nextHour > hour) return [year, month, day, nextHour, 0];
  const nextMinute = firstOf(spec.minute, minute);
  if (nextMinute === null || nextMinute > 59) return [year, month, day, hour + 1, 0];
  return nextMinute > minute ? [year, month, day, hour, nextMinute] : null;
}

/** Converts days counted from the end of a month (`~`) to ordinary days in a month of the given length. */
function countedFromStart(part: Part, length: number): Part {
  return (
    part?.map(({ start, stop, repeat }) =>
      stop === null
        ? { start: length + 1 - start, stop, repeat }
        : { start: length + 1 - stop, stop: length + 1 - start, repeat },
    ) ?? null
  );
}
