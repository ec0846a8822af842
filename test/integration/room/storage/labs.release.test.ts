import { expect, test } from 'vitest';
import { catalogue } from '../../changes/attempt';
import { checkWorlds, faultsIn, mistakesIn, solutionOf, viewOf } from './play-lab';

test.for(catalogue.labs)(
  'the storage of $id is drawn as its tools print it',
  { timeout: 600_000 },
  async (lab, { skip }) => {
    const solution = await solutionOf(lab.id);
    const solved = solution.at(-1) ?? expect.unreachable();
    const view = await viewOf(solved);
    if (view.disks.length === 0) skip('it has no shared disk');

    const worlds = [...solution, ...(await faultsIn(lab.id, solved)), ...(await mistakesIn(lab.id))];
    expect(await checkWorlds(worlds)).toBeGreaterThan(0);
  },
);
