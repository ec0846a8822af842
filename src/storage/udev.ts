import { schedule } from '../kernel/events';
import { entryOf, setEntry } from '../kernel/records';
import { linksOf, listPartitions, placeNode, removeLinks, removeNode } from '../machine/device-nodes';
import { kernelLog } from '../machine/log';
import type { Machine } from '../world/machine';
import type { Partition } from '../world/medium';
import type { BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { followDevices } from './device-units';
import { blockDevices, deviceNamed, devicesOn, freeMapperDevice, isInUse } from './devices';
import { visibleSignature } from './drbd/signature';
import { contentAt, ioFailure, placeOf, readContent } from './io';

declare module '../kernel/events' {
  interface EventMap {
    /** udev has processed new block devices. This triggers LVM autoactivation, multipath and waiting mount units. */
    'udev.added': { machine: string; devices: string[] };
  }
}

const timeOf = (world: World) => world.epoch + world.now;

/** Adds block devices to a running machine, probes them, creates their udev links and reads their partition tables. */
export function addDevices(world: World, machine: Machine, devices: readonly BlockDevice[]): void {
  if (devices.length === 0) return;
  machine.devices ??= {};
  for (const device of devices) {
    setEntry(machine.devices, device.name, { ...device });
    probe(world, machine, device.name);
  }
  listPartitions(machine, blockDevices(machine), timeOf(world));
  const names = devices.map(({ name }) => name);
  schedule(world, 0, 'udev.added', { machine: machine.name, devices: names }, { machine: machine.name });
  for (const name of names) {
    const { table, type } = entryOf(machine.devices, name) as BlockDevice;
    if (table && (type === 'disk' || type === 'mpath')) rereadPartitions(world, machine, name);
  }
}

/** Removes block devices and their partitions. Mounts and devices stacked on them remain, but their I/O fails. */
export function removeDevices(world: World, machine: Machine, names: readonly string[]): void {
  const gone = blockDevices(machine).filter(
    ({ name, type, below }) => names.includes(name) || (type === 'part' && names.includes(below[0] ?? '')),
  );
  if (gone.length === 0) return;
  for (const device of gone) {
    removeNode(machine, device, timeOf(world));
    delete machine.devices?.[device.name];
  }
  // If another path to the same disk remains, it takes over the removed device's udev links.
  const freed = new Set(gone.flatMap(linksOf));
  const left = blockDevices(machine);
  for (const device of left)
    if (linksOf(device).some((link) => freed.has(link))) placeNode(machine, device, timeOf(world));
  listPartitions(machine, left, timeOf(world));
  followDevices(world, machine);
}

/** Changes a block device's size, device-mapper table, mapper name or links. */
export function changeDevice(world: World, machine: Machine, name: string, change: Partial<BlockDevice>): void {
  const device = entryOf(machine.devices, name);
  if (!device) return;
  removeLinks(machine, device, timeOf(world));
  Object.assign(device, change);
  probe(world, machine, name);
  listPartitions(machine, blockDevices(machine), timeOf(world));
}

/**
 * Rereads a device's signature and updates its links, as udev does when a local program closes it after writing. Other
 * machines are not updated.
 */
export function probe(world: World, machine: Machine, name: string): void {
  const device = entryOf(machine.devices, name);
  if (!device) return;
  removeLinks(machine, device, timeOf(world));
  const place = placeOf(world, machine, name);
  const [content, signature] = [contentAt(place), visibleSignature(place)];
  delete device.signature;
  delete device.table;
  if (signature) device.signature = { ...signature };
  if (content?.kind === 'partitions') device.table = { scheme: content.scheme, id: content.id };
  placeNode(machine, device, timeOf(world));
}

/**
 * Updates the kernel's partitions of a disk from its partition table, as partprobe does. Returns the numbers of the
 * partitions that could not be removed or moved because they are in use.
 */
export function rereadPartitions(world: World, machine: Machine, name: string): number[] {
  const place = placeOf(world, machine, name);
  if (!place || !entryOf(machine.devices, name) || ioFailure(place, 'read')) return [];
  probe(world, machine, name);
  const wanted = (readContent(place, 'partitions')?.partitions ?? []).filter(({ start }) => start < place.device.size);
  const busy: number[] = [];
  const kept = new Set<number>();
  for (const known of devicesOn(machine, name)) {
    if (!known.partition) continue;
    const { number, start } = known.partition;
    const entry = wanted.find((each) => each.number === number && each.start === start);
    if (entry) changeDevice(world, machine, known.name, geometry(place.device, entry));
    else if (isInUse(machine, known)) busy.push(number);
    else removeDevices(world, machine, [known.name]);
    if (deviceNamed(machine, known.name)) kept.add(number);
  }
  const fresh = wanted.filter(({ number }) => !kept.has(number));
  for (const entry of fresh) addDevices(world, machine, [partitionDevice(machine, place.device, entry)]);
  if (fresh.length > 0 && !place.device.mapping)
    kernelLog(world, machine.name, ` ${name}: ${wanted.map(({ number }) => partitionName(name, number)).join(' ')}`);
  return busy;
}

/** Returns a partition's device name, such as `sdb1` or `loop0p1`. */
export function partitionName(disk: string, number: number): string {
  return `${disk}${/\d$/.test(disk) ? 'p' : ''}${number}`;
}

/** The DOS partition types of an extended partition, of which the kernel exposes only the first KiB. */
const EXTENDED = ['05', '0f', '85'];
/** The major number for partitions beyond a disk's own minor numbers. */
const BLOCK_EXT_MAJOR = 259;

function geometry(disk: BlockDevice, entry: Partition): Pick<BlockDevice, 'size' | 'backing' | 'partition'> {
  const size = EXTENDED.includes(entry.type) ? 1024 : Math.min(entry.size, disk.size - entry.start);
  return {
    size,
    backing: { driver: 'linear', segments: [{ device: disk.name, start: entry.start, size }] },
    partition: { ...entry },
  };
}

function partitionDevice(machine: Machine, disk: BlockDevice, entry: Partition): BlockDevice {
  const { number } = entry;
  const extended = blockDevices(machine).filter(({ major }) => major === BLOCK_EXT_MAJOR);
  const numbers =
    number < 16 && !/\d$/.test(disk.name)
      ? { major: disk.major, minor: disk.minor + number }
      : { major: BLOCK_EXT_MAJOR, minor: 1 + Math.max(-1, ...extended.map(({ minor }) => minor)) };
  return {
    ...(disk.mapping
      ? { ...freeMapperDevice(machine), mapping: partitionName(disk.mapping, number) }
      : { ...numbers, name: partitionName(disk.name, number) }),
    type: 'part',
    ...geometry(disk, entry),
    below: [disk.name],
    links: disk.links.filter((link) => link.startsWith('disk/')).map((link) => `${link}-part${number}`),
    ...(disk.optimalIo && { optimalIo: disk.optimalIo }),
    ...(disk.readOnly && { readOnly: true }),
  };
}
