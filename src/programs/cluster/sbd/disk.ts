import { randomUuid } from '../../../kernel/random';
import { findDevice } from '../../../storage/devices';
import { ioFailure, type Place, readContent, writeContent } from '../../../storage/io';
import { probe } from '../../../storage/udev';
import type { Machine } from '../../../world/machine';
import type { SbdDisk } from '../../../world/sbd';
import type { World } from '../../../world/world';

export const SLOTS = 255;
export const MESSAGES: readonly string[] = ['test', 'reset', 'off', 'crashdump', 'clear', 'exit'];
export const DEFAULT_TIMEOUTS: SbdDisk['timeouts'] = { watchdog: 5, allocate: 2, loop: 1, msgwait: 10 };

function placeAt(world: World, machine: Machine, path: string): Place | undefined {
  const device = findDevice(machine, path);
  return device && { world, machine, device };
}

/** What `sbd create` left on a device; undefined: nothing, or the device is gone. */
export function readDisk(world: World, machine: Machine, device: string): SbdDisk | undefined {
  return readContent(placeAt(world, machine, device), 'sbd');
}

export const isReadable = (world: World, machine: Machine, device: string): boolean =>
  !ioFailure(placeAt(world, machine, device), 'read');

/** Writes a new header and empty slots over whatever was there. False: the disk doesn't take it. */
export function createDisk(world: World, machine: Machine, device: string, timeouts: SbdDisk['timeouts']): boolean {
  const place = placeAt(world, machine, device);
  if (!place || writeContent(place, { kind: 'sbd', uuid: randomUuid(world), timeouts: { ...timeouts }, slots: [] }))
    return false;
  probe(world, machine, place.device.name);
  return true;
}

/** Puts a message into a node's slot, which it gets when it has none. False: all are taken, or the disk doesn't take it. */
export function writeSlot(world: World, machine: Machine, device: string, node: string, message = 'clear'): boolean {
  const disk = readDisk(world, machine, device);
  if (!disk) return false;
  const present = slotOf(disk, node);
  const slot = { node: present?.node ?? node, message, from: message === 'clear' ? '' : machine.hostname };
  const slots = present ? disk.slots.with(disk.slots.indexOf(present), slot) : [...disk.slots, slot];
  return slots.length <= SLOTS && !writeContent(placeAt(world, machine, device), { ...disk, kind: 'sbd', slots });
}

/** Names of nodes are the same in small and big letters. */
export function slotOf(disk: SbdDisk, node: string): SbdDisk['slots'][number] | undefined {
  return disk.slots.find((slot) => slot.node.toLowerCase() === node.toLowerCase());
}
