import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { followLabOrders } from '../../../src/analysis/orders/lab-orders';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { factsOf } from '../../../src/pages/student/topology/orders/order-facts';
import { Simulation } from '../../../src/simulation/simulation';
import type { OrdersView } from '../../../src/views/orders/order-view';
import { ordersOf } from '../../../src/views/orders/orders';
import { courseLab } from '../changes/attempt';
import { idsIn, openShop, type, viewOf } from './shop';

const SOFA = '1002 1 sofa for Kim, paid, ref 58213';
const STOOLS = '1003 6 stools for Lee, paid, ref 90477';

const solutionOf = (id: string) => readFileSync(`labs/${id}/solution.sh`, 'utf8');

async function follow(id: string) {
  const simulation = Simulation.ofFork((await courseLab(id)).start);
  await type(simulation, 'wait# 1');

  let ledger = followLabOrders(simulation.world);
  simulation.runtime.kernel.subscribe((world) => {
    ledger = followLabOrders(world, ledger, world.cause);
  });
  return { simulation, view: () => ordersOf(simulation.world, ledger) as OrdersView };
}

test.each([
  { id: 'drbd-split-brain', state: 'at-risk', orders: [SOFA, STOOLS], total: 4 },
  {
    id: 'pg-two-primaries',
    state: 'at-risk',
    orders: ['camera', 'piano', 'radio', 'sofa', 'tent', 'toothbrush'],
    total: 9,
  },
] as const)('$id begins with orders $state, and its solution saves them', async ({ id, state, orders, total }) => {
  const { simulation, view } = await follow(id);
  expect(idsIn(view(), state).sort()).toEqual(orders);

  await type(simulation, `${solutionOf(id)}\nwait# 70`);
  expect(view().orders.map((order) => order.state)).toEqual(Array(total).fill('safe'));
});

test('different orders with one file name are each only on their own copy', async () => {
  const { simulation, view } = await follow('drbd-split-brain');
  await type(simulation, 'node1# pcs node standby --wait\nnode2# echo 9 rugs > /var/www/html/orders/1002; sync');

  expect(view().copies.map(({ written }) => written.slice(1))).toEqual([[SOFA, STOOLS], ['1002 9 rugs']]);
});

test('a row has no number while the copies give it different ones', async () => {
  const { simulation, view } = await follow('pg-two-primaries');
  const piano = () => view().orders.find(({ item }) => item === 'piano');
  expect(piano()?.number).toBe(5001);

  const [database] = view().place.split('.');
  await type(
    simulation,
    `node2# echo "INSERT INTO orders VALUES (6001, 'piano')" | su - postgres -c 'psql ${database}'`,
  );
  expect(piano()).toMatchObject({ state: 'safe', number: null });
});

test('torn-disk counts the orders that have a receipt and no file', async () => {
  const { simulation, view } = await follow('torn-disk');
  const states = () => view().orders.map(({ number, state }) => `${number} ${state}`);
  expect(states()).toEqual(['1001 safe', '1002 lost', '1003 safe', '1004 lost', '1005 safe']);

  await type(simulation, 'node1# tar -xf /root/backup.tar -C /srv/orders 1002.txt; sync');
  expect(states()).toEqual(['1001 safe', '1002 safe', '1003 safe', '1004 lost', '1005 safe']);

  await type(simulation, 'node1# rm -f /srv/orders/*; tar -xf /root/backup.tar -C /srv/orders; sync');
  expect(view().costs.lost).toBe(3);
});

test('an overwritten order tells why, and where to look for it', async () => {
  const { simulation, view } = await follow('torn-disk');
  await type(
    simulation,
    `node2# mount /dev/sdb /mnt
node1# echo 'order 1006: 1 rug' > /srv/orders/1006.txt; sync
node2# echo 'order 1007: 1 bed' > /mnt/1007.txt; sync`,
  );
  expect(idsIn(view(), 'lost')).toEqual(['receipt 1002', 'receipt 1004', '1006 1 rug']);

  const lost = view().orders.find(({ number }) => number === 1006) ?? expect.unreachable();
  const facts = factsOf(view(), lost, 0, 'en').map(({ name, text }) => `${name}: ${text}`);

  expect(facts.join('\n')).toMatch(/Cause: node2# mount .*\nRecovery: .*backup/);
});

test('the receipts of pg-lost-orders are unknown while the old primary is off, and lost when it is rebuilt', async () => {
  const { simulation, view } = await follow('pg-lost-orders');
  await type(simulation, 'host# virsh destroy node1');
  expect(view().costs).toMatchObject({ confirmed: 12, unknown: 7, lost: 0 });

  await type(simulation, 'host# virsh start node1; sleep 60');
  expect(view().costs).toMatchObject({ atRisk: 7, lost: 0 });

  await type(simulation, 'node1# rebuild-standby');
  expect(view().orders.flatMap(({ loss }) => loss?.cause?.facts.line ?? [])).toEqual(Array(7).fill('rebuild-standby'));
});

for (const id of ['mariadb-drbd', 'pgsql-drbd', 'gfs2', 'nfs-2025'])
  test(`customers keep their orders across a power cut in the solution of ${id}`, RELEASE_ONLY, async () => {
    const solved = Simulation.ofFork((await courseLab(id)).start);
    await type(solved, `${solutionOf(id)}\nwait# 60`);

    const shop = await openShop(solved.world, 'wait# 200');
    const server = () => viewOf(shop).attempts.at(-1)?.server as string;
    await type(shop, `fault# {kind: power, machine: ${server()}, action: off}\nwait# 120`);

    const { costs, command, copies } = viewOf(shop);
    expect(costs).toMatchObject({ lost: 0, unknown: 0, isWaiting: false });
    expect(costs.archived).toBeGreaterThan(0);

    const { stdout } = await Simulation.ofFork(shop.world).command(server(), command);
    const used = copies.find(({ users }) => users.length > 0);
    expect(stdout.match(/\d{4}/g)).toEqual(used?.written);
  });
