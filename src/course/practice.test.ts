import { expect, test } from 'vitest';
import { drillOfCode } from '../drills/code';
import { lessonCode } from '../drills/lesson-code';
import { builtInCauses } from '../drills/library';
import { builtInKinds, taskOfCode } from '../drills/tasks/library';
import { PARTS } from './contents';
import { PRACTICE } from './practice';

const SEEDS = [1, 2, 3, 4, 5, 6];

const idsOf = (list: readonly { id: string }[]) => list.map(({ id }) => id).sort();

test('every kind of task and every cause has one lesson in content/course/practice.yaml', () => {
  expect(idsOf(PRACTICE.filter(({ form }) => form === 'task'))).toEqual(idsOf(builtInKinds()));
  expect(idsOf(PRACTICE.filter(({ form }) => form === 'drill'))).toEqual(idsOf(builtInCauses()));
});

test("a unit's last drill doesn't repeat one that follows a chapter", () => {
  const earlier = idsOf(PRACTICE.filter(({ form, isOnPath }) => form === 'drill' && isOnPath));

  expect(PARTS.flatMap(({ ticket }) => ticket).filter((cause) => earlier.includes(cause))).toEqual([]);
});

test.each(PRACTICE.filter(({ requirement }) => requirement))('$id is drawn with $requirement', (practice) => {
  for (const seed of SEEDS)
    expect(taskOfCode(lessonCode({ ...practice, seed }))?.requirement.id).toBe(practice.requirement);
});

test('an early drill is drawn on a cluster without shared storage', () => {
  for (const seed of SEEDS)
    expect(drillOfCode(builtInCauses(), lessonCode({ form: 'drill', id: 'not-enabled', seed }))?.base).toBe('web');
});
