import { expect, test } from 'vitest';
import { strftime, strftimeExtended } from './strftime';

/** A Sunday that belongs to the last ISO week of the year before. */
const TIME = Date.UTC(2023, 0, 1, 0, 4, 5, 67);

test.each([
  ['%c', 'Sun Jan  1 00:04:05 2023'],
  ['%A %B %j %u %w', 'Sunday January 001 7 0'],
  ['%G-W%V %U %W', '2022-W52 01 00'],
  ['%r|%l|%-d|%_m|%^b', '12:04:05 AM|12|1| 1|JAN'],
  ['%%N %Q', '%N %Q'],
])('formats %s', (format, text) => {
  expect(strftime(format, TIME)).toBe(text);
});

test('follows the time zone', () => {
  expect(strftime('%F %T %z %Z', TIME, 'America/New_York')).toBe('2022-12-31 19:04:05 -0500 EST');
});

test('only the extended form has fractions and an offset with a colon', () => {
  expect(strftime('%3N %:z', TIME)).toBe('%3N %:z');
  expect(strftimeExtended('%N %3N %06N %:z', TIME, 'Asia/Seoul')).toBe('067000000 067 067000 +09:00');
});
