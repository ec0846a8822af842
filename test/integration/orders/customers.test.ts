import { describe, expect, test } from 'vitest';
import { attachCustomers, startCustomers, stopCustomers } from '../../../src/analysis/orders/customers';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';
import { CUT, clusterOf, HEAL, idsIn, openShop, type, UNFENCE, viewOf } from './shop';

const DIRECTORY = '/var/www/html/orders';
const SPLIT = `wait# 10\n${UNFENCE}\n${CUT}\nwait# 40`;
const DISCARD = 'drbdadm connect --discard-my-data r0';

const psql = (sql: string) => `su - postgres -c "psql customers -Atc '${sql}'"`;

const orderOf = (shop: Simulation, id = '') => viewOf(shop).orders.find((order) => order.id === id);

describe('losses', () => {
  test('a discarded side loses its orders to that command, and they return when they are copied back', async () => {
    const shop = await openShop(await clusterOf('drbd'), SPLIT);
    stopCustomers(shop.runtime);
    const [first, second] = viewOf(shop).copies;
    const onlyOnNode2 = second?.written.filter((id) => !first?.written.includes(id)) ?? [];
    expect(onlyOnNode2.length).toBeGreaterThan(3);

    await type(
      shop,
      `node2# cp -r ${DIRECTORY} /root; pcs cluster stop --force; drbdadm up r0
node1-2# drbdadm disconnect r0
${HEAL}
node2# ${DISCARD}
node1# drbdadm connect r0; sleep 10`,
    );
    expect(idsIn(viewOf(shop), 'lost')).toEqual(onlyOnNode2);
    expect(orderOf(shop, onlyOnNode2[0])).toMatchObject({
      server: 'node2',
      loss: { how: 'discarded', machine: 'node2', cause: { facts: { line: DISCARD } } },
    });
    expect(parseWorld(shop.save()).orders).toEqual(shop.world.orders);

    await type(shop, `node1# sshpass -p centos scp -o StrictHostKeyChecking=no 'node2:/root/orders/*' ${DIRECTORY}`);
    expect(viewOf(shop).copies[0]?.users).toEqual([{ machine: 'node1', cached: onlyOnNode2 }]);
    expect(viewOf(shop).costs).toMatchObject({ lost: 0, atRisk: onlyOnNode2.length });

    await type(shop, 'node1# sync');
    expect(viewOf(shop).costs).toMatchObject({ lost: 0, atRisk: 0 });
  });

  test('a deletion is blamed on rm, though a later order syncs it', async () => {
    const line = `rm ${DIRECTORY}/1002`;
    const shop = await openShop(await clusterOf('drbd'), `wait# 10\nnode1# ${line}\nnode1# sleep 5`);
    expect(orderOf(shop, '1002')).toMatchObject({ state: 'lost', loss: { cause: { facts: { line } } } });
  });

  test('another file with its name does not bring an order back', async () => {
    const script = `wait# 10\nnode1# cd ${DIRECTORY}; rm 1002 1003; sync; touch 1002; echo other > 1003; sync`;
    const shop = await openShop(await clusterOf('drbd'), script);

    expect(idsIn(viewOf(shop), 'lost')).toEqual(['1002', '1003']);
    expect(viewOf(shop).command).toBe(`grep -ra order ${DIRECTORY}`);
  });

  test('a second writer overwrites an order because of the cut', async () => {
    const shop = await openShop(await clusterOf('lun'), SPLIT);
    const [lost] = idsIn(viewOf(shop), 'lost');
    expect(orderOf(shop, lost)?.loss).toMatchObject({ how: 'overwritten', cause: { kind: 'fault.injected' } });
  });

  test.each([0, 1, 2, 5])('on a torn disk, rm is blamed though the other writer goes on for %i s', async (seconds) => {
    const shop = await openShop(await clusterOf('lun'), SPLIT);
    const line = 'rm /srv/shop/orders/1002; sync';
    expect(orderOf(shop, '1002')?.state).toBe('safe');

    await type(shop, `node2# ${line}\nhost# sleep ${seconds}; virsh destroy node1; sleep 10`);
    expect(orderOf(shop, '1002')?.loss).toMatchObject({ how: 'removed', machine: 'node2', cause: { facts: { line } } });
  });

  test('a deletion is no risk once the mount has gone read-only without writing it', async () => {
    const shop = await openShop(await clusterOf('drbd'), 'wait# 10');
    stopCustomers(shop.runtime);
    await type(shop, `node1# sync; rm ${DIRECTORY}/1002`);
    expect(orderOf(shop, '1002')?.state).toBe('at-risk');

    shop.runtime.transact(({ machines }) => {
      for (const volume of Object.values(machines.node1?.volumes ?? {})) if (volume.disk) volume.failure = 'EROFS';
    });
    await type(shop, 'wait# 1');
    expect(orderOf(shop, '1002')?.state).toBe('safe');
  });

  test('an order that was put back is blamed on its second deletion', async () => {
    const line = `rm ${DIRECTORY}/1002`;
    const script = `wait# 10
node1# mv ${DIRECTORY}/1002 /root; sync
node1# cp /root/1002 ${DIRECTORY}
node1# ${line}`;
    const shop = await openShop(await clusterOf('drbd'), script);

    expect(orderOf(shop, '1002')).toMatchObject({ state: 'lost', loss: { cause: { facts: { line } } } });
  });

  test('an outage costs time and refusals, but no order', async () => {
    const outage = 'node1# pcs resource disable website; sleep 30; pcs resource enable website; sleep 15';
    const { costs } = viewOf(await openShop(await clusterOf('drbd'), outage));

    expect(costs).toMatchObject({ lost: 0, atRisk: 0, isWaiting: false });
    expect(costs.refused).toBeGreaterThan(8);
    expect(Math.abs((costs.waitedMs ?? 0) - 30_000)).toBeLessThanOrEqual(6000);
  });
});

describe('customers', () => {
  test('a reloaded world goes on as the original does, even while an order waits', async () => {
    const shop = await openShop(await clusterOf('drbd'), `wait# 10\n${CUT}\nwait# 2.5`);
    expect(idsIn(viewOf(shop), 'waiting')).toHaveLength(1);

    const reloaded = new Simulation(parseWorld(shop.save()));
    attachCustomers(reloaded.runtime);
    for (const each of [shop, reloaded]) await type(each, 'wait# 60');
    expect(viewOf(reloaded)).toEqual(viewOf(shop));
  });

  test('an order waits no longer than sync does when replication is cut', async () => {
    const shop = await openShop(await clusterOf('drbd'), 'wait# 1');
    await type(
      shop,
      'node1-2# iptables -I INPUT -p tcp --dport 7788 -j DROP; iptables -I OUTPUT -p tcp --dport 7788 -j DROP\nwait# 2.5',
    );
    const [waiting] = idsIn(viewOf(shop), 'waiting');

    const fork = Simulation.ofFork(shop.world);
    await fork.command('node1', 'sync');
    const nextRound = fork.world.now + 3000;

    await shop.runtime.run(nextRound);
    expect(orderOf(shop, waiting)?.state).toBe('at-risk');
  });

  test('they commit as the applications do, also after that has changed', async () => {
    const weakened = Simulation.ofFork(await clusterOf('postgres'));
    const alter = (change: string) => `node1# su - postgres -c "psql shop -c 'ALTER DATABASE shop ${change}'"`;
    await type(weakened, alter('SET synchronous_commit = local'));

    const shop = await openShop(weakened.world, 'node2# iptables -I INPUT -p tcp --sport 5432 -j DROP\nwait# 4');
    expect(viewOf(shop).orders.at(-1)?.state).toBe('at-risk');

    await type(shop, `${alter('RESET ALL')}\nwait# 4`);
    expect(viewOf(shop).orders.at(-1)?.state).toBe('waiting');
  });

  test('a fork gets no orders, and its view stays the same object', async () => {
    const shop = await openShop(await clusterOf('drbd'));
    const before = viewOf(shop);

    const fork = Simulation.ofFork(shop.world);
    await type(fork, 'wait# 60');
    expect(viewOf(fork)).toBe(before);
  });

  test('they never overwrite or archive a file of the user', async () => {
    const script = `node1# cd ${DIRECTORY}; echo edited > 1002; echo order 7 > 7; echo linked > ../mine; ln -s ../mine 1005; mkdir 1006
wait# 200`;
    const shop = await openShop(await startWorld('after-mirror-service', 1), script);
    expect(viewOf(shop).costs.archived).toBeGreaterThan(0);

    const { stdout } = await shop.command('node1', `cd ${DIRECTORY}; cat 1001 1002 7 1005`);
    expect(stdout).toBe('2 chairs for Han\nedited\norder 7\nlinked\n');
  });

  test('they never archive a row of the user', async () => {
    const script = `node1# ${psql('INSERT INTO orders VALUES (7)')}\nwait# 200`;
    const shop = await openShop(await clusterOf('postgres'), script);

    expect(viewOf(shop).costs.archived).toBeGreaterThan(0);
    expect((await shop.command('node1', psql('SELECT id FROM orders WHERE id < 1002'))).stdout).toBe('7\n');
  });

  test('they leave alone a table of the user that has the name of theirs', async () => {
    const shop = Simulation.ofFork(await clusterOf('postgres'));
    await type(
      shop,
      `node1# su - postgres -c 'createdb customers'; ${psql('CREATE TABLE orders (id int, item text)')}`,
    );

    expect(startCustomers(shop.runtime)?.en).toMatch(/table of your own/);
    expect((await shop.command('node1', psql('SELECT count(*) FROM orders'))).stdout).toBe('0\n');
  });

  test('they say why they cannot start, and change nothing', async () => {
    const { runtime, world } = Simulation.ofFork(await startWorld('ready', 1));
    expect(startCustomers(runtime)?.en).toMatch(/need a running service/);
    expect(runtime.world).toBe(world);
  });
});
