/** The expected lines are those of a real Pacemaker 3.0.0, with this cluster's names. */

import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { withToolSet } from '../../../src/simulation/tool-set';
import { machinesOf } from '../machines';

async function trio() {
  const machines = machinesOf(await withToolSet(await startWorld('after-practice-trio', 1), 'current'));
  const dc = (await machines.run('node1', 'crmadmin -Dq')).trim();
  return { ...machines, dc, journal: (node: string) => machines.run(node, 'journalctl -u pacemaker -o cat') };
}

test('a failed monitor and its expiry are logged in the words of Pacemaker 3', async () => {
  const { run, wait, journal, dc } = await trio();
  await run(dc, 'pcs resource create app ocf:heartbeat:Dummy op monitor interval=3s meta failure-timeout=12s');
  await run(dc, `pcs constraint location app prefers ${dc}; sleep 5; rm /run/resource-agents/Dummy-app.state`);
  await wait(30);
  const lines = await journal(dc);
  for (const line of [
    `Result of monitor operation for app on ${dc}: Not running (No process state file found)`,
    `app_monitor_3000@${dc} output [ ocf-exit-reason:No process state file found ]`,
    `Setting fail-count-app#monitor_3000[${dc}] in instance_attributes: (unset) -> 1`,
    `Result of start operation for app on ${dc}: OK`,
    `Rescheduling 3s-interval monitor of app on ${dc} after failure expired`,
  ])
    expect(lines).toContain(` notice: ${line}\n`);
});

test('a fenced node is logged with the new words, and its state has zeros where the others have times', async () => {
  const { run, wait, journal, dc } = await trio();
  const lost = dc === 'node1' ? 'node2' : 'node1';
  await run(lost, 'pcs cluster disable; pkill -9 corosync');
  await wait(60);
  const lines = await journal(dc);
  expect(lines).toContain(`Requesting fencing (reboot) targeting node ${lost}\n`);
  expect(lines).toMatch(/Operation 'reboot' targeting .*: OK \(Done\)\n/);
  const status = await run(dc, 'cibadmin -Q -o status');
  expect(status).toContain(`uname="${lost}" in_ccm="0" crmd="0"`);
  expect(status).toMatch(new RegExp(`uname="${dc}" in_ccm="\\d{10}" crmd="\\d{10}"`));
});

test('after one configuration error the scheduler calculates every transition with errors', async () => {
  const { run, journal, dc } = await trio();
  const lastAfter = async (command: string) => {
    await run(dc, `${command}; sleep 5`);
    return (await journal(dc)).match(/Calculated transition .*/g)?.at(-1);
  };
  expect(await lastAfter('crm_attribute -n batch-limit -v 9')).toMatch(/pe-input-\d+/);
  const deleteDevices = 'for id in $(stonith_admin -L | grep -v found); do pcs stonith delete $id; done';
  expect(await lastAfter(deleteDevices)).toMatch(/\(with errors\).*pe-error-\d+/);
  expect(await lastAfter('crm_attribute -n stonith-enabled -v false')).toMatch(/\(with errors\).*pe-error-\d+/);
});
