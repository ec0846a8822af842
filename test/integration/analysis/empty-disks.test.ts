import { expect, test } from 'vitest';
import { hasEmptyDisks } from '../../../src/analysis/facts/empty-disks';
import { typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import type { Machine } from '../../../src/world/machine';
import type { World } from '../../../src/world/world';

const emptyOn = (world: World) =>
  ['node1', 'node2'].filter((name) => hasEmptyDisks(world, world.machines[name] as Machine));

test('a file counts from its write on, on each side of a mirror, and while the machine is off', async () => {
  const formatted = await startWorld('after-mirror', 1);
  expect(emptyOn(formatted)).toEqual(['node1', 'node2']);

  const written = await typed(formatted, 'mount /dev/drbd0 /mnt; echo tea > /mnt/order');
  expect(emptyOn(written)).not.toContain('node1');

  const sandbox = new Sandbox(await typed(written, 'umount /mnt'));
  await sandbox.type({ machine: 'host', command: 'virsh destroy node1' });
  expect(emptyOn(sandbox.world)).toEqual([]);
});
