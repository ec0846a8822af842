import { expect, it } from 'vitest';
import { ACTIONS, buildSite } from './searches/storage';

it('a power cut loses what was not synced', async () => {
  const site = await buildSite({ multipath: false, partition: true, lvm: true, type: 'xfs' });
  await ACTIONS.write(site, 'kept');
  await ACTIONS.sync(site);
  await ACTIONS.write(site, 'lost');
  await ACTIONS.powerCut(site, 'node2');
  expect(await site.files('/mnt')).toEqual({ kept: '1' });
});
