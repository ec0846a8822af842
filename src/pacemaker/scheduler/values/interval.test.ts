import { expect, test } from 'vitest';
import { parseInterval } from './interval';

/** The intervals as `crm_simulate` parses them. */
test.each([
  ['20 seconds', 20_000],
  ['2minutes', 120_000],
  ['10MS', 10],
  ['10msx', 10],
  ['1500us', 1],
  ['1h30m', 3_600_000],
  ['3hours', 10_800_000],
  [' 7 ', 7000],
  ['1.5s', 1000],
  ['5m in', 300_000],
  ['10s 5', 10_000],
  ['PT1M30S', 90_000],
  ['P10S', 10_000],
  ['P1M', 2_592_000_000],
  ['P1W', 518_400_000],
  ['P2D', 86_400_000],
  ['P1DT1H', 3_600_000],
  ['P1M2D', 2_678_400_000],
  ['P-1DT1H', 3_600_000],
  ['PT5S x', 5000],
  ['P2Y', 4_294_967_295],
  ...[
    '5x',
    '1d',
    '-5',
    '+5',
    '.',
    '0x10',
    '1-2',
    'P1Y',
    'P1Y1D',
    'P',
    'P10',
    'PT',
    'PT-5S',
    'PT5X',
    'PT1.5S',
    'p1D',
  ].map((text): [string, number] => [text, 0]),
])('%s', (text, ms) => {
  expect(parseInterval(text)).toBe(ms);
});
