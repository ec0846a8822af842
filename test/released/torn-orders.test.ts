import { describe, expect, test } from 'vitest';
import { attachCustomers } from '../../src/analysis/orders/customers';
import { Simulation } from '../../src/simulation/simulation';
import { type, viewOf } from '../integration/orders/shop';
import { exportedWorld } from './exported-world';

const openWorld = () => exportedWorld('1.3.0/torn-orders.json.gz');

describe('a world that 1.3.0 saved with orders on a torn disk', () => {
  test('knows which nodes have an order in memory', () => {
    const order = openWorld().orders?.orders.find(({ id }) => id === '1002');

    expect(order?.lastSeen?.staleCaches).toEqual(['node1', 'node2']);
  });

  test('blames the node that deletes that order, not the two writers', async () => {
    const shop = new Simulation(openWorld());
    attachCustomers(shop.runtime);

    await type(shop, 'node2# rm /srv/shop/orders/1002; sync\nhost# virsh destroy node1\nnode2# sync');

    const order = viewOf(shop).orders.find(({ id }) => id === '1002');
    expect(order?.loss).toMatchObject({ how: 'removed', machine: 'node2' });
  });
});
