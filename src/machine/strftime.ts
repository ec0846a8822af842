import { entryOf } from '../kernel/records';
import { MONTHS, SHORT_MONTHS, SHORT_WEEKDAYS, WEEKDAYS } from './date-names';
import { DAY, WEEK } from './duration';
import { type LocalTime, localTime } from './localtime';

/** The strftime conversions by letter. Each formats its text from the calendar fields and the Unix time in ms. */
type Conversions = Readonly<Record<string, (fields: LocalTime, time: number) => string>>;

const two = (value: number): string => String(value).padStart(2, '0');
const hour12 = ({ hour }: LocalTime): number => (hour % 12 === 0 ? 12 : hour % 12);
const dayOfYear = ({ year, month, day }: LocalTime): number =>
  (Date.UTC(year, month, day) - Date.UTC(year, 0, 1)) / DAY + 1;

function isoWeek({ year, month, day, weekday }: LocalTime): { year: number; week: number } {
  const thursday = new Date(Date.UTC(year, month, day + 3 - ((weekday + 6) % 7)));
  const weekYear = thursday.getUTCFullYear();
  return { year: weekYear, week: Math.floor((thursday.getTime() - Date.UTC(weekYear, 0, 1)) / WEEK) + 1 };
}

function offset({ offsetMinutes }: LocalTime, separator: string): string {
  const minutes = Math.abs(offsetMinutes);
  return `${offsetMinutes < 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}${separator}${two(minutes % 60)}`;
}

const shorthand = (format: string) => (fields: LocalTime, time: number) => expand(format, LIBC, fields, time);

const LIBC: Conversions = {
  '%': () => '%',
  n: () => '\n',
  t: () => '\t',
  a: ({ weekday }) => SHORT_WEEKDAYS[weekday] ?? '',
  A: ({ weekday }) => WEEKDAYS[weekday] ?? '',
  b: ({ month }) => SHORT_MONTHS[month] ?? '',
  B: ({ month }) => MONTHS[month] ?? '',
  C: ({ year }) => two(Math.floor(year / 100)),
  Y: ({ year }) => String(year),
  y: ({ year }) => two(year % 100),
  m: ({ month }) => two(month + 1),
  d: ({ day }) => two(day),
  e: ({ day }) => String(day).padStart(2),
  H: ({ hour }) => two(hour),
  I: (fields) => two(hour12(fields)),
  k: ({ hour }) => String(hour).padStart(2),
  l: (fields) => String(hour12(fields)).padStart(2),
  M: ({ minute }) => two(minute),
  S: ({ second }) => two(second),
  p: ({ hour }) => (hour < 12 ? 'AM' : 'PM'),
  P: ({ hour }) => (hour < 12 ? 'am' : 'pm'),
  j: (fields) => String(dayOfYear(fields)).padStart(3, '0'),
  u: ({ weekday }) => String(weekday || 7),
  w: ({ weekday }) => String(weekday),
  V: (fields) => two(isoWeek(fields).week),
  G: (fields) => String(isoWeek(fields).year),
  g: (fields) => two(isoWeek(fields).year % 100),
  U: (fields) => two(Math.floor((dayOfYear(fields) + 6 - fields.weekday) / 7)),
  W: (fields) => two(Math.floor((dayOfYear(fields) + 6 - ((fields.weekday + 6) % 7)) / 7)),
  s: (_, time) => String(Math.floor(time / 1000)),
  z: (fields) => offset(fields, ''),
  Z: ({ zone }) => zone,
  c: shorthand('%a %b %e %H:%M:%S %Y'),
  D: shorthand('%m/%d/%y'),
  F: shorthand('%Y-%m-%d'),
  h: shorthand('%b'),
  r: shorthand('%I:%M:%S %p'),
  R: shorthand('%H:%M'),
  T: shorthand('%H:%M:%S'),
  x: shorthand('%m/%d/%y'),
  X: shorthand('%H:%M:%S'),
};

const EXTENDED: Conversions = {
  ...LIBC,
  N: (_, time) => `${String(((time % 1000) + 1000) % 1000).padStart(3, '0')}000000`,
  ':z': (fields) => offset(fields, ':'),
};

function expand(format: string, conversions: Conversions, fields: LocalTime, time: number): string {
  return format.replace(/%([-_0^#]?)(\d*)(:z|[a-zA-Z%])/g, (whole, flag: string, width: string, code: string) => {
    let text = entryOf(conversions, code)?.(fields, time);
    if (text === undefined) return whole;
    if (code === 'N' && width !== '') text = text.slice(0, Number(width));
    if (flag === '-') return text.replace(/^[0 ]+(?=.)/, '');
    if (flag === '_') return text.replace(/^0+(?=.)/, (zeros) => ' '.repeat(zeros.length));
    return flag === '^' ? text.toUpperCase() : text;
  });
}

/** Formats a Unix time (ms) as glibc's strftime does in the C locale. An unknown conversion is left as it is. */
export const strftime = (format: string, time: number, zone = 'UTC'): string =>
  expand(format, LIBC, localTime(time, zone), time);

/** `strftime` with the conversions that GNU date adds: `%N` for nanoseconds (`%3N`: their first three digits) and `%:z`. */
export const strftimeExtended = (format: string, time: number, zone = 'UTC'): string =>
  expand(format, EXTENDED, localTime(time, zone), time);
