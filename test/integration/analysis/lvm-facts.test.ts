import { expect, test } from 'vitest';
import { lvmFacts } from '../../../src/analysis/facts/lvm';
import { typed } from '../../../src/lab/grading/testing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { Machine } from '../../../src/world/machine';

async function factsAfter(command: string) {
  const world = await typed(await startWorld('san', 1), command);
  return lvmFacts({ world, machine: world.machines.node1 as Machine });
}

const PARTITION = 'parted --script /dev/sdc mklabel gpt mkpart primary 0% 100%';

test.each([
  ['true', ['/dev/sdb', '/dev/sdc', '/dev/sdd']],
  [PARTITION, ['/dev/sdb', '/dev/sdc1', '/dev/sdd']],
  ['pvcreate /dev/sdb; mkfs.xfs /dev/sdc; vgcreate data /dev/sdd; lvcreate -L 100M data', ['/dev/sdb']],
])('the unused iSCSI devices after `%s`', async (command, unused) => {
  expect((await factsAfter(command)).unused).toEqual(unused);
});

test('a volume group has the LUN numbers of its disks', async () => {
  const { vgs } = await factsAfter(`${PARTITION}; vgcreate data /dev/sdc1 /dev/sdd`);

  expect(vgs.data?.luns).toEqual([1, 2]);
});
