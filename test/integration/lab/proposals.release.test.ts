import { expect, test } from 'vitest';
import { labCatalogue, readLabFiles } from '../../../src/cli/labs';
import { type Lab, readLab } from '../../../src/lab/format/read-lab';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { addProposals } from '../../../src/pages/studio/add-proposals';
import { blankLab } from '../../../src/pages/studio/drafts/blank';
import { proposePromises } from '../../../src/pages/studio/sandbox/promises';
import { propose, solvedBy } from '../../../src/pages/studio/sandbox/proposals';

const SLOW = { timeout: 600_000 };
const course = labCatalogue();

async function proposedFor(lab: Lab) {
  const start = await labWorld(lab, 1, (id) => course.lab(id));
  const { steps } = lab.solutions[0]!;
  const goals = (await propose(start, start, steps)).filter(({ recommended }) => recommended);
  return { start, steps, goals };
}

for (const { id } of course.labs)
  test(`the studio proposes valid goals for the solution of ${id}`, SLOW, async () => {
    const { steps, goals } = await proposedFor(await course.lab(id));
    const blank = blankLab();
    const source = addProposals(blank['lab.yaml']!, goals, steps, [])!;
    expect(readLab(null, { ...blank, 'lab.yaml': source }).goals).not.toEqual([]);
  });

test('the studio proposes the effects of growing a volume, and the promises that are kept', SLOW, async () => {
  const { start, steps, goals } = await proposedFor(readLab(null, readLabFiles('test/cases/promises/grow-volume')));
  expect(goals.map(({ name }) => name)).toEqual([
    'luns',
    'target saved',
    'iscsi disks',
    'pvs data',
    'size data/www',
    'spare-disks',
  ]);

  const promises = await proposePromises(await solvedBy(steps, start), goals);
  expect(promises.map(({ promise }) => promise)).toMatchObject([
    { keepsWrites: '192.168.90.200', under: ['power-off', 'kill'] },
    { keepsGoals: 'all', under: ['restart'] },
  ]);
});
