// Connection tracking lets a standing connection through. That was not recorded with the quorum device.
import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';

test.each([
  ['firewall-cmd --remove-service=high-availability', 2],
  ['firewall-cmd --remove-service=high-availability; systemctl restart corosync-qnetd', 0],
  ['iptables -I INPUT -p tcp --dport 5403 -j DROP', 0],
])('after %s, both ends count %i connections', async (command, count) => {
  const sandbox = new Sandbox(await startWorld('after-practice-qdevice', 1));
  await sandbox.command('qdevice', command);
  await sandbox.wait(120_000);
  const { node1, node2, qdevice } = sandbox.world.machines;

  expect([node1, node2].filter((node) => node?.qdevice?.link.state === 'connected')).toHaveLength(count);
  expect(qdevice?.qnetd?.clients).toHaveLength(count);
});
