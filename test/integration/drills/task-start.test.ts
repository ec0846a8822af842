import { expect, test } from 'vitest';
import { builtInKinds } from '../../../src/drills/tasks/library';
import { drawTask } from '../../../src/drills/tasks/task';
import { taskLab } from '../../../src/drills/tasks/task-lab';
import { readLab } from '../../../src/lab/format/read-lab';
import { harmDone } from '../../../src/lab/grading/unharmed';
import { labWorld } from '../../../src/lab/worlds/lab-world';

test("another attempt's start doesn't make untouched machines look changed", { timeout: 120_000 }, async () => {
  const kind = builtInKinds().find(({ id }) => id === 'operation-timing')!;
  const lab = readLab(null, taskLab(drawTask(kind, 1)));
  const own = await labWorld(lab, 7, async () => lab);
  await labWorld(lab, 1, async () => lab);

  expect(await harmDone({ lab: () => lab }, own)).toBeNull();
});
