import { entryOf, setEntry } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { Disk } from '../world/storage';
import type { World } from '../world/world';
import { blockDevices, deviceNamed, diskDevice, freeScsiNames } from './devices';
import { addDevices, removeDevices } from './udev';

/** Attaches a disk image on the hypervisor to a guest. A running guest detects it at once, a stopped one at boot. */
export function plugDisk(world: World, machine: Machine, target: string, disk: Disk): void {
  machine.disks ??= {};
  setEntry(machine.disks, target, disk);
  if (machine.power === 'running' || machine.power === 'paused') detectDisk(world, machine, target, disk);
}

/** Detaches a disk from a guest, even if it is in use. */
export function unplugDisk(world: World, machine: Machine, target: string): void {
  const source = entryOf(machine.disks, target)?.source;
  delete machine.disks?.[target];
  const device = blockDevices(machine).find(
    ({ backing, type }) => type === 'disk' && backing.driver === 'file' && backing.path === source,
  );
  if (device) removeDevices(world, machine, [device.name]);
}

/** Creates the block devices for a machine's attached disks at boot. */
export function detectDisks(world: World, machine: Machine): void {
  for (const [target, disk] of Object.entries(machine.disks ?? {})) detectDisk(world, machine, target, disk);
}

function detectDisk(world: World, machine: Machine, target: string, disk: Disk): void {
  // An iSCSI disk may already have the requested name, in which case the next free name is used.
  const [name = target] = deviceNamed(machine, target) ? freeScsiNames(machine, 1) : [];
  addDevices(world, machine, [diskDevice(world, machine, name, disk)]);
}
