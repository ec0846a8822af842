// Calendar expressions, from systemd.time(7) and calendar.recorded.json. An expression is expanded into the values that
// it matches, and its next elapse is the first of their combinations that lies in the future.
import { indexOfName, SHORT_WEEKDAYS, WEEKDAYS } from '../date-names';
import { DAY, MINUTE } from '../duration';
import { fromLocal, isZone, localTime } from '../localtime';
import { expandField, type Field } from './calendar-field';

/** The date or the time of an expression. */
interface Pattern {
  readonly text: string;
  /** Yields the matches in ascending order, in wall-clock milliseconds. Those before `from` may be left out. */
  matches(from: number): Iterable<number>;
}

export interface Calendar {
  /** The expression in full, as systemd prints it. */
  readonly normalized: string;
  /** Returns the first match after a Unix time in ms, or null. A zone in the expression overrides `localZone`. */
  nextAfter(time: number, localZone: string): number | null;
}

const SHORTHANDS: readonly (readonly [RegExp, string])[] = [
  [/^minutely$/i, '*:*'],
  [/^hourly$/i, '*:0'],
  [/^daily$/i, '0:0'],
  [/^weekly$/i, 'Mon'],
  [/^monthly$/i, '*-1'],
  [/^quarterly$/i, '1,4,7,10-1'],
  [/^(semi|bi)-?annually$/i, '1,7-1'],
  [/^(yearly|ann?ually)$/i, '1-1'],
];

/** `[WEEKDAYS] [DATE] [TIME]`. */
const EXPRESSION = /^(?=.)(?:([a-z][a-z,.-]*)(?: +|$))?(?:([\d*][^ :]*)(?: +|$))?([^ :]+:\S+)?$/i;

/** Monday is 1 and Sunday 7. */
const WEEK = [1, 2, 3, 4, 5, 6, 7];

function readWeekdays(list: string): Field | undefined {
  const numbered = list
    .replace(/,$/, '')
    .replaceAll('-', '..')
    .replace(/[a-z]+/gi, (name) =>
      String(Math.max(indexOfName(WEEKDAYS, name), indexOfName(SHORT_WEEKDAYS, name)) || 7),
    );
  const values = expandField(numbered, { min: 1, limit: 8 })?.values;
  if (!values) return undefined;

  const runs =
    WEEK.map((day) => (values.includes(day) ? day : ' '))
      .join('')
      .match(/\d{3,}|\d/g) ?? [];
  const text = runs
    .join(',')
    .replace(/\B\d+\B/g, '..')
    .replace(/\d/g, (day) => SHORT_WEEKDAYS[Number(day) % 7] ?? '');
  return { text: values.length === WEEK.length ? '' : text, values };
}

/** Years of two digits stand for 1970 to 2069. */
const withCenturies = (years: string) =>
  years.replace(/(?<![\d/])\d\d?(?!\d)/g, (year) => String(1970 + ((Number(year) + 30) % 100)));

function readDate(text: string): Pattern | undefined {
  const [, yearText = '*', monthText = '', sign, dayText = ''] =
    /^(?:([^-~]+)-)?([^-~]+)([-~])([^-~]+)$/.exec(text) ?? [];
  const descends = sign === '~' && dayText !== '*';
  const years = expandField(withCenturies(yearText), { min: 1970, limit: 2200 });
  const months = expandField(monthText, { min: 1, limit: 13 });
  const days = expandField(dayText, { min: 1, limit: descends ? 29 : 32, descends });
  if (!years || !months || !days) return undefined;

  return {
    text: `${years.text}-${months.text}${descends ? '~' : '-'}${days.text}`,
    *matches(from) {
      for (const year of years.values.filter((each) => Date.UTC(each + 1) > from)) {
        for (const month of months.values) {
          const end = Date.UTC(year, month);
          const midnights = descends
            ? days.values.map((day) => end - day * DAY).reverse()
            : days.values.map((day) => Date.UTC(year, month - 1, day));
          yield* midnights.filter((midnight) => midnight < end && midnight + DAY > from);
        }
      }
    },
  };
}

function readTime(text: string): Pattern | undefined {
  const [hourText = '', minuteText = '', secondText = '0', ...excess] = text.split(':');
  const hours = expandField(hourText, { min: 0, limit: 24 });
  const minutes = expandField(minuteText, { min: 0, limit: 60 });
  const seconds = expandField(secondText, { min: 0, limit: 60, hasFractions: true });
  if (!hours || !minutes || !seconds || excess.length > 0) return undefined;

  return {
    text: `${hours.text}:${minutes.text}:${seconds.text === '00/1' ? '*' : seconds.text}`,
    *matches(from) {
      const starts = hours.values.flatMap((hour) => minutes.values.map((minute) => (hour * 60 + minute) * MINUTE));
      for (const start of starts.filter((each) => each + MINUTE > from))
        yield* seconds.values.map((second) => start + Math.round(second * 1000)).filter((each) => each > from);
    },
  };
}

/** Rewrites `@SECONDS` and shorthands in the general syntax, and separates the time zone. */
function spellOut(text: string): { body: string; zone?: string | undefined } {
  const [, head = '', tail = ''] = /^(.*) (\S+)$/.exec(text) ?? [];
  const name = tail.replace(/^utc$/i, 'UTC');
  const zone = /^[A-Z]/.test(name) && isZone(name) ? name : undefined;
  const body = zone ? head : text;
  if (/^@\d{1,11}$/.test(body))
    return { body: new Date(Number(body.slice(1)) * 1000).toISOString().slice(0, 19).replace('T', ' '), zone: 'UTC' };
  return { body: SHORTHANDS.find(([word]) => word.test(body))?.[1] ?? body, zone };
}

/** Returns when a zone's clocks show a wall-clock time, or null if daylight saving time skips it. */
function instantOf(wallClock: number, zone: string): number | null {
  const second = fromLocal(localTime(wallClock, 'UTC'), zone);
  return second === null ? null : second + (wallClock % 1000);
}

/** Reads a calendar expression; undefined where systemd refuses it. */
export function parseCalendar(text: string): Calendar | undefined {
  const { body, zone } = spellOut(text);
  const parts = EXPRESSION.exec(body);
  if (!parts) return undefined;
  const weekdays = readWeekdays(parts[1] ?? 'Mon..Sun');
  const date = readDate(parts[2] ?? '*-*');
  const time = readTime(parts[3] ?? '0:0');
  if (!weekdays || !date || !time) return undefined;

  return {
    normalized: [weekdays.text, date.text, time.text, zone].filter(Boolean).join(' '),
    nextAfter(after, localZone) {
      const wallClock = after + localTime(after, zone ?? localZone).offsetMinutes * MINUTE;
      for (const midnight of date.matches(wallClock)) {
        if (!weekdays.values.includes(new Date(midnight).getUTCDay() || 7)) continue;
        for (const offset of time.matches(wallClock - midnight)) {
          const instant = instantOf(midnight + offset, zone ?? localZone);
          if (instant !== null && instant > after) return instant;
        }
      }
      return null;
    },
  };
}
