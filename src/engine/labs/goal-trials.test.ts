import { expect, test, vi } from 'vitest';
import type { Verdict } from '../../lab/grading/goals';
import { GoalTrials } from './goal-trials';

const reason = { ko: '', en: '' };
const CHECKING: Verdict[] = [{ goal: 'g', verdict: 'unsettled', reason, isChecking: true }];
const MET: Verdict[] = [{ goal: 'g', verdict: 'met', reason }];
const UNMET: Verdict[] = [{ goal: 'g', verdict: 'unmet', reason }];

test('a goal is checking until its first trial ends, and only the newest world waits for the next', async () => {
  const trials = new GoalTrials(() => {});
  const outdated = vi.fn(async () => MET);
  const done = trials.request(CHECKING, async () => MET);
  void trials.request(CHECKING, outdated);
  void trials.request(CHECKING, async () => UNMET);
  expect(trials.complete(CHECKING)).toEqual(CHECKING);
  await done;
  expect(trials.complete(CHECKING)).toEqual(UNMET);
  expect(outdated).not.toHaveBeenCalled();
});

test("a late trial doesn't overrule a goal that has failed meanwhile", async () => {
  const trials = new GoalTrials(() => {});
  const done = trials.request(CHECKING, async () => MET);
  void trials.request(UNMET, async () => UNMET);
  await done;
  expect(trials.complete(UNMET)).toEqual(UNMET);
});
