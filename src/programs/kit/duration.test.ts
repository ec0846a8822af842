import { expect, test } from 'vitest';
import { gnuDuration, systemdSpan } from '../../machine/duration';
import { readQuantity } from '../../machine/quantity';
import { formatSpan, formatUptime, opensshTime } from './duration';

/** `systemd-analyze timespan` of these. */
test.each([
  ['5', 5000, '5s'],
  ['1h 30m', 5_400_000, '1h 30min'],
  ['1.5h', 5_400_000, '1h 30min'],
  ['1h30', 3_630_000, '1h 30s'],
  ['1 2', 3000, '3s'],
  ['5 min', 300_000, '5min'],
  ['.5s', 500, '500ms'],
  ['2M', 5_259_600_000, '2month'],
  ['1y 3d', 31_816_800_000, '1y 3d'],
  ['400d', 34_560_000_000, '1y 1month 4d 7h 30min'],
  ['1w', 604_800_000, '1w'],
  ['0', 0, '0'],
])('systemd reads %s', (text, ms, shown) => {
  expect(readQuantity(text, systemdSpan)).toBe(ms);
  expect(formatSpan(ms)).toBe(shown);
});

test('seconds are told with their milliseconds', () => {
  expect(formatSpan(3034)).toBe('3.034s');
  expect(formatSpan(61_500)).toBe('1min 1.500s');
});

test('nonsense is no time', () => {
  for (const text of ['', '5x', '1.s', '-5', 'x', 'min']) expect(readQuantity(text, systemdSpan)).toBeUndefined();
  for (const text of ['', '1x', '1m1', '1 m', '-1']) expect(readQuantity(text, gnuDuration)).toBeUndefined();
  for (const text of ['', '1.5h', '1 h', '5x']) expect(readQuantity(text, opensshTime)).toBeUndefined();
});

test('what has no end', () => {
  expect(readQuantity('infinity', systemdSpan)).toBe(Number.POSITIVE_INFINITY);
  expect(readQuantity('inf', gnuDuration)).toBe(Number.POSITIVE_INFINITY);
  expect(readQuantity('infinit', gnuDuration)).toBeUndefined();
});

test('sleep takes fractions, ssh sums in any case', () => {
  expect(readQuantity('.5m', gnuDuration)).toBe(30_000);
  expect(readQuantity('1H30m', opensshTime)).toBe(5_400_000);
});

test('uptime', () => {
  expect(formatUptime(59_000)).toBe('0 min');
  expect(formatUptime(12 * 60_000)).toBe('12 min');
  expect(formatUptime(3 * 3_600_000 + 5 * 60_000)).toBe(' 3:05');
  expect(formatUptime(86_400_000 + 12 * 60_000)).toBe('1 day, 12 min');
  expect(formatUptime(50 * 3_600_000)).toBe('2 days,  2:00');
});
