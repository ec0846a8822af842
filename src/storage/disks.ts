import { entryOf, setEntry } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { Disk } from '../world/storage';
import type { World } from '../world/world';
import { blockDevices, deviceNamed, diskDevice, freeScsiNames } from './devices';
import { addDevices, removeDevices } from './udev';

/** Plugs an image of the hypervisor into a guest. A running kernel finds it at once, others when they boot. */
export function plugDisk(world: World, machine: Machine, target: string, disk: Disk): void {
  machine.disks ??= {};
  setEntry(machine.disks, target, disk);
  if (machine.power === 'running' || machine.power === 'paused') findDisk(world, machine, target, disk);
}

/** Pulls a disk out, whatever the guest is doing with it. */
export function unplugDisk(world: World, machine: Machine, target: string): void {
  const source = entryOf(machine.disks, target)?.source;
  delete machine.disks?.[target];
  const device = blockDevices(machine).find(
    ({ backing, type }) => type === 'disk' && backing.driver === 'file' && backing.path === source,
  );
  if (device) removeDevices(world, machine, [device.name]);
}

/** A booting kernel finds the disks that are plugged in. */
export function findDisks(world: World, machine: Machine): void {
  for (const [target, disk] of Object.entries(machine.disks ?? {})) findDisk(world, machine, target, disk);
}

function findDisk(world: World, machine: Machine, target: string, disk: Disk): void {
  // The target is only a wish: an iSCSI disk may have taken the name.
  const [name = target] = deviceNamed(machine, target) ? freeScsiNames(machine, 1) : [];
  addDevices(world, machine, [diskDevice(world, machine, name, disk)]);
}
