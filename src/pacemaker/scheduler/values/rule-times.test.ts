import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseXml } from '../../../xml/parse';
import { formatMoment } from './iso8601';
import { dateHolds } from './rule';
import { ruleTimes } from './rule-times';

const WEDNESDAY_NOON = Date.UTC(2023, 4, 10, 12) / 1000;
const spec = (fields: string) => `<date_expression operation="date_spec"><date_spec ${fields}/></date_expression>`;

test.each([
  [spec('weekdays="6-7"'), ['2023-05-13 00:00:00Z']],
  [spec('hours="9-16"'), ['2023-05-10 17:00:00Z']],
  [spec('monthdays="1" hours="2" minutes="30-45"'), ['2023-06-01 02:30:00Z']],
  [spec('minutes="30-45"'), ['2023-05-10 12:30:00Z']],
  [spec('hours="9-16" minutes="0-14"'), ['2023-05-10 12:15:00Z']],
  [spec('seconds="20-39"'), ['2023-05-10 12:00:20Z']],
  [
    `${spec('minutes="30"')}<date_expression operation="in_range" start="2030-01-01 07:10:00Z" end="2030-01-01 07:50:00Z"/>`,
    ['2023-05-10 12:30:00Z', '2030-01-01 07:10:00Z', '2030-01-01 07:30:00Z'],
  ],
  [spec('years="2031" months="3"'), ['2031-03-01 00:00:00Z']],
  [spec('hours="22"') + spec('weekdays="7"'), ['2023-05-10 22:00:00Z', '2023-05-14 00:00:00Z', '2023-05-14 22:00:00Z']],
  ['<date_expression operation="in_range" start="2030-01-01" end="2030-01-03"/>', ['2030-01-01 00:00:00Z']],
  ['<date_expression operation="lt" end="2020-01-01"/>', []],
])('%s takes new values at %j', (expressions, times) => {
  const found = ruleTimes([parseXml(`<rule id="r">${expressions}</rule>`)], WEDNESDAY_NOON);
  expect(found.map(({ at }) => formatMoment(at))).toEqual(times);
});

test('the first turn of a date_spec is the one that trying every second finds', async () => {
  const TRIED_SECONDS = 2 * 3600;
  const range = (name: string, least: number, most: number) =>
    fc.option(
      fc
        .tuple(fc.integer({ min: least, max: most }), fc.integer({ min: least, max: most }))
        .map((ends) => `${name}="${Math.min(...ends)}-${Math.max(...ends)}"`),
      { nil: '', freq: 2 },
    );
  const fields = fc.tuple(range('hours', 10, 14), range('minutes', 0, 59), range('seconds', 0, 59));
  const property = fc.property(fields, fc.nat(3599), (ranges, offset) => {
    const now = WEDNESDAY_NOON + offset;
    const expression = parseXml(spec(ranges.join(' ')));
    const present = dateHolds(expression, { now });
    let turn = now + 1;
    while (turn < now + TRIED_SECONDS && dateHolds(expression, { now: turn }) === present) turn++;
    const [first] = ruleTimes([parseXml(`<rule id="r">${spec(ranges.join(' '))}</rule>`)], now);
    expect(Math.min(first?.at ?? Number.POSITIVE_INFINITY, now + TRIED_SECONDS)).toBe(turn);
  });
  await fc.assert(property, { seed: 4, numRuns: 20 });
});
