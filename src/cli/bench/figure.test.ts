import { expect, test } from 'vitest';
import { type Figure, isWithin, slowdownOf } from './figure';

const time = (name: string, value: number): Figure => ({ name, unit: 'ms', value, isCompared: true });
const verdicts = (figure: Figure, earlier: Figure) => slowdownOf(figure, [earlier]).map(isWithin);

test('a time is compared with the same figure of the baseline, whatever counts its name has', () => {
  expect(verdicts(time('50 scenarios', 120), time('44 scenarios', 100))).toEqual([true]);
  expect(verdicts(time('50 scenarios', 150), time('44 scenarios', 100))).toEqual([false]);
});

test('a rate is worse when it is lower', () => {
  expect(verdicts({ ...time('idle', 60), atLeast: true }, time('idle', 100))).toEqual([false]);
  expect(verdicts({ ...time('idle', 200), atLeast: true }, time('idle', 100))).toEqual([true]);
});

test('a figure that the baseline lacks fails, rather than going unchecked', () => {
  expect(verdicts(time('fork', 1), time('save', 1))).toEqual([false]);
});

test('microseconds are not compared, until they add up to more than noise', () => {
  expect(verdicts(time('reset', 0.02), time('reset', 0.01))).toEqual([true]);
  expect(verdicts(time('reset', 0.2), time('reset', 0.01))).toEqual([false]);
});
