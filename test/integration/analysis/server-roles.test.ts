/** The topology draws the roles that servers have of their own. */
import { expect, test } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { unnoticedOf } from '../../../src/views/unnoticed';
import { playScene } from '../scenes';

const keepalived = (priority: number) => `dnf -qy install keepalived && systemctl stop firewalld
cat > /etc/keepalived/keepalived.conf <<END
vrrp_instance web {
  interface eth1
  virtual_router_id 7
  priority ${priority}
  virtual_ipaddress {
    192.168.90.200/24
  }
}
END
systemctl start httpd keepalived`;

test('a VRRP backup waits out its timer, and then serves the client as the master', async () => {
  const worlds = await playScene({
    cluster: 'pair',
    setup: [
      ['node1', 'pcs cluster destroy --all'],
      ['node1', keepalived(150)],
      ['node2', keepalived(100)],
    ],
    faults: [{ kind: 'power', machine: 'node1', action: 'off' }],
    seconds: 5,
  });
  const moments = worlds.map((world) => {
    const view = sceneViewOf(world);
    const states = view.roles.routers.map(({ state }) => state);
    return [headlineOf(view, 'en').title, ...states, ...view.mechanism.waits.map(({ kind }) => kind)].join(', ');
  });
  expect([...new Set(moments)]).toEqual([
    'node1 serves 192.168.90.200, MASTER, BACKUP',
    '192.168.90.200 is down, BACKUP, vrrp',
    'node2 serves 192.168.90.200, MASTER',
  ]);
});

test('a router in the FAULT state names what has failed', async () => {
  const worlds = await playScene({
    cluster: 'pair',
    setup: [
      ['node1', 'pcs cluster destroy --all'],
      ['node1', keepalived(150)],
    ],
    faults: [{ kind: 'cable', machine: 'node1', nic: 'eth1', plugged: false }],
    seconds: 2,
  });
  const routers = worlds.slice(-1).flatMap((world) => sceneViewOf(world).roles.routers);
  expect(routers).toMatchObject([{ state: 'FAULT', tracks: [{ name: 'eth1', hasFailed: true }] }]);
});

test('a promoted standby is on a new timeline, beside the stopped copy of its old primary', async () => {
  const faults = [{ kind: 'power', machine: 'node1', action: 'off' }] as const;
  const worlds = await playScene({ cluster: 'after-replicated-db', faults, seconds: 20 });
  const [before, after] = [worlds[0], worlds.at(-1)].map((world) => world && sceneViewOf(world).roles.copies);
  // The standby is well while its monitor is canceled for the promotion.
  expect(worlds.flatMap(unnoticedOf).filter(({ kind }) => kind === 'failure')).toEqual([]);
  const timeline = before?.[0]?.timeline ?? 0;
  expect(before).toMatchObject([{ role: 'primary' }, { role: 'standby', upstream: 'node1', isSync: true }]);
  expect(after).toMatchObject([
    { isRunning: false, timeline },
    { role: 'primary', isRunning: true, timeline: timeline + 1 },
  ]);
});
