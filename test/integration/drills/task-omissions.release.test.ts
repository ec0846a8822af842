/** `task new` recommends `lab check`, which demands more than `task check`: that no step can be left out. */
import { expect, test } from 'vitest';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { drawTask } from '../../../src/drills/tasks/task';
import { taskLab } from '../../../src/drills/tasks/task-lab';
import { readLab } from '../../../src/lab/format/read-lab';
import { prove } from '../../../src/lab/prover/prover';

const SLOW = { timeout: 900_000 };
const TASKS = builtInKinds().flatMap((kind) =>
  kind.requirements.map((requirement, at) => ({
    ...drawTask(kind, 1, kind.bases[at % kind.bases.length]),
    requirement,
  })),
);

test.each(TASKS)('each step of $kind.id $requirement.id is needed or a precaution', SLOW, async (task) => {
  const lab = readLab(null, taskLab(task));
  const { findings } = await prove(lab, { find: async () => lab, only: ['solution', 'expressions', 'omission'] });

  expect(findings.map(({ kind }) => kind)).toContain('omission');
  expect(findings.filter(({ holds }) => !holds)).toEqual([]);
});
