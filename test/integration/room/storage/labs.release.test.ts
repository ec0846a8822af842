import { expect, test } from 'vitest';
import { sessionsOf } from '../../../../src/servers/iscsid/state';
import type { World } from '../../../../src/world/world';
import { catalogue } from '../../changes/attempt';
import { checkWorlds, faultsIn, mistakesIn, solutionOf, viewOf } from './play-lab';

/** A DRBD mirror is no shared disk: each machine has its own. */
const usersOfSharedDisks = ({ machines }: World) =>
  Object.values(machines)
    .filter((machine) => sessionsOf(machine).some(({ disks }) => disks.length > 0))
    .map(({ name }) => name);

test.for(catalogue.labs)('the storage of $id is drawn as its tools print it', { timeout: 600_000 }, async (lab) => {
  const solution = await solutionOf(lab.id);
  const solved = solution.at(-1) ?? expect.unreachable();
  const view = await viewOf(solved);
  if (view.disks.length === 0) return expect(usersOfSharedDisks(solved)).toEqual([]);

  const worlds = [...solution, ...(await faultsIn(lab.id, solved)), ...(await mistakesIn(lab.id))];
  expect(await checkWorlds(worlds)).toBeGreaterThan(0);
});
