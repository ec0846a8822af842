/** A few fixed rounds of each random search. `npm run fuzz` tries fresh seeds. */
import { describe, expect, it } from 'vitest';
import { STARTS } from './liveness/starts';
import { SEARCHES, type SearchName } from './searches';
import { configurationOf } from './searches/fencing';

const SEEDS: Record<SearchName, readonly number[]> = {
  fencing: [1, 2, 7, 8, 11, 5],
  healing: [1, 2],
  liveness: [...STARTS.keys()],
  storage: [1, 2, 3, 4],
  snapshots: [1, 2],
  commands: [1, 2, 3, 4, 5, 6],
};

describe.each(Object.keys(SEEDS) as SearchName[])('the %s search', (name) => {
  it.each(SEEDS[name])('finds nothing with seed %i', async (seed) => {
    await expect(SEARCHES[name](seed)).resolves.toBeUndefined();
  });
});

it('the seeds of the fencing search cover every node count, kind of fencing and storage stack', async () => {
  const chosen = await Promise.all(SEEDS.fencing.map(configurationOf));
  const values = (key: 'nodes' | 'fencing' | 'storage') => [...new Set(chosen.map((each) => each[key]))].sort();
  expect(values('nodes')).toEqual([2, 3, 4]);
  expect(values('fencing')).toEqual(['levels', 'sbd', 'scsi', 'virsh', 'watchdog', 'xvm']);
  expect(values('storage')).toEqual(['disk', 'drbd', 'gfs2', 'lvm']);
});
