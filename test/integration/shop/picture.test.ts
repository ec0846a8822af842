import { expect, test } from 'vitest';
import { askForOrders, reportOf, startOrdering } from '../../../src/analysis/shop/customers';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { ShopWatch } from '../../../src/engine/orders/shop-watch';
import type { PublicView } from '../../../src/engine/view';
import { breakDisk } from '../../../src/faults/hardware';
import { equipmentIn, sceneOf } from '../../../src/pages/student/topology/scene/scene';
import { statementsOf } from '../../../src/pages/student/topology/statements/statements';
import { isHeadline, titleOf } from '../../../src/pages/student/topology/statements/titles';
import { Simulation } from '../../../src/simulation/simulation';
import { downtimeAt } from '../../../src/views/account/account-view';
import { accountOfRun } from '../../../src/views/account/accounts';
import type { World } from '../../../src/world/world';
import { CUT, type Design, openShop, play, SHOP, worldOf } from './designs';

function pictureOf(world: World, watch = new ShopWatch(), earlier: World[] = []) {
  const view: PublicView = { ...sceneViewOf(world, earlier), orders: watch.ordersIn(world, SHOP, null) };
  const { clients, stores, sections } = sceneOf(view);
  const lead = statementsOf(view).find(isHeadline);

  return {
    headline: lead && titleOf(lead, 'en'),
    machines: equipmentIn(sections).map(({ key }) => key),
    customers: clients.map(({ targets, isServed }) => `${targets}${isServed ? '' : ' ✗'}`),
    disks: stores.map(({ machine, writers, orders }) => `${machine}: ${orders?.written.length} from ${writers}`),
  };
}

test.each([
  ['server', ['node1'], ['node1: 3 from node1']],
  ['file', ['node1'], ['node1: 3 from node1']],
  ['hidden', ['node1', 'node3'], ['node3: 3 from node3,node1']],
  ['drbd', ['node1', 'node2'], ['node1: 3 from node1', 'node2: 3 from ']],
  ['san', ['node1', 'node2', 'node3', 'node4'], ['node3: 3 from node3,node1', 'node4: 3 from ']],
  ['replication', ['node1', 'node2'], ['node1: 3 from node1', 'node2: 3 from ']],
] as const)(
  'the live picture of %s has the real orders on the disks that hold them',
  async (design, machines, disks) => {
    const picture = pictureOf(await worldOf(design));

    expect(picture).toMatchObject({ customers: ['node1'], disks });
    expect(picture.machines.toSorted()).toEqual(machines);
  },
);

test.each([
  ['', 'node1 takes orders', 'node1: 3 from node1'],
  ['host# curl -d item=2001-book http://192.168.90.200/', 'node1 takes orders', 'node1: 4 from node1'],
  ['node1# systemctl stop httpd', 'node1 refuses customers’ connections', 'node1: 3 from '],
  ['node1# systemctl stop postgresql', 'node1 answers orders with HTTP 503', 'node1: 3 from '],
  [
    `node1# su - postgres -c "psql shop -c 'DELETE FROM orders WHERE id = 1'"`,
    'A confirmed order is lost',
    'node1: 2 from node1',
  ],
])('one server, after “%s”: %s', async (script, headline, disk) => {
  const simulation = Simulation.ofFork(await worldOf('server'));
  const watch = new ShopWatch();
  pictureOf(simulation.world, watch);
  await play(simulation, script);

  expect(pictureOf(simulation.world, watch)).toMatchObject({ headline, disks: [disk] });
});

test('until the customers have tried the shop, the headline does not miss a cluster', async () => {
  const view: PublicView = { ...sceneViewOf(await worldOf('server'), []), awaitsCustomers: true };

  expect(statementsOf(view).find(isHeadline)?.kind).toBe('checking');
});

async function replayed(design: Design, script: string) {
  const simulation = await openShop(design);
  const start = simulation.world;
  await play(simulation, script);
  askForOrders(simulation.runtime);

  return pictureOf(simulation.world, undefined, [start]);
}

test('an order that was placed by hand is confirmed in a trial too, and missed when it is gone', async () => {
  const simulation = Simulation.ofFork(await worldOf('server'));
  await play(simulation, 'host# curl -d item=2001-book http://192.168.90.200/');
  startOrdering(simulation.runtime, SHOP);

  const { orders } = new ShopWatch().ordersIn(simulation.world, SHOP, null);
  expect(orders.find(({ id }) => id === '2001-book')).toMatchObject({ state: 'safe' });

  await play(simulation, `node1# su - postgres -c "psql shop -c 'DELETE FROM orders WHERE id = 4'"`);
  askForOrders(simulation.runtime);
  expect(reportOf(simulation.world).lost).toEqual(['2001-book']);
});

test('a replay counts the time in which the shop can be read but takes no order', async () => {
  const simulation = await openShop('server');
  const moments: [World, ...World[]] = [simulation.world];

  for (const value of ['on', 'off']) {
    await play(
      simulation,
      `node1# su - postgres -c "psql shop -c 'ALTER ROLE apache SET default_transaction_read_only = ${value}'"`,
    );
    askForOrders(simulation.runtime);
    moments.push(simulation.world);
    await play(simulation, 'wait# 20');
  }

  expect(downtimeAt(accountOfRun(moments), simulation.world.now)?.ms).toBeGreaterThanOrEqual(20_000);
});

test('both sides of a split have their own customer', async () => {
  expect(await replayed('unfenced', `${CUT}\nwait# 60`)).toMatchObject({
    headline: 'Both nodes took orders',
    customers: ['node1', 'node2'],
  });
});

test('a dead disk is unreadable, and its mirror still has the orders', async () => {
  const simulation = await openShop('drbd');
  simulation.runtime.transact((world) => breakDisk(world, 'node1', 'sdb'));
  await play(simulation, 'wait# 20');

  const { copies, costs } = new ShopWatch().ordersIn(simulation.world, SHOP, null);
  expect(copies.map(({ unreadable }) => unreadable)).toEqual(['damaged', undefined]);
  expect(costs).toMatchObject({ lost: 0, unknown: 0 });
});

test('a list that has grown over a failover is no wrong page', async () => {
  const { headline, customers } = await replayed('drbd', 'host# virsh destroy node1\nwait# 60');

  expect(headline).not.toMatch(/wrong content|lost|missing/);
  expect(customers).toEqual(['node2']);
});
