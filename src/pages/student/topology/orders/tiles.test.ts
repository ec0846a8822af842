import { expect, test } from 'vitest';
import { orderMessages } from './messages';
import { numbered } from './testing';
import { tilesOf } from './tiles';

const t = orderMessages.en;

test('a few orders each get a tile', () => {
  expect(tilesOf(numbered(1, 3), 300, t)).toEqual({ latest: numbered(1, 3) });
});

test.each([0, 90, 300, 2000])('thousands of orders are all accounted for in %i px', (width) => {
  const { pile, latest } = tilesOf(numbered(1, 5000), width, t);
  expect(latest.length).toBeLessThanOrEqual(width / 40);
  expect(pile).toBe(`1–${5000 - latest.length}`);
  expect(latest).toEqual(numbered(5001 - latest.length, 5000));
});

test('a pile with gaps is counted, since a range would claim the missing numbers', () => {
  const { pile, latest } = tilesOf(numbered(2, 200, {}, 2), 200, t);
  expect(pile).toBe(`${100 - latest.length} more`);
});
