import { expect, test } from 'vitest';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { reportChanges } from '../../../src/explain/changes/report-changes';
import type { World } from '../../../src/world/world';
import { catalogue, courseLab, drawnTask, type Exercise, workOf } from './attempt';

/** A student's run has other times and random numbers than the one that it is compared with. */
async function changesOfSolution(exercise: Exercise): Promise<string[]> {
  const start: World = { ...exercise.start, random: [5, 6, 7, 8] };
  const work = workOf({ ...exercise, start }, 'wait# 7\n…\nwait# 120');

  const { changes } = await reportChanges(exercise.lab, work, { start: exercise.start });
  return changes.map(({ command, text }) => `${command} → ${text.en}`);
}

test.each(catalogue.labs.map(({ id }) => id))('the solution of the lab %s shows no other change', async (id) => {
  expect(await changesOfSolution(await courseLab(id))).toEqual([]);
});

test.each(builtInKinds().map(({ id }) => id))('the solution of the task %s shows no other change', async (id) => {
  expect(await changesOfSolution(await drawnTask(id))).toEqual([]);
});
