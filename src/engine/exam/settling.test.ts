import { expect, test } from 'vitest';
import type { Verdict } from '../../lab/grading/goals';
import { asTranslated } from '../../text/translated';
import { isBehind } from './settling';

const graded = (verdict: Verdict['verdict']) => [{ goal: 'back', verdict, reason: asTranslated('') }];

test.each([
  ['met', 'unsettled', true],
  ['met', 'unmet', true],
  ['met', 'met', false],
  ['unmet', 'unsettled', true],
  ['unmet', 'unmet', false],
  ['unmet', 'met', false],
  ['unsettled', 'unsettled', false],
] as const)('a goal that is %s in the copy and %s in the cluster is waited for: %s', (copy, own, waits) => {
  expect(isBehind({ now: 30_000, verdicts: graded(copy) }, graded(own), 10_000)).toBe(waits);
});

test('a cluster that has gone another way than the copy is not waited for', () => {
  expect(isBehind({ now: 30_000, verdicts: graded('met') }, graded('unsettled'), 40_000)).toBe(false);
});
