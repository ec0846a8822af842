import { expect, test } from 'vitest';
import { catalogue, courseLab } from '../../changes/attempt';
import { pictureOf } from './placed';
import { checkWorlds, solutionOf, troubleIn, viewOf } from './play-lab';

test.for(catalogue.labs)(
  'the storage of $id is drawn as its tools print it',
  { timeout: 600_000 },
  async (lab, { skip }) => {
    const solution = await solutionOf(lab.id);
    const solved = solution.at(-1) ?? expect.unreachable();
    const view = await viewOf(solved);
    if (view.disks.length === 0) skip('it has no shared disk');
    if ((await courseLab(lab.id)).lab.subject !== 'storage' && !pictureOf(view)) skip('it keeps the ordinary picture');

    expect(await checkWorlds([...solution, ...(await troubleIn(lab.id, solved))])).toBeGreaterThan(0);
  },
);
