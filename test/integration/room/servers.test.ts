/** keepalived, HAProxy and guests as they are drawn, against what their tools print in the same world. */
import { describe, expect, test } from 'vitest';
import { memoize } from '../../../src/kernel/memoize';
import type { World } from '../../../src/world/world';
import { courseLab } from '../changes/attempt';
import { printed } from './printed';
import { after as played, solutionOf, viewOf } from './storage/play-lab';

const NODES = ['node1', 'node2'];
const solved = memoize(async (id: string) => (await solutionOf(id)).at(-1) as World);

describe('keepalived with HAProxy', () => {
  async function expectAsPrinted(world: World) {
    const { routers, proxies } = (await viewOf(world)).roles;

    for (const node of NODES) {
      const router = routers.find(({ machine }) => machine === node);
      const log = await printed(world, node, 'journalctl -u keepalived');
      expect(router?.state, node).toBe([...log.matchAll(/Entering (\w+) STATE/g)].at(-1)?.[1]);

      const hasAddress = (await printed(world, node, 'ip a')).includes('192.168.90.200/');
      expect(router?.state === 'MASTER', node).toBe(hasAddress);

      const isActive = (await printed(world, node, 'systemctl is-active haproxy')).trim() === 'active';
      expect(proxies.find(({ machine }) => machine === node)?.isRunning, node).toBe(isActive);
      expect(router?.tracks, node).toEqual([{ name: 'haproxy', hasFailed: !isActive }]);
    }
    return { proxies, routers: routers.map(({ state, priority, hears }) => [state, priority, ...hears].join(' ')) };
  }

  test('has its proxies and backends before anything is started', async () => {
    const { proxies } = (await viewOf((await courseLab('keepalived')).start)).roles;
    const backends = ['node3', 'node4'].map((machine) => ({ machine, isListening: true, isUp: null }));
    expect(proxies).toEqual(NODES.map((machine) => ({ machine, isRunning: false, backends })));
  });

  test('the backup hears the higher priority', async () => {
    const { routers } = await expectAsPrinted(await solved('keepalived'));
    expect(routers).toEqual(['MASTER 150', 'BACKUP 100 node1']);
  });

  test('of two masters, only the one whose firewall drops them gets no advertisements', async () => {
    const world = await played(await solved('keepalived'), 'node2# iptables -I INPUT -p vrrp -j DROP; sleep 10');
    expect((await expectAsPrinted(world)).routers).toEqual(['MASTER 150 node2', 'MASTER 100']);
  });

  test('a server without a port is looked for on the port of its frontend', async () => {
    const script = `node1# printf 'frontend in\\nbind *:80\\ndefault_backend web\\nbackend web\\nserver node3 192.168.90.130\\n' > /etc/haproxy/haproxy.cfg
node1# systemctl restart haproxy`;
    const world = await played(await solved('keepalived'), script);
    const { proxies } = (await viewOf(world)).roles;

    expect(await printed(world, 'node1', 'curl -sI localhost')).toContain('200 OK');
    expect(proxies[0]?.backends).toEqual([{ machine: 'node3', isListening: true, isUp: true }]);
  });

  test('a backup server is spare until the other one is down', async () => {
    const sparesIn = async (world: World) =>
      (await viewOf(world)).roles.proxies[0]?.backends.flatMap(({ machine, isSpare }) => (isSpare ? machine : []));
    const script = `node1# sed -i '/server node4/s/$/ backup/' /etc/haproxy/haproxy.cfg; systemctl restart haproxy`;
    const world = await played(await solved('keepalived'), script);

    expect(await sparesIn(world)).toEqual(['node4']);
    expect(await sparesIn(await played(world, 'host# virsh destroy node3\nwait# 15'))).toEqual([]);
  });

  test('a stopped HAProxy is a fault, and the other one avoids a dead backend', async () => {
    const script = 'host# virsh destroy node3\nnode1# systemctl stop haproxy; sleep 15';
    const world = await played(await solved('keepalived'), script);
    const { routers, proxies } = await expectAsPrinted(world);

    expect(routers).toEqual(['FAULT 150', 'MASTER 100']);
    expect(await printed(world, 'node2', 'journalctl -u haproxy')).toContain('web/node3 is DOWN');
    expect(proxies[1]?.backends).toEqual([
      { machine: 'node3', isListening: false, isUp: false },
      { machine: 'node4', isListening: true, isUp: true },
    ]);
  });
});

test.each([
  ['ha-guest', 'wait# 1', ['node1']],
  ['guest-twice', 'node2# virsh create /etc/pacemaker/shop.xml; sleep 20', NODES],
])('in %s, the guest is where virsh lists it', async (id, script, hosts) => {
  const world = await played((await courseLab(id)).start, script);
  const { guests } = (await viewOf(world)).roles;
  expect(guests.map(({ machine }) => machine)).toEqual(hosts);

  for (const node of NODES) {
    const listed = (await printed(world, node, 'virsh list --name')).split('\n').filter(Boolean);
    expect(guests.flatMap(({ machine, name }) => (machine === node ? name : []))).toEqual(listed);
  }
});
