import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { Sandbox } from '../../src/simulation/scripts/sandbox';
import type { World } from '../../src/world/world';

const catalogue = labCatalogue();

const startOf = async (id: string) =>
  labWorld((await catalogue.lab(id)).variant(1), 1, (other) => catalogue.lab(other));

async function corosyncAfter(command: string, world: World): Promise<string> {
  const sandbox = new Sandbox(world);
  await sandbox.command('node1', command);
  await sandbox.wait(2000);
  return (await sandbox.command('node1', 'systemctl is-active corosync')).stdout.trim();
}

test('restarting the quorum device brings back a killed corosync, but not a stopped one', async () => {
  const world = await startOf('break-restart');

  expect(await corosyncAfter('pkill -KILL -x corosync', world)).toBe('active');
  expect(await corosyncAfter('systemctl stop corosync', world)).toBe('inactive');
});
