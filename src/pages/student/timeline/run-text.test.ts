import { expect, test } from 'vitest';
import type { RunView } from '../../../engine/retry/retry-view';
import { countsUnequally } from './run-text';

const run = (from: number, end: number, costs?: object) => ({ account: { from }, end, costs }) as RunView;

test('order counts are called unequal only if runs with customers differ in length', () => {
  expect(countsUnequally(run(0, 30_000, {}), run(0, 45_000, {}))).toBe(true);
  expect(countsUnequally(run(0, 30_000, {}), run(15_000, 45_200, {}))).toBe(false);
  expect(countsUnequally(run(0, 30_000), run(0, 45_000))).toBe(false);
});
