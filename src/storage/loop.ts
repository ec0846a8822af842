import { fileSize, stat } from '../machine/files';
import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { blockDevices, deviceNamed, isInUse } from './devices';
import { addDevices, removeDevices } from './udev';

const LOOP_MAJOR = 7;

export function freeLoop(machine: Machine): number {
  let number = 0;
  while (machine.devices?.[`loop${number}`]) number++;
  return number;
}

/** A file of a machine, by its real path, seen as a device. Throws FileError. */
export function fileDevice(machine: Machine, path: string, name: string, minor = 0): BlockDevice {
  const size = Math.floor(fileSize(stat(machine, path)) / 512) * 512;
  return {
    name,
    type: 'loop',
    major: LOOP_MAJOR,
    minor,
    size,
    backing: { driver: 'file', machine: machine.name, path },
    below: [],
    links: [],
  };
}

/** Gives a file a loop device. A mount takes the one that the file has, as a second one would have a cache of its own. */
export function attachLoop(
  world: World,
  machine: Machine,
  path: string,
  { number = freeLoop(machine), forMount = false, readOnly = false },
): BlockDevice {
  const present = blockDevices(machine).find(
    ({ type, backing }) => type === 'loop' && backing.driver === 'file' && backing.path === path,
  );
  if (present && forMount) return present;
  const device = {
    ...fileDevice(machine, path, `loop${number}`, number),
    ...(forMount && { autoclear: forMount }),
    ...(readOnly && { readOnly }),
  };
  addDevices(world, machine, [device]);
  return device;
}

/** Takes a loop device away that was only to last while it is used. */
export function releaseLoop(world: World, machine: Machine, name: string): void {
  const device = deviceNamed(machine, name);
  if (device?.autoclear && !isInUse(machine, device)) removeDevices(world, machine, [name]);
}
