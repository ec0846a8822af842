import { expect, test } from 'vitest';
import { parseXml } from '../../../xml/parse';
import { formatMoment } from './iso8601';
import { ruleTimes } from './rule-times';

const WEDNESDAY_NOON = Date.UTC(2023, 4, 10, 12) / 1000;
const spec = (fields: string) => `<date_expression operation="date_spec"><date_spec ${fields}/></date_expression>`;

test.each([
  [spec('weekdays="6-7"'), ['2023-05-13 00:00:00Z']],
  [spec('hours="9-16"'), ['2023-05-10 17:00:00Z']],
  [spec('monthdays="1" hours="2" minutes="30-45"'), ['2023-06-01 02:30:00Z']],
  [spec('years="2031" months="3"'), ['2031-03-01 00:00:00Z']],
  [spec('hours="22"') + spec('weekdays="7"'), ['2023-05-10 22:00:00Z', '2023-05-14 00:00:00Z', '2023-05-14 22:00:00Z']],
  ['<date_expression operation="in_range" start="2030-01-01" end="2030-01-03"/>', ['2030-01-01 00:00:00Z']],
  ['<date_expression operation="lt" end="2020-01-01"/>', []],
])('%s takes new values at %j', (expressions, times) => {
  const found = ruleTimes([parseXml(`<rule id="r">${expressions}</rule>`)], WEDNESDAY_NOON);
  expect(found.map(({ at }) => formatMoment(at))).toEqual(times);
});
