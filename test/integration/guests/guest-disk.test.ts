import { expect, test } from 'vitest';
import { systemOf } from '../../../src/machine/system';
import { loneMachine } from '../../../src/machine/testing';
import { storeSystem, systemOn } from '../../../src/storage/guest-disk';
import { startOf } from '../../examples/starts';
import { machinesOf } from '../machines';

const IMAGE = '/mnt/guest.img';
const MOUNT = 'mount /dev/sdb /mnt';

const imageOn = (type: string) =>
  `dnf -y install qemu-img && mkfs.${type} /dev/sdb && ${MOUNT} && qemu-img create -f qcow2 ${IMAGE} 100M`;

test.each([
  ['a block device', '/dev/sdb', 'true', 'true'],
  ['an image on XFS', IMAGE, imageOn('xfs'), MOUNT],
  ['an image on ext4', IMAGE, imageOn('ext4'), MOUNT],
])("a guest's write to %s survives its node's power loss", async (_, disk, prepare, takeOver) => {
  const { simulation, run } = machinesOf(await startOf('san'));
  await run('node1', `${prepare} && sync`);

  const written = { ...systemOf(loneMachine().machine), machineId: 'written' };
  simulation.runtime.transact((world) => storeSystem(world, world.machines.node1!, disk, written));
  await run('host', 'virsh destroy node1');
  await run('node2', takeOver);

  const { world } = simulation;
  expect(systemOn(world, world.machines.node2!, disk)?.machineId).toBe('written');
});
