/** The time stamps of pacemaker.log, corosync.log, syslog and the journal's output formats. */

import { withoutColumns } from './columns';

export interface Stamp {
  /** What the writer's clock showed, as if that were UTC, in ms. `year` serves where the stamp has none. */
  wallTime(year: number): number;
  /** How far that clock is ahead of UTC, in ms; null if the stamp doesn't say. */
  readonly zone: number | null;
  /** `uptime` counts from the boot. */
  readonly kind: 'dated' | 'yearless' | 'uptime';
  readonly hasFraction: boolean;
  /** The rest of the line. */
  readonly rest: string;
}

/** As the journal abbreviates them in English, German, French, Spanish, Italian, Portuguese and Dutch. */
const MONTHS = new Map(
  [
    'jan jän janv ene gen',
    'feb févr fév fev',
    'mar mär mrz mars mrt',
    'apr avril avr abr',
    'may mai mag mei',
    'jun juin giu',
    'jul juil lug',
    'aug août aoû ago',
    'sep sept set',
    'oct okt ott out',
    'nov',
    'dec dez déc dic',
  ].flatMap((names, month) => names.split(' ').map((name) => [name, month] as const)),
);
const CLOCK = String.raw`(\d\d):(\d\d):(\d\d)(?:[.,](\d+))?`;
/** `Dec 25 11:40:08.541`, which the journal writes as `12월 25` in a Korean locale. */
const SYSLOG = new RegExp(String.raw`^ ?(?:<\d+>)?([A-Za-zäéû]{3,5}|\d\d?[월月])\.? +(\d\d?) ${CLOCK} +`);
/** `2026-12-25T11:40:08.541+09:00`, or `Fri 2026-12-25 11:40:08 KST`. */
const ISO = new RegExp(
  String.raw`^(<\d+>1 )?(?:[A-Z][a-z]{2} )?(\d{4})-(\d\d)-(\d\d)[T ]${CLOCK} ?(Z|[+-]\d\d(?::?\d\d)?|[A-Z]{3,4})? +`,
);
/** What follows the stamp in RFC 5424: host, program, process, message id and structured data. */
const STRUCTURED = /^(\S+) (\S+) \S+ \S+ (?:-|(?:\[[^\]]*\])+) ?/;
/** Heartbeat and older resource agents write their name first: `Filesystem(data)[812]: 2019/03/01_10:00:00 ERROR: …`. */
const AGENT_FIRST = /^([\w-]+(?:\([\w.:-]+\))?\[\d+\]:)\s+(\d{4})\/(\d\d)\/(\d\d)_(\S+)/;
const AGENT_FIRST_YEARLESS = /^([\w-]+\([\w.:-]+\)\[\d+\]:)\s+([A-Z][a-z]{2} +\d\d? [\d:]{8})/;
/** Applications enclose their stamps: `< 2016-09-04 17:29:34.261 EEST >LOG:`, or `[2016-09-04 17:29:34]`. */
const ENCLOSED = /^[<[] ?(\d{4}-\d\d-\d\d[T ][\w:.,+ -]{8,30})[>\]]/;
const UNIX = /^(\d{10}\.\d{3,6}) +/;
/** The kernel's own buffer has such stamps too, but names no process. */
const UPTIME = /^\[ *(\d+\.\d{6})\] +(?=(?:\S+ )?\S+\[\d+\]: )/;
/** What grep, a quotation in a mail, or a viewer of containers' logs puts before a line. */
const PREFIX =
  /^(?:[ \t]*[\w./-]{1,200}:(?:\d+:)? ?| ?(?:> ?)+[ \t]*|[ \t]*\d{1,9}(?:-(?!\d\d-)|[ \t]+)|[\w./-]{1,200}-(?=[A-Z][a-z]{2} |\d{4}-)|[ \t`]+|(?:corosync|pacemaker) +(?:\| +)?)/;

/** Behind any other label, such as that of a container or a test run, only a whole header marks a line. */
const LABELLED =
  /(?<=[:|\]]\s{1,8})(?:[A-Z][a-z]{2} +\d\d? |\d{4}-\d\d-\d\dT)\d\d:\d\d:\d\d\S* [\w.-]+ [\w.:()-]+ *\[\d+\]/;
const LABEL_LENGTH_MAX = 200;

const millis = (hour = '', minute = '', second = '', fraction = '') =>
  ((Number(hour) * 60 + Number(minute)) * 60 + Number(second)) * 1000 + Number(fraction.padEnd(3, '0').slice(0, 3));

function zoneOf(text = ''): number | null {
  if (/^(Z|UTC|GMT)$/.test(text)) return 0;
  const [, sign, hours, minutes = '0'] = /^([+-])(\d\d):?(\d\d)?$/.exec(text) ?? [];
  return sign ? (sign === '-' ? -1 : 1) * millis(hours, minutes) : null;
}

export function readStamp(line: string): Stamp | null {
  const stamp = stampAtStart(
    withoutColumns(line).replace(AGENT_FIRST, '$2-$3-$4 $5 $1').replace(AGENT_FIRST_YEARLESS, '$2 $1'),
  );
  const prefix = stamp ? null : PREFIX.exec(line);
  const found = prefix ? stampAtStart(line.slice(prefix[0].length)) : stamp;
  if (found) return found;
  const start = line.slice(0, LABEL_LENGTH_MAX).search(LABELLED);
  return start > 0 ? stampAtStart(line.slice(start)) : null;
}

/** `Mar  1 10:00:00 2024`, as if that were UTC. */
export function readDate(text: string): number | null {
  const stamp = stampAtStart(text);
  return stamp?.wallTime(Number(stamp.rest)) || null;
}

function stampAtStart(row: string): Stamp | null {
  const line = row.replace(ENCLOSED, '$1 ');
  const syslog = SYSLOG.exec(line);
  if (syslog) {
    const [{ length }, name = '', day, hour, minute, second, fraction] = syslog;
    const month = MONTHS.get(name.toLowerCase()) ?? Number.parseInt(name, 10) - 1;
    if (Number.isNaN(month)) return null;
    const wallTime = (year: number) => Date.UTC(year, month, Number(day)) + millis(hour, minute, second, fraction);
    return { wallTime, zone: null, kind: 'yearless', hasFraction: fraction !== undefined, rest: line.slice(length) };
  }
  const iso = ISO.exec(line);
  if (iso) {
    const [{ length }, priority, year, month, day, hour, minute, second, fraction, zone] = iso;
    const time = Date.UTC(Number(year), Number(month) - 1, Number(day)) + millis(hour, minute, second, fraction);
    const rest = priority ? line.slice(length).replace(STRUCTURED, '$1 $2: ') : line.slice(length);
    return { wallTime: () => time, zone: zoneOf(zone), kind: 'dated', hasFraction: fraction !== undefined, rest };
  }
  const unix = UNIX.exec(line);
  const counted = unix ?? UPTIME.exec(line);
  if (!counted) return null;
  const time = Math.floor(Number(counted[1]) * 1000);
  const rest = line.slice(counted[0].length);
  return { wallTime: () => time, zone: 0, kind: unix ? 'dated' : 'uptime', hasFraction: true, rest };
}
