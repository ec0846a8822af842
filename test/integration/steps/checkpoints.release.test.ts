// What a student finds at the checkpoints of the whole course, in both editions.
import { expect, test } from 'vitest';
import { observe } from '../../../src/analysis/judge/observe';
import { labCatalogue } from '../../../src/cli/labs';
import { unmetVisibleGoals } from '../../../src/lab/grading/goals';
import { nextHint } from '../../../src/lab/grading/hints';
import { missingHints } from '../../../src/lab/prover/missing-hints';
import { labServiceOf } from '../../../src/views/lab-service';
import { waitsOf } from '../../../src/views/waits';

const course = labCatalogue();
const slides = course.parts.filter(({ kind }) => kind === 'slides');
const SLOW = { timeout: 900_000 };

test.each(slides)('$id: each goal has a hint with a command', SLOW, async ({ id }) => {
  const loaded = await course.load(id);
  const { lab } = loaded;
  const start = await loaded.start(1);
  const open = await unmetVisibleGoals(lab, start);

  expect(missingHints(lab)).toEqual([]);
  expect(open).not.toEqual([]);
  for (const { goal } of open) expect.soft((await nextHint(lab, start, goal))?.command, goal).toBeTruthy();
});

test("no timer shows the grace period of the NFS demonstration's deleted server", SLOW, async () => {
  const start = await (await course.load('whole-course--nfs')).start(1);

  expect(start.queue.map(({ type }) => type)).toContain('nfs.grace');
  expect(waitsOf(start, [])).toEqual([]);
});

test.each([
  ['nfs', { kind: 'unconfigured', hasEarlier: true }],
  ['scores', { kind: 'unconfigured' }],
])('%s: the missing service is told from any earlier ones', SLOW, async (step, lack) => {
  const start = await (await course.load(`whole-course--${step}`)).start(1);
  const declared = { endpoints: [], resources: ['not_built'], reachable: [], pinged: [] };

  expect(labServiceOf(observe(start), declared).lacks).toEqual([lack]);
});
