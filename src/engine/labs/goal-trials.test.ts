import { expect, test, vi } from 'vitest';
import type { Verdict } from '../../lab/grading/goals';
import type { World } from '../../world/world';
import { GoalTrials } from './goal-trials';

const worldWith = (power: string) => ({ now: 0, machines: { node1: { power } } }) as unknown as World;
const WORLD = worldWith('running');
const reason = { ko: '', en: '' };
const CHECKING: Verdict[] = [{ goal: 'g', verdict: 'unsettled', reason, isChecking: true }];
const MET: Verdict[] = [{ goal: 'g', verdict: 'met', reason }];
const UNMET: Verdict[] = [{ goal: 'g', verdict: 'unmet', reason }];

test('a goal is checking until its first trial ends, and only the newest world waits for the next', async () => {
  const trials = new GoalTrials(() => {});
  const outdated = vi.fn(async () => MET);
  const done = trials.request(WORLD, CHECKING, async () => MET);
  void trials.request(WORLD, CHECKING, outdated);
  void trials.request(WORLD, CHECKING, async () => UNMET);
  expect(trials.complete(CHECKING)).toEqual(CHECKING);
  await done;
  expect(trials.complete(CHECKING)).toEqual(UNMET);
  expect(outdated).not.toHaveBeenCalled();
});

test("a late trial doesn't overrule a goal that has failed meanwhile", async () => {
  const trials = new GoalTrials(() => {});
  const done = trials.request(WORLD, CHECKING, async () => MET);
  void trials.request(WORLD, UNMET, async () => UNMET);
  await done;
  expect(trials.complete(UNMET)).toEqual(UNMET);
});

test('a pass outlasts idling, but is checking again after a change', async () => {
  const trials = new GoalTrials(() => {});
  await trials.request(WORLD, CHECKING, async () => MET);
  const idled = trials.request({ ...WORLD, now: 5_000 }, CHECKING, async () => MET);
  expect(trials.complete(CHECKING)).toEqual(MET);
  await idled;
  const changed = trials.request(worldWith('off'), CHECKING, async () => UNMET);
  expect(trials.complete(CHECKING)).toEqual(CHECKING);
  await changed;
  expect(trials.complete(CHECKING)).toEqual(UNMET);
});

test('a pass that arrives after its world has changed is never shown', async () => {
  const shown: (readonly Verdict[])[] = [];
  const trials: GoalTrials = new GoalTrials(() => shown.push(trials.complete(CHECKING)));
  const done = trials.request(WORLD, CHECKING, async () => MET);
  void trials.request(worldWith('off'), CHECKING, async () => UNMET);
  await done;
  expect(shown).toEqual([CHECKING, UNMET]);
});
