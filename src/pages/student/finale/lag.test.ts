import { expect, test } from 'vitest';
import { lagsOf } from './lag';

const row = (own: number, author?: number) => ({
  downtime: { ms: own, isDown: false },
  author: author === undefined ? null : { ms: author, isDown: false },
});

test('every slower test counts, by the difference of the rounded figures', () => {
  const rows = [row(51_300, 34_200), row(109_160, 62_940), row(8_000, 7_000), row(0, 9_000), row(30_000)];
  expect(lagsOf(rows)).toEqual([17_100, 46_300]);
});
