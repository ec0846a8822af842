import { expect, test } from 'vitest';
import { exists } from '../../src/machine/files';
import { mustRun } from './driver';
import { forkOfCluster, NODES } from './searches/snapshots';

test.each(['1', '2', '3', '1 2 3 4'])(
  'a cluster and its SAN keep working after nodes %s are reverted',
  async (nodes) => {
    const simulation = await forkOfCluster();
    await mustRun(simulation, 'host', `for n in ${nodes}; do virsh snapshot-create-as node$n then; done`);
    await mustRun(simulation, 'node2', 'pcs resource create later ocf:pacemaker:Dummy --wait');
    await mustRun(simulation, 'host', `for n in ${nodes}; do virsh snapshot-revert node$n then; done; sleep 180`);
    await mustRun(
      simulation,
      'node1',
      'pcs resource create last ocf:pacemaker:Dummy clone --wait=120; mkfs.xfs /dev/sdb',
    );
    const views = [];
    for (const node of ['node1', 'node2', 'node3'])
      views.push(await mustRun(simulation, node, "pcs status | grep -E 'DC|Online|Started|Stopped'"));
    expect(new Set(views).size).toBe(1);
    expect(views[0]).toContain(`Started: [ ${NODES} ]`);
    const copies = Object.values(simulation.world.machines).filter((each) => exists(each, '/run/Dummy-later.state'));
    expect(copies.length).toBe(views[0]?.includes('later') ? 1 : 0);
  },
);
