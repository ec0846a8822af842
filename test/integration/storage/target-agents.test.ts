import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

const IQN = 'iqn.2024-05.com.example';

test('a target and its LUN are complete although the world is forked while they start', async () => {
  let simulation = Simulation.ofFork(await startWorld('after-shared', 1));
  await simulation.command(
    'node1',
    `dnf -y install targetcli; pcs node standby --all
    pcs resource create target iSCSITarget iqn=${IQN}:ha portals=192.168.90.110:3260 allowed_initiators=${IQN}:client incoming_username=app incoming_password=secret --group san
    pcs resource create lun iSCSILogicalUnit target_iqn=${IQN}:ha lun=0 path=/dev/sdb --group san
    pcs node unstandby node1`,
  );
  for (let turn = 0; turn < 20; turn++) {
    // Creating the target takes two calls of targetcli. After that, a turn has time for only one.
    const hasTarget = simulation.world.machines.node1?.lio?.targets.length;
    await simulation.runtime.run(simulation.world.now + (hasTarget ? 400 : 600));
    simulation = Simulation.ofFork(simulation.world);
  }

  expect(simulation.world.machines.node1?.lio?.targets[0]?.groups).toMatchObject([
    { portals: [{ address: '192.168.90.110' }], acls: [{ auth: { userid: 'app' }, luns: [{ lun: 0 }] }] },
  ]);
});
