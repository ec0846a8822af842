// The expectations come from the fields of a goal in docs/reference/lab-yaml.md.
import { describe, expect, test } from 'vitest';
import { startWorld } from '../worlds/worlds';
import { grade, gradeQuickly, latchedGoalsMet, newlyReached, probeLatchedGoals, unmetRequiredGoals } from './goals';
import { recordReached } from './reached';
import { condition, tinyLab, typed, withProgress } from './testing';

const world = await startWorld('ready', 1);
const YES = condition(true);
const NO = condition(false);
const probe = (run: string) => ({ probe: { machine: 'node1', run }, otherwise: 'No.' });

test.each([
  [[true, true], false, 'met', '', undefined],
  [[true, false], false, 'unmet', 'Check 1', undefined],
  [[false, true], false, 'unmet', 'Check 0', undefined],
  [[true, false, true, true], true, 'unmet', 'Check 1', 0.75],
  [[false, true, false, false], true, 'unmet', 'Check 0', 0.25],
  [[false, false], true, 'unmet', 'Check 0', 0],
])('a goal with the checks %j (partial: %s) is %s', async (results, partial, verdict, reason, credit) => {
  const checks = results.map((holds, at) => condition(holds, `Check ${at}`));
  const [graded] = await grade(tinyLab([{ checks, partial }]), world);
  expect([graded?.verdict, graded?.reason.en, graded?.credit]).toEqual([verdict, reason, credit]);
});

test.each([
  ['true', 1, 'unsettled'],
  ['true', 0, 'unmet'],
  ['false', 1, 'unmet'],
])('a failing goal with settling %s and %i ms left is %s', async (settling, left, verdict) => {
  const timed = withProgress(world, { deadline: world.now + left });
  expect(await grade(tinyLab([{ checks: [NO], settling }]), timed)).toMatchObject([{ verdict }]);
});

test('only required goals hold the exam back, also while they settle', async () => {
  const lab = tinyLab([{ checks: [YES] }, { checks: [NO], settling: 'true' }, { checks: [NO], level: 'extended' }]);
  expect(unmetRequiredGoals(lab, await grade(lab, world))).toMatchObject([{ goal: 'g1' }]);
});

test('a breach, even at time zero, fails its own guard for good', async () => {
  const guards = ['1 == 1', '2 == 2'].map((always) => ({
    guard: true,
    settling: 'true',
    checks: [{ always, otherwise: 'No.' }],
  }));
  const breached = withProgress(world, { invariants: [{ condition: '1 == 1' }, { condition: '2 == 2', brokenAt: 0 }] });
  const verdicts = await grade(tinyLab([...guards, { checks: [YES] }]), breached);
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(['met', 'unmet', 'met']);
});

describe('a slow check', () => {
  const failing = { fenceable: 'all' };

  test.each([
    ['follows the quick ones', { checks: [failing, YES] }, 'unsettled', undefined],
    ['is left out after a quick one has failed', { checks: [failing, NO] }, 'unmet', undefined],
    ['is not put off in a latched goal', { checks: [YES, failing], latched: true }, 'unmet', undefined],
    ['costs its share of the credit', { checks: [NO, YES, failing, YES], partial: true }, 'unsettled', 0.5],
  ])('%s', async (_, goal, quickly, credit) => {
    const lab = tinyLab([{ checks: [YES] }, goal]);
    expect(await gradeQuickly(lab, world)).toMatchObject([{ verdict: 'met' }, { verdict: quickly }]);

    const [, graded] = await grade(lab, world);
    expect([graded?.verdict, graded?.credit]).toEqual(['unmet', credit]);
  });
});

describe('latching', () => {
  test.each([
    [true, { reached: { g0: 0 } }, 'met'],
    [false, { reached: { g0: 0 } }, 'unmet'],
    [true, { reached: { other: 0 } }, 'unmet'],
    [true, { reached: { g0: 0 }, id: 'other' }, 'unmet'],
  ])('a failing goal (latched: %s) after %j is %s', async (latched, progress, verdict) => {
    expect(await grade(tinyLab([{ checks: [NO], latched }]), withProgress(world, progress))).toMatchObject([
      { verdict },
    ]);
  });

  const latched = [YES, probe('true'), NO, probe('false')].map((check) => ({
    latched: true,
    settling: 'true',
    checks: [YES, check],
  }));
  const lab = tinyLab([...latched, { checks: [YES] }]);

  test('takes every check of a goal', async () => {
    expect(latchedGoalsMet(lab, world)).toEqual(['g0']);
    expect(await probeLatchedGoals(lab, world)).toEqual(['g0', 'g1']);
    expect(await newlyReached(lab, world)).toEqual(['g0', 'g1']);
  });

  test.each([
    ['tiny', { g0: 0, g1: world.now }],
    ['other', { g0: world.now, g1: world.now }],
  ])('keeps the first time within one lab: %s', (id, reached) => {
    const draft = withProgress(world, { reached: { g0: 0 } });
    recordReached(draft, id, ['g0', 'g1']);
    expect(draft.lab).toEqual({ id, reached });
  });
});

test('gradeAfterRestart grades nothing before the finish, and then what has outlasted the restart', async () => {
  const goals = ['/etc/mark', '/run/mark'].map((path) => ({ succeeds: `node2# test -e ${path}`, settling: 'true' }));
  const lab = { ...tinyLab(goals), gradeAfterRestart: true };
  const handedIn = await typed(world, 'touch /etc/mark /run/mark', 'node2');

  expect(await grade(lab, handedIn)).toMatchObject([{ verdict: 'unsettled' }, { verdict: 'unsettled' }]);
  expect(await grade(lab, withProgress(world, { handedIn }))).toMatchObject([{ verdict: 'met' }, { verdict: 'unmet' }]);
});
