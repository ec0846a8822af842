/** The time stamps of pacemaker.log, corosync.log, syslog and the journal's output formats. */

export interface Stamp {
  /** What the writer's clock showed, as if that were UTC, in ms. `year` serves where the stamp has none. */
  wallTime(year: number): number;
  /** How far that clock is ahead of UTC, in ms; null if the stamp doesn't say. */
  readonly zone: number | null;
  readonly hasFraction: boolean;
  /** The rest of the line. */
  readonly rest: string;
}

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const CLOCK = String.raw`(\d\d):(\d\d):(\d\d)(?:[.,](\d+))?`;
/** `Dec 25 11:40:08.541`, which the journal writes as `12월 25` in a Korean locale. */
const SYSLOG = new RegExp(String.raw`^ ?(${MONTHS.join('|')}|\d\d?[월月]) +(\d\d?) ${CLOCK} +`);
/** `2026-12-25T11:40:08.541+09:00`, or `Fri 2026-12-25 11:40:08 KST`. */
const ISO = new RegExp(
  String.raw`^(?:[A-Z][a-z]{2} )?(\d{4})-(\d\d)-(\d\d)[T ]${CLOCK} ?(Z|[+-]\d\d(?::?\d\d)?|[A-Z]{3,4})? +`,
);
const UNIX = /^(\d{10}\.\d{3,6}) +/;

const millis = (hour = '', minute = '', second = '', fraction = '') =>
  ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1000 + Number(fraction.padEnd(3, '0').slice(0, 3));

function zoneOf(text = ''): number | null {
  if (/^(Z|UTC|GMT)$/.test(text)) return 0;
  const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(text) ?? [];
  return sign ? (sign === '-' ? -1 : 1) * millis(hours, minutes) : null;
}

export function readStamp(line: string): Stamp | null {
  const syslog = SYSLOG.exec(line);
  if (syslog) {
    const [{ length }, name = '', day, hour, minute, second, fraction] = syslog;
    const month = MONTHS.includes(name) ? MONTHS.indexOf(name) : Number.parseInt(name, 10) - 1;
    const wallTime = (year: number) => Date.UTC(year, month, Number(day)) + millis(hour, minute, second, fraction);
    return { wallTime, zone: null, hasFraction: fraction !== undefined, rest: line.slice(length) };
  }
  const iso = ISO.exec(line);
  if (iso) {
    const [{ length }, year, month, day, hour, minute, second, fraction, zone] = iso;
    const time = Date.UTC(Number(year), Number(month) - 1, Number(day)) + millis(hour, minute, second, fraction);
    return { wallTime: () => time, zone: zoneOf(zone), hasFraction: fraction !== undefined, rest: line.slice(length) };
  }
  const unix = UNIX.exec(line);
  const time = Math.floor(Number(unix?.[1]) * 1000);
  return unix && { wallTime: () => time, zone: 0, hasFraction: true, rest: line.slice(unix[0].length) };
}
