import { randomUuid, randomWord } from '../../kernel/random';
import { byteLength } from '../../machine/bytes';
import { localTime, machineZone } from '../../machine/localtime';
import { md5 } from '../../machine/md5';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { checkedOperand, refuseArithmetic } from './arithmetic';
import { calculated, summed, tidied } from './decimals';
import { fault } from './errors';
import type { Scope } from './scope';
import { charge, MOST_BYTES, type SqlFunction } from './sqlite';
import { converted, shown } from './types';

const SECONDS = new Map([
  ['second', 1],
  ['minute', 60],
  ['hour', 3600],
  ['day', 86_400],
  ['week', 604_800],
]);
/** Where each part stands in `2023-05-08 09:00:00`. */
const PARTS = { year: [0, 4], month: [5, 7], day: [8, 10], hour: [11, 13], minute: [14, 16], second: [17, 19] };

/** SQL's LIKE. No regular expression: a pattern of many `%` would never end. */
export function isLike(text: string, pattern: string): boolean {
  const [letters, parts] = [[...text], pattern.match(/\\.|./gsu) ?? []];
  let [at, part, star, mark] = [0, 0, -1, 0];
  while (at < letters.length) {
    charge(1);
    const wanted = parts[part];
    if (wanted === '%') [star, mark] = [part++, at];
    else if (wanted === '_' || wanted === letters[at] || wanted === `\\${letters[at]}`) [at, part] = [at + 1, part + 1];
    else if (star < 0) return false;
    else [at, part] = [++mark, star + 1];
  }
  return parts.slice(part).every((rest) => rest === '%');
}

const momentText = (time: number) => new Date(time).toJSON()?.slice(0, 19).replace('T', ' ') ?? null;
const timeOf = (text: string) => Date.parse(`${text.slice(0, 10)}T${text.slice(11, 19) || '00:00:00'}Z`);

/** A machine's time as databases write it. */
export const clockOf = (world: World, machine: Machine) => clockAt(machine, world.epoch + world.now);

export function clockAt(machine: Machine, time: number) {
  const { offsetMinutes, zone } = localTime(time, machineZone(machine));
  const offset = offsetMinutes * 60_000;
  const hours = `${offset < 0 ? '-' : '+'}${momentText(Math.abs(offset)).slice(11, 16).replace(':00', '')}`;
  return { time, offset, zone, hours, text: momentText(time + offset), millis: String(time % 1000).padStart(3, '0') };
}

/** PostgreSQL's timestamp with time zone. */
export function timestampOf(machine: Machine, time: number): string {
  const { text, millis, hours } = clockAt(machine, time);
  return `${text}${`.${millis}`.replace(/\.?0+$/, '')}${hours}`;
}

/** PostgreSQL's interval, with the days counted as hours. */
export function intervalOf(ms: number): string {
  if (ms < 0) return `-${intervalOf(-ms)}`;
  const hours = String(Math.floor(ms / 3_600_000)).padStart(2, '0');
  return (
    hours +
    new Date(ms)
      .toJSON()
      .slice(13, 23)
      .replace(/\.?0{1,3}$/, '')
  );
}

/** Milliseconds since 1970. `offset` applies to a timestamp without a zone. */
function instantOf(text: string, offset = 0): number {
  const [, fraction = 0, sign, hours, minutes = 0] =
    /^\d{4}-\d\d-\d\d(?: [\d:]{8}(\.\d+)?(?:([-+])(\d\d)(?::(\d\d))?)?)?$/.exec(text) ??
    fault('bad-value', '', { type: 'timestamp with time zone', values: [text] });
  const zone = sign ? Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes)) * 60_000 : offset;
  const time = timeOf(text) + Math.round(Number(fraction) * 1000) - zone;
  return Number.isNaN(time) ? fault('other', `date/time field value out of range: "${text}"`) : time;
}

/** The seconds of an interval, or of a timestamp since 1970. */
function epochOf(text: string): number {
  const [, sign, hours, minutes, seconds] = /^(-?)(\d+):(\d\d):([\d.]+)$/.exec(text) ?? [];
  if (!hours) return instantOf(text) / 1000;
  return (sign ? -1 : 1) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
}

function shifted(moment: string, interval: string, sign: string): string | null {
  const isTimeOrInterval = /^-?\d+(:\d\d| [a-z])/i.test(moment);
  if (isTimeOrInterval) refuseArithmetic(moment);

  const [, amount, unit = ''] =
    /^(-?\d+) *(second|minute|hour|day|week|month|year)s?$/.exec(interval.toLowerCase()) ??
    fault('unsupported', `INTERVAL ${interval}`);
  const count = Number(amount) * Number(sign);
  const date = new Date(timeOf(moment) + count * 1000 * (SECONDS.get(unit) ?? 0));
  const day = date.getUTCDate();
  if (!SECONDS.has(unit)) date.setUTCMonth(date.getUTCMonth() + count * (unit === 'year' ? 12 : 1));
  // A month after the 31st is that month's last day.
  if (date.getUTCDate() !== day) date.setUTCDate(0);
  const text = momentText(date.getTime());
  return text && (moment.length === 10 ? text.replace(' 00:00:00', '') : text + moment.slice(19));
}

/** A function of texts that gives NULL for NULL. */
export function onTexts(work: (...texts: string[]) => string | number | null): SqlFunction {
  return (...values) => {
    if (values.length < work.length) fault('other', 'wrong number of arguments to a function');
    return values.includes(null) ? null : work(...values.map((value) => shown(value) ?? ''));
  };
}

function searching(work: Parameters<typeof onTexts>[0]): SqlFunction {
  return (...values) => {
    charge((String(values[0]).length * values.slice(1).join('').length) / 8);
    return onTexts(work)(...values);
  };
}

function trimmed(text: string, letters: string, sides: string): string {
  const all = [...text];
  const isKept = (letter: string) => !letters.includes(letter);
  if (!all.some(isKept)) return '';
  return all
    .slice(
      sides.includes('l') ? all.findIndex(isKept) : 0,
      sides.includes('r') ? all.findLastIndex(isKept) + 1 : undefined,
    )
    .join('');
}

/** What the servers have and SQLite hasn't, or has with another meaning. Names with a blank are for translations only. */
export function functionsOf({ store: { world, machine }, dialect, functions }: Scope): Record<string, SqlFunction> {
  const clock = clockOf(world, machine);
  const randomFraction = () => randomWord(world) / 2 ** 32;
  const parts = Object.entries(PARTS).map(([name, place]) => [name, onTexts((text) => Number(text.slice(...place)))]);
  const own: Record<string, SqlFunction> =
    dialect === 'mysql'
      ? {
          now: () => clock.text,
          utc_timestamp: () => momentText(clock.time),
          unix_timestamp: (text) =>
            Math.floor((text === undefined ? clock.time : timeOf(String(text)) - clock.offset) / 1000),
          from_unixtime: onTexts((seconds) => momentText(Number(seconds) * 1000 + clock.offset)),
          datediff: onTexts((one, other) => (timeOf(one.slice(0, 10)) - timeOf(other.slice(0, 10))) / 86_400_000),
          date_add: onTexts((moment, interval) => shifted(moment, interval, '1')),
          date_sub: onTexts((moment, interval) => shifted(moment, interval, '-1')),
          date_format: onTexts((text, format) =>
            format.replace(/%(.)/g, (mark, letter: string) =>
              `${text} 00:00:00`.slice(
                ...(Object.values(PARTS)['YmdHis'.indexOf(letter)] ?? fault('unsupported', mark)),
              ),
            ),
          ),
          rand: randomFraction,
          uuid: () => randomUuid(world),
          concat: onTexts((...texts) => texts.join('')),
          length: onTexts(byteLength),
        }
      : {
          now: () => timestampOf(machine, clock.time),
          'as elapsed': onTexts((end, start) => intervalOf(instantOf(end) - instantOf(start, clock.offset))),
          epoch: onTexts(epochOf),
          'as field': (row, at) => {
            const field = String(row).slice(1, -1).split(',')[Number(at)] || null;
            return field && /^[1-9]\d{0,18}$/.test(field) ? BigInt(field) : field;
          },
          random: randomFraction,
          gen_random_uuid: () => randomUuid(world),
          // SQLite's spare operator stands for the LIKE that minds case.
          regexp: onTexts((pattern, text) => Number(isLike(text, pattern))),
          'as divisor': onTexts((text) => (Number(text) === 0 ? fault('division') : text)),
        };
  return {
    curdate: () => clock.text.slice(0, 10),
    curtime: () => clock.text.slice(11),
    like: onTexts((pattern, text, other = '') =>
      other ? fault('unsupported', 'ESCAPE') : Number(isLike(text.toLowerCase(), pattern.toLowerCase())),
    ),
    // SQLite's own take a single step however long they search.
    instr: searching((text, part) => (text.includes(part) ? [...text.slice(0, text.indexOf(part))].length + 1 : 0)),
    replace: searching((text, part, by) => (part === '' ? text : text.split(part).join(by))),
    trim: searching((text, letters = ' ') => trimmed(text, letters, 'lr')),
    ltrim: searching((text, letters = ' ') => trimmed(text, letters, 'l')),
    rtrim: searching((text, letters = ' ') => trimmed(text, letters, 'r')),
    glob: () => fault('no-function', 'glob'),
    md5: onTexts(md5),
    char_length: onTexts((text) => [...text].length),
    reverse: onTexts((text) => [...text].reverse().join('')),
    left: onTexts((text, count) => [...text].slice(0, Number(count)).join('')),
    right: onTexts((text, count) => (Number(count) ? [...text].slice(-count).join('') : '')),
    repeat: onTexts((text, count) =>
      Math.max(1, text.length) * Number(count) > MOST_BYTES ? fault('full') : text.repeat(Math.max(0, Number(count))),
    ),
    'as type': (value = null, type) => converted(value, JSON.parse(String(type))),
    'as operand': (value = null) => checkedOperand(value, dialect),
    'as calculated': (one = null, operator, other = null) => calculated(one, String(operator), other),
    'as tidied': (value = null) => (typeof value === 'number' ? { fraction: tidied(value) } : value),
    'as summed': (result = null, largest, divisor) => summed(result, Number(largest), Number(divisor)),
    'as shifted': onTexts(shifted),
    ...Object.fromEntries(parts),
    ...own,
    ...functions,
  };
}
