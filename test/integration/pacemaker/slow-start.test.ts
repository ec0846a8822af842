import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test.each([
  [60, false],
  [5, true],
])('with a request timeout of %i s, a start that sbd delays is said to outlast it: %s', async (seconds, isSaid) => {
  const { run, simulation } = machinesOf(await startWorld('after-sbd-disk', 1));
  await run('node1', 'pcs cluster stop --all; pcs stonith sbd enable device=/dev/vdc SBD_DELAY_START=20');

  await run('node1', `pcs cluster start --all --request-timeout=${seconds}`);

  const notices = simulation.world.machines.node1?.notices?.settings ?? [];
  expect(notices.some((what) => what.includes('--request-timeout'))).toBe(isSaid);
});
