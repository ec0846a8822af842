import { expect, test } from 'vitest';
import { COROSYNC_CONF } from '../../corosync/config';
import { clusterConf, clusterWorld, TestCluster } from '../../corosync/testcluster';
import { writeFile } from '../../machine/files';
import { migrateLinkPorts } from './link-ports';

const TWO_LINKS = clusterConf(2, [['two_node', '1']], [], (node) => [['ring1_addr', `10.0.0.${node}`]]);
const ONE_PORT = TWO_LINKS.replace('totem {', 'totem {\ninterface {\nlinknumber: 1\nmcastport: 5405\n}');

function pairOnOnePort(): TestCluster {
  const world = clusterWorld(2, ONE_PORT);
  for (const machine of Object.values(world.machines)) machine.snapshots = [];
  return new TestCluster(world).up();
}

test('a second link that 1.3.0 started survives the restart of one node', () => {
  const saved = pairOnOnePort();
  saved.kernel.transact((world) => {
    for (const machine of Object.values(world.machines)) {
      const { settings } = machine.corosync!;
      settings.entries = settings.entries.filter(({ key }) => !key.startsWith('totem.interface.'));
      writeFile(machine, COROSYNC_CONF, TWO_LINKS, { time: 0 });
    }
  });

  const opened = new TestCluster(migrateLinkPorts(saved.world));
  opened.stop('node2');
  opened.run(5000);
  opened.start('node2');
  opened.run(10_000);

  expect(opened.corosync('node1').links[2]).toMatchObject({ 0: { connected: true }, 1: { connected: true } });
  expect(opened.machine('node1').network.sockets.map(({ port }) => port)).toEqual([5405, 5406]);
});

test('a port that corosync.conf gives stays', () => {
  const { world } = pairOnOnePort();
  expect(migrateLinkPorts(world)).toBe(world);
});
