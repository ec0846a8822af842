import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test.each([
  ['pcs stonith delete disk', true],
  ['pcs status', false],
])('after `%s`, the outcome of stopping a cluster with sbd is said to be unknown: %s', async (command, isSaid) => {
  const { run, simulation } = machinesOf(await startWorld('after-sbd-disk', 1));
  await run('node1', `${command}; pcs cluster stop --all`);

  const notices = simulation.world.machines.node1?.notices?.settings ?? [];
  expect(notices.some((what) => what.includes('stop their resources'))).toBe(isSaid);
});
