import { expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { migrateWorld } from '../../src/simulation/migration/migrate-world';
import { machinesOf } from '../integration/machines';

const IP = '192.168.90.231';

test("Debian's IPaddr still finds and removes an address that it added in 1.3.0, without a label", async () => {
  const earlier = machinesOf(await startWorld('after-debian', 1));
  await earlier.run('node1', 'apt-get install -y pacemaker crmsh net-tools; sleep 30');
  await earlier.run('node1', 'crm configure property stonith-enabled=false');
  await earlier.run('node1', `crm configure primitive far IPaddr params ip=${IP} cidr_netmask=24 nic=eth1`);
  await earlier.run('node1', 'crm resource move far $(crm_node -n); sleep 10');
  await earlier.run('node1', `ip address del ${IP}/24 dev eth1 && ip address add ${IP}/24 dev eth1`);

  const { run } = machinesOf(migrateWorld(earlier.simulation.world, '1.3.0'));

  await run('node1', 'crm_resource --resource far --force-check');
  expect(await run('node1', 'crm resource stop far; sleep 10; ip -o address')).not.toContain(IP);
});
