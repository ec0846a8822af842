import { expect, test } from 'vitest';
import { labWorld } from '../worlds/lab-world';
import { grade } from './goals';
import { restarted } from './restart';
import { condition, tinyLab } from './testing';

const FINISHED = { gradeAfterRestart: true, world: 'bare' };

const part = (name: string, holds: boolean) => ({ ...condition(holds, `No ${name}.`), part: name });

async function gradeUntouched(goals: readonly object[]) {
  const lab = tinyLab(goals, FINISHED);
  return grade(lab, await restarted(await labWorld(lab, 1, async () => lab)));
}

test('each part earns an equal share, but none without the main part', async () => {
  const parts = [part('a', true), part('a', false), part('b', true), part('c', false)];
  const [half, none] = await gradeUntouched([true, false].map((main) => ({ checks: [...parts, condition(main)] })));

  expect(half).toMatchObject({ verdict: 'unmet', credit: 0.5, reason: { en: 'No a. No c.' } });
  expect([none?.verdict, none?.credit]).toEqual(['unmet', undefined]);
});

test('a repair helps the goals that depend on it, and not its own', async () => {
  const succeeds = 'node1# test -e /root/repaired';
  const repair = [{ when: 'true', machine: 'node1', command: 'touch /root/repaired' }];

  expect(await gradeUntouched([{ succeeds, repair }, { succeeds }, { succeeds: 'node1# false' }])).toMatchObject([
    { verdict: 'unmet' },
    { verdict: 'met', isAfterRepair: true },
    { verdict: 'unmet' },
  ]);
});

test.each([
  [{}, /needs grading after a restart/],
  [FINISHED, /every check has a part/],
])('a goal with only a named part is refused in a lab with %j', (fields, message) => {
  expect(() => tinyLab([{ checks: [part('a', true)] }], fields)).toThrow(message);
});
