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

/** Builds a block device backed by a file, given the file's resolved path. Throws FileError. */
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

/**
 * Attaches a loop device to a file. A mount reuses the file's existing loop device, because a second one would have a
 * separate cache.
 */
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

/** Detaches a loop device that has the autoclear flag and is no longer in use. */
export function releaseLoop(world: World, machine: Machine, name: string): void {
  const device = deviceNamed(machine, name);
  if (device?.autoclear && !isInUse(machine, device)) removeDevices(world, machine, [name]);
}
