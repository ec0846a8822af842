import { expect, test } from 'vitest';
import { startWorld } from '../../lab/worlds/worlds';
import { TimelineBranch } from './branch';

test('restored undo steps lengthen a branch, but not the time in which it was watched', async () => {
  const earlier = await startWorld('bare', 1);
  const reloaded = { ...earlier, now: earlier.now + 60_000 };
  const branch = new TimelineBranch([{ world: reloaded, until: Number.POSITIVE_INFINITY }]);

  branch.prepend([earlier]);

  expect([branch.start, branch.unbrokenSince]).toEqual([earlier.now, reloaded.now]);
});
