import { entryOf } from '../kernel/records';

const DAY = 86_400;

/** An invalid date or duration. `source` is the name of the parser function shown in the log. */
export class DateError extends Error {
  constructor(
    message: string,
    readonly source = 'parse_date',
  ) {
    super(message);
  }
}

export function daysInMonth(year: number, month: number): number {
  return new Date(Date.UTC(year, month, 0)).getUTCDate();
}

/** An ISO 8601 duration. Years and months are kept separately because their length varies. */
export interface Duration {
  years: number;
  months: number;
  days: number;
  seconds: number;
}

/**
 * Parses a duration such as `P1Y2M3W4DT5H6M7S`. Components are integers that may be negative, repeated and in any
 * order. M means months before the T and minutes after it. Text after whitespace or a slash is ignored. Throws
 * DateError.
 */
export function parseDuration(text: string): Duration {
  const duration: Duration = { years: 0, months: 0, days: 0, seconds: 0 };
  const bad = (reason: string): never => {
    throw new DateError(`'${text}' is not a valid ISO 8601 time duration because ${reason}`, 'crm_time_parse_duration');
  };
  if (!text.startsWith('P')) bad(`it does not start with a 'P'`);
  if (text.length < 2) bad(`nothing follows 'P'`);
  let inTime = false;
  let rest = text.slice(1);
  while (rest !== '' && !/^[/\s]/.test(rest)) {
    if (rest[0] === 'T') {
      inTime = true;
      rest = rest.slice(1);
      continue;
    }
    const found = /^([+-]?\d+)(.?)/.exec(rest);
    if (!found) return bad(`no integer at '${rest}'`);
    const number = Number(found[1]);
    const unit = found[2];
    if (unit === 'Y') duration.years += number;
    else if (unit === 'M' && !inTime) duration.months += number;
    else if (unit === 'W') duration.days += number * 7;
    else if (unit === 'D') duration.days += number;
    else if (unit === 'H') duration.seconds += number * 3600;
    else if (unit === 'M') duration.seconds += number * 60;
    else if (unit === 'S') duration.seconds += number;
    else bad(`'${unit}' is not a valid time unit`);
    rest = rest.slice(found[0].length);
  }
  return duration;
}

/** Converts the attributes of a `<duration>` element to a duration. */
export function durationOf(attributes: Readonly<Record<string, string>>): Duration {
  const part = (name: string) => Number.parseInt(entryOf(attributes, name) ?? '0', 10) || 0;
  return {
    years: part('years'),
    months: part('months'),
    days: part('weeks') * 7 + part('days'),
    seconds: part('hours') * 3600 + part('minutes') * 60 + part('seconds'),
  };
}

/**
 * Converts a duration to an interval in seconds. Pacemaker treats it as a date and so does not count the first year or
 * day: `P1D` is zero and `P1W` is six days. A month is 30 days.
 */
export function intervalSeconds({ years, months, days, seconds }: Duration): number {
  const past = Math.max(0, years - 1);
  const leapDays = Math.floor(past / 4) - Math.floor(past / 100) + Math.floor(past / 400);
  return (past * 365 + leapDays + Math.max(0, months) * 30 + Math.max(0, days - 1)) * DAY + seconds;
}

/**
 * Adds a duration to a Unix time in seconds, or subtracts it. Adding years keeps the day of the year, so 1 March of a
 * leap year becomes 2 March. Adding months keeps the day of the month, limited to the month's last day.
 */
export function addDuration(seconds: number, duration: Duration, sign: 1 | -1): number {
  const date = new Date(seconds * 1000);
  if (duration.years !== 0) {
    const dayOfYear = (date.getTime() - Date.UTC(date.getUTCFullYear(), 0, 1)) / 1000;
    const from = Date.UTC(date.getUTCFullYear() + sign * duration.years, 0, 1);
    const last = Date.UTC(date.getUTCFullYear() + sign * duration.years + 1, 0, 1) - 1000 * DAY;
    date.setTime(Math.min(from + dayOfYear * 1000, last + (date.getTime() % (1000 * DAY))));
  }
  const months = date.getUTCFullYear() * 12 + date.getUTCMonth() + sign * duration.months;
  const [year, month] = [Math.floor(months / 12), (((months % 12) + 12) % 12) + 1];
  const day = Math.min(date.getUTCDate(), daysInMonth(year, month));
  const start = Date.UTC(year, month - 1, day) / 1000 + (seconds % DAY);
  return start + sign * (duration.days * DAY + duration.seconds);
}
