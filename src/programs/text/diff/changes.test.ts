import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changesBetween } from './changes';

function expectToLead(old: string[], recent: string[]): void {
  const result = changesBetween(old, recent).reduceRight(
    (lines, { from, to, newFrom, newTo }) => [
      ...lines.slice(0, from),
      ...recent.slice(newFrom, newTo),
      ...lines.slice(to),
    ],
    old,
  );
  expect(result.join()).toBe(recent.join());
}

test.each([
  [12, 500],
  [4_000, 15],
])(
  'the changes make one text of up to %i lines the other',
  async (maxLength, numRuns) => {
    const text = fc.array(fc.constantFrom(...'abcd'), { maxLength, size: 'max' });
    await fc.assert(fc.property(text, text, expectToLead), { seed: 1, numRuns });
  },
  30_000,
);

test("long texts with little in common don't fill the memory", () => {
  const lines = Array.from({ length: 20_000 }, (_, at) => `${at}`);
  expectToLead(lines, lines.toReversed());
  expect(changesBetween(['x', 'kept', 'y'], [...lines, 'kept', ...lines])).toHaveLength(2);
}, 30_000);
