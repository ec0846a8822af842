import { expect, test } from 'vitest';
import type { World } from '../../../src/world/world';
import { clusterOf, openShop, type, viewOf } from './shop';

const directoryOf = ({ orders }: World) => orders?.place.directory;

test.each(['lun', 'drbd'] as const)(
  'on a full file system (%s), no order is confirmed until there is room',
  async (kind) => {
    const shop = await openShop(await clusterOf(kind));
    const folder = `${directoryOf(shop.world)}/..`;
    await type(shop, `node1-2# mountpoint -q ${folder} && dd if=/dev/zero of=${folder}/filler bs=4K\nwait# 5`);
    const { confirmed } = viewOf(shop).costs;

    await type(shop, 'wait# 30');
    expect(viewOf(shop).costs).toMatchObject({ confirmed, isWaiting: true });
    expect(shop.world.orders?.attempts.at(-1)).toMatchObject({ outcome: 'refused', error: 'No space left on device' });

    await type(shop, `node1-2# rm -f ${folder}/filler\nwait# 10`);
    expect(viewOf(shop).costs.confirmed).toBeGreaterThan(confirmed);
  },
);
