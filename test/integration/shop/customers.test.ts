import { describe, expect, test } from 'vitest';
import { askForOrders, placeOrders, reportOf, startOrdering } from '../../../src/analysis/shop/customers';
import { needsOf } from '../../../src/analysis/shop/needs';
import { Simulation } from '../../../src/simulation/simulation';
import { CUT, openShop, play, SHOP, worldOf } from './designs';

async function reportAfter(design: Parameters<typeof openShop>[0], script: string) {
  const simulation = await openShop(design);
  await play(simulation, script);
  askForOrders(simulation.runtime);

  const { servers = [], orders = [] } = simulation.world.shop ?? {};
  return { ...reportOf(simulation.world), servers, confirmed: orders.length, now: simulation.world.now };
}

const page = (source: string) => `node1# echo '${source}' > /var/www/html/index.php`;

describe('on one server', () => {
  test('orders are confirmed, and are rows of the shop’s own table', async () => {
    const simulation = await openShop('server');
    const { stdout } = await simulation.command(
      'node1',
      `su - postgres -c "psql -At shop -c 'SELECT item FROM orders'"`,
    );

    expect(stdout.trim().split('\n')).toEqual(simulation.world.shop?.orders.map(({ name }) => name));
    expect(reportOf(simulation.world)).toMatchObject({ waitingSince: null, lost: [] });
    expect(simulation.world.shop?.orders).toHaveLength(6);
  });

  test.each([
    ['node1# systemctl stop httpd', 'refused'],
    ['node1# pkill -STOP httpd', 'no-answer'],
    ['node1# systemctl stop postgresql', 'http-error'],
    ['node1# firewall-cmd --remove-service=http', 'prohibited'],
    ['node1# iptables -I INPUT -p tcp --dport 80 -j DROP', 'timeout'],
    ['node1# ip addr del 192.168.90.200/24 dev eth0; ip addr add 192.168.90.200/24 dev eth1', 'no-route'],
    ['host# virsh suspend node1', 'no-route'],
    [page('Thank you for your order: 1001-tea'), 'not-confirmed'],
  ])('%s closes the shop: %s', async (script, kind) => {
    expect(await reportAfter('server', `${script}\nwait# 6`)).toMatchObject({ servers: [], lastFailure: { kind } });
  });

  test('a wait counts from the first order that fails', async () => {
    const { now, waitingSince } = await reportAfter('server', 'node1# systemctl stop httpd\nwait# 30');

    expect(now - (waitingSince ?? now)).toBeGreaterThan(25_000);
  });

  test('a second machine with the address closes the shop for those who reach it', async () => {
    const report = await reportAfter('server', 'node2# ip addr add 192.168.90.200/24 dev eth0');

    expect(report).toMatchObject({ servers: ['node1'], lastFailure: { kind: 'refused', machine: 'node2' } });
    expect(report.waitingSince).not.toBeNull();
  });

  test('an order that is written but not confirmed keeps its number', async () => {
    const simulation = await openShop('file');
    await play(
      simulation,
      `node1# sed -i 's/echo $_POST.*/http_response_code(500);/' /var/www/html/index.php\nwait# 20`,
    );

    const { stdout } = await simulation.command('node1', 'cat /var/www/orders');
    const numbers = stdout.match(/\d+/g) ?? [];
    expect(numbers.length).toBeGreaterThan(simulation.world.shop?.orders.length ?? 0);
    expect(new Set(numbers).size).toBe(numbers.length);
  });

  test('a page that confirms orders without keeping them loses all but those that it lists', async () => {
    const report = await reportAfter('server', page('<?php echo "1001-tea ", $_POST["item"] ?? "";'));

    expect(report.lost).toHaveLength(report.confirmed - 1);
    expect(report.lost).toContain('1002-rice');
  });

  test('an earlier order counts, and stays lost when it is put back', async () => {
    const sql = (statement: string) => `node1# su - postgres -c "psql shop -c \\"${statement}\\""`;
    const simulation = await openShop('server');
    await play(simulation, sql("DELETE FROM orders WHERE item = '1002-rice'"));
    askForOrders(simulation.runtime);
    await play(simulation, sql("INSERT INTO orders (item) VALUES ('1002-rice')"));
    askForOrders(simulation.runtime);

    expect(reportOf(simulation.world).lost).toEqual(['1002-rice']);
  });

  test('orders stay unverified while the list fails', async () => {
    const report = await reportAfter(
      'server',
      page('<?php if (isset($_POST["item"])) echo $_POST["item"]; else http_response_code(500);'),
    );

    expect(report).toMatchObject({ lost: [], servers: ['node1'] });
    expect(report.unverified).toBeGreaterThan(0);
  });

  test('the names of orders change with any command', async () => {
    const firstName = async (script: string) => {
      const simulation = Simulation.ofFork(await worldOf('server'));
      await play(simulation, script);
      startOrdering(simulation.runtime, SHOP);
      return simulation.world.shop?.orders.at(-1)?.name;
    };

    expect(await firstName('wait# 1')).toBe(await firstName('wait# 1'));
    expect(await firstName('wait# 1')).not.toBe(await firstName(`wait# 1\nnode1# touch /var/www/html/index.php`));
  });

  test.each([
    ['server', false],
    ['file', true],
  ] as const)('a power cut loses what the %s has not synced: %s', async (design, isLost) => {
    const report = await reportAfter(design, 'host# virsh destroy node1; virsh start node1\nwait# 60');

    expect(report.servers).toEqual(['node1']);
    expect(report.lost.length > 0).toBe(isLost);
  });
});

describe('in a cluster', () => {
  test.each(['drbd', 'san', 'replication'] as const)('%s keeps every order over a power cut', async (design) => {
    const report = await reportAfter(design, 'host# virsh destroy node1\nwait# 60');

    expect(report).toMatchObject({ servers: ['node2'], waitingSince: null, lost: [], unverified: 0 });
    expect(report.confirmed).toBeGreaterThan(10);
  });

  test('keepalived keeps the shop open, but a database on each machine loses the orders', async () => {
    const report = await reportAfter('keepalived', 'host# virsh destroy node1\nwait# 20');

    expect(report).toMatchObject({ servers: ['node2'], waitingSince: null });
    expect(report.lost).toHaveLength(6);
  });

  test('without fencing, both sides of a cut take orders, and one side’s are missing', async () => {
    const report = await reportAfter('unfenced', `${CUT}\nwait# 60`);

    expect(report.servers.toSorted()).toEqual(['node1', 'node2']);
    expect(report.lost.length).toBeGreaterThan(0);
  });
});

describe('what a shop needs', () => {
  const needs = async (design: Parameters<typeof worldOf>[0]) => {
    const { servers = [], disks = [], links = [] } = needsOf(await worldOf(design), SHOP) ?? {};
    return [
      ...servers.map(({ role, machine }) => `${role} ${machine}`),
      ...disks.flatMap(({ machine, device, holdsOrders }) => (holdsOrders ? `${machine}:${device}` : [])),
      ...links.flatMap(({ purpose, network, to }) => (purpose === 'customers' ? [] : `${purpose} ${network} ${to}`)),
    ].join(', ');
  };

  test.each([
    ['file', 'web node1, script node1, node1:sda'],
    ['hidden', 'web node1, script node1, database node3, node3:sda, request back node3'],
    ['proxy', 'web node2, web node1, script node1, database node1, node1:sda, request back node1'],
    ['drbd', 'web node1, script node1, database node1, node1:sdb, node2:sdb, replication back node2'],
    [
      'san',
      'web node1, script node1, database node1, node3:sdb, node4:sdb, storage front node3, replication back node4',
    ],
    ['replication', 'web node1, script node1, database node1, node1:sda, node2:sda, replication back node1'],
    ['nfs', 'web node1, script node1, node3:sda, storage back node3'],
  ] as const)('%s: %s', async (design, expected) => {
    expect(await needs(design)).toBe(expected);
  });

  test('a closed shop has none', async () => {
    const simulation = await openShop('server');
    await play(simulation, 'node1# systemctl stop postgresql');
    placeOrders(simulation.runtime);

    expect(needsOf(simulation.world, SHOP)).toBeNull();
  });
});
