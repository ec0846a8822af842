import { expect, test } from 'vitest';
import { findResources } from '../../../src/analysis/facts/primitives';
import { typed, withProgress } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';

const CREATE = `pcs resource create old ocf:pacemaker:Dummy
pcs resource create stray ocf:pacemaker:Dummy
pcs resource create member ocf:pacemaker:Dummy --group mine`;

test.each([
  [undefined, ['member', 'old', 'stray']],
  [['old'], ['member', 'stray']],
  [
    ['old', 'member'],
    ['member', 'stray'],
  ],
])("`for~` gives a group's members, and then what wasn't inherited: %j", async (inherited, ids) => {
  const world = await typed(await startWorld('after-trio', 1), CREATE);
  const found = findResources(withProgress(world, { inherited }), 'Dummy for~mine');

  expect(found?.primitives.map(({ id }) => id)).toEqual(ids);
});
