import { expect, test } from 'vitest';
import { suggestedPass } from './suggested-pass';

const score = (points: number, passed: boolean) => ({ points, of: 40, passed });

test('a changed grade follows the pass mark', () => {
  expect(suggestedPass(25.5, 40, 70, score(40, true))).toBe(false);
  expect(suggestedPass(28, 40, 70, score(20, false))).toBe(true);
  expect(suggestedPass(28, 40, 70)).toBe(true);
});

test('a paper that failed for a broken rule does not pass by losing a point', () => {
  expect(suggestedPass(29, 40, 70, score(30, false))).toBe(false);
});

test('without a pass mark, points do not decide', () => {
  expect(suggestedPass(10, 40, undefined, score(40, true))).toBe(true);
  expect(suggestedPass(40, 40)).toBe(false);
});
