import { DECIMAL, type QuantityDialect } from './quantity';

export const SECOND = 1000;
export const MINUTE = 60 * SECOND;
export const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
export const WEEK = 7 * DAY;
/** As in systemd, a year has 365.25 days and a month is a twelfth of a year. */
export const MONTH = 2_629_800 * SECOND;
export const YEAR = 12 * MONTH;

/** Maps several names of a time unit to the same length. */
function named(length: number, names: string): Record<string, number> {
  return Object.fromEntries(names.split(' ').map((name) => [name, length]));
}

/**
 * The syntax of systemd's time spans, such as `90`, `5min 20s` or `1.5h`. Like all durations, they are parsed into ms.
 */
export const systemdSpan: QuantityDialect = {
  units: {
    '': SECOND,
    ...named(0.001, 'us usec µs μs'),
    ...named(1, 'ms msec'),
    ...named(SECOND, 's sec second seconds'),
    ...named(MINUTE, 'm min minute minutes'),
    ...named(HOUR, 'h hr hour hours'),
    ...named(DAY, 'd day days'),
    ...named(WEEK, 'w week weeks'),
    ...named(MONTH, 'M month months'),
    ...named(YEAR, 'y year years'),
  },
  number: '\\d*\\.?\\d+',
  blanks: true,
  sum: true,
  endless: /^\s*infinity\s*$/,
};

/** The duration syntax of GNU sleep and timeout, such as `1.5`, `10s` or `2m`. */
export const gnuDuration: QuantityDialect = {
  units: { '': SECOND, s: SECOND, m: MINUTE, h: HOUR, d: DAY },
  number: DECIMAL,
  endless: /^inf(inity)?[smhd]?$/i,
};
