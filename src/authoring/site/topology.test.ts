import { expect, test } from 'vitest';
import { planSite } from '../../lab/format/site/plan';
import { readGuide } from '../guess/guide';

const siteOf = async (...lines: string[]) => planSite((await readGuide(lines.join('\n'))).topology);

test.each([
  ['', '#'],
  ['', '# '],
  ['[root@mes1 ~]# cat /etc/hosts', '#'],
  ['[root@mes1 ~]# cat /etc/hosts', '# '],
])('in a hosts file after %j, neither an entry behind %j nor a virtual IP is a machine', async (first, mark) => {
  const { machines } = await siteOf(
    first,
    '127.0.0.1 localhost',
    '10.61.4.11 mes1.plant.test mes1',
    '10.61.4.12 mes2.plant.test mes2',
    `${mark}10.61.4.13 mes3.plant.test mes3`,
    '10.61.4.20 mes-vip.plant.test mes-vip',
  );
  expect(machines.map(({ name }) => name)).toEqual(['mes1', 'mes2']);
});

test.each([
  ['10.0.0.2', '10.0.0.1', '10.0.0.254'],
  ['10.0.0.1', '10.0.0.254', '10.0.0.253'],
])('with a machine at %s and a virtual gateway at %s, the router is at %s', async (own, virtual, router) => {
  const { networks } = await siteOf(
    `a1 (${own}) and a2 (10.0.0.3) are the nodes. The gateway is ${virtual}.`,
    '',
    `a1# pcs resource create gate IPaddr2 ip=${virtual}`,
  );
  expect(networks.map((network) => network.router)).toEqual([router]);
});

test("a table's header tells a machine's name from its role", async () => {
  const { machines } = await siteOf(
    '| Role | Host | Address |',
    '|---|---|---|',
    '| server | vault | 10.8.0.10 |',
    '| client | desk | 10.8.0.31 |',
  );
  expect(machines.map(({ name }) => name)).toEqual(['vault', 'desk']);
});

test.each(['', '---\nquorate:\n  nodes: [oak, elm]\n---\n'])(
  'after %j, the address of a later sentence is no node’s, but gives the subnet',
  async (matter) => {
    const { machines } = await siteOf(
      `${matter}The cluster on oak and elm is running. The address resource \`arch_ip\` (10.4.0.90) already exists.`,
      '',
      'oak# pcs resource group add archive arch_ip',
    );
    expect(machines.slice(0, 2).map(({ cards }) => cards[0]?.address)).toEqual(['10.4.0.11', '10.4.0.12']);
  },
);

test('a sentence decides neither the distribution nor the disks', async () => {
  const text =
    'Log in from your Ubuntu laptop. Copy 50 MB to /dev/sdb. There is no /dev/sdc.\n\noak# mkfs.xfs /dev/sdb';
  const { topology } = await readGuide(text);

  expect(topology.distribution).toBeUndefined();
  expect(topology.disks).toEqual([{ name: 'sdb', machines: ['oak'] }]);
});
