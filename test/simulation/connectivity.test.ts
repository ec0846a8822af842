import { expect, test } from 'vitest';
import { startWorld } from '../../src/lab/worlds/worlds';
import { machinesOf } from '../integration/machines';

test('corosync notices when only a kernel parameter opens the way between the nodes', async () => {
  const { run, onBoth, wait } = machinesOf(await startWorld('after-practice-pair', 1));
  const members = () => run('node1', 'corosync-quorumtool -l | grep -c node');
  await run('node1', 'pcs property set stonith-enabled=false');

  await run('node1', 'ip route add 192.168.90.120/32 dev eth0');
  await wait(60);
  expect(await members()).toBe('1\n');

  await onBoth('sysctl -qw net.ipv4.conf.all.rp_filter=2');
  await wait(20);
  expect(await members()).toBe('2\n');
});
