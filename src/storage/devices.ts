import { observerOf } from '../kernel/observer';
import { peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { profileOf } from '../machine/distribution/profile';
import { peekInode } from '../machine/files';
import { systemDevices, virtualDisk } from '../machine/image/system-disk';
import type { Machine } from '../world/machine';
import type { BlockDevice, Disk } from '../world/storage';
import type { World } from '../world/world';
import { isLazilyMounted, isOpenedByProcess } from './process-files';

/**
 * Returns a machine's block devices in the order in which they appeared. They are read-only here; udev.ts changes them.
 */
export function blockDevices(machine: Machine): readonly BlockDevice[] {
  const devices = [...systemDevices(machine), ...Object.values(plain(peek(machine, 'devices')) ?? {})];
  observerOf(machine)?.('block devices', devices.map(devicePath).join(', '));
  return devices;
}

/** Finds a block device by its kernel name, such as `sdb`. */
export function deviceNamed(machine: Machine, name: string): BlockDevice | undefined {
  const devices = peek(machine, 'devices');
  if (devices && Object.hasOwn(devices, name)) return plain(peek(devices, name));
  return systemDevices(machine).find((device) => device.name === name);
}

const TAGS: Readonly<Record<string, (device: BlockDevice) => string | undefined>> = {
  UUID: ({ signature }) => signature?.uuid,
  LABEL: ({ signature }) => signature?.label,
  PARTUUID: ({ partition }) => partition?.uuid,
  PARTLABEL: ({ partition }) => partition?.name,
};

/** Whether a mount source is a tag such as `UUID=…` or `LABEL=…` rather than a path. */
export const isTag = (source: string): boolean => /^(PART)?(UUID|LABEL)=/.test(source);

/** Finds a block device by absolute path, or by `UUID=…`, `LABEL=…`, `PARTUUID=…` or `PARTLABEL=…`. */
export function findDevice(machine: Machine, source: string): BlockDevice | undefined {
  if (isTag(source)) {
    const [, tag = '', value] = /^(\w+)="?([^"]*)/.exec(source) ?? [];
    // A stacked device has the same signature as the device below it, so prefer the topmost one.
    return blockDevices(machine).findLast((device) => entryOf(TAGS, tag)?.(device) === value);
  }
  const node = source.startsWith('/') ? peekInode(machine, source) : undefined;
  if (node?.kind !== 'block') return undefined;
  return blockDevices(machine).find(({ major, minor }) => major === node.major && minor === node.minor);
}

/** The device path that tools display: /dev/mapper/NAME for mapped devices, otherwise /dev/NAME. */
export function devicePath({ name, mapping }: BlockDevice): string {
  return mapping === undefined ? `/dev/${name}` : `/dev/mapper/${mapping}`;
}

/** Returns the devices stacked directly on a device, such as its partitions and logical volumes. */
export function devicesOn(machine: Machine, name: string): BlockDevice[] {
  return blockDevices(machine).filter(({ below }) => below.includes(name));
}

/** Whether a file system of a device is mounted on this machine. */
export function isMounted(machine: Machine, device: BlockDevice): boolean {
  return device.backing.driver === 'system'
    ? device.signature !== undefined
    : entryOf(machine.volumes, device.name) !== undefined;
}

/**
 * Whether an exclusive open of a device would fail, because it or one of its partitions is mounted or held. Use by
 * other machines is not detected.
 */
export function isBusy(machine: Machine, device: BlockDevice): boolean {
  if (device.holder !== undefined || isMounted(machine, device) || isLazilyMounted(machine, device)) return true;
  return devicesOn(machine, device.name).some((above) => above.type !== 'part' || isBusy(machine, above));
}

/** Whether a device is open, exclusively or not. An open device cannot be removed. */
export function isInUse(machine: Machine, device: BlockDevice): boolean {
  return (
    isBusy(machine, device) ||
    isOpenedByProcess(machine, device) ||
    !!machine.sbd?.disks.some((path) => findDevice(machine, path)?.name === device.name) ||
    devicesOn(machine, device.name).some((partition) => isInUse(machine, partition))
  );
}

/** Converts an index to the letters of a disk name: a to z, then aa, ab and so on. */
export const letters = (index: number): string =>
  (index < 26 ? '' : letters(Math.floor(index / 26) - 1)) + String.fromCharCode(97 + (index % 26));

/** The first free names of SCSI disks: sda … sdz, sdaa … */
export function freeScsiNames(machine: Machine, count: number): string[] {
  // The name of a disk that was removed while in use is not reused.
  const known = blockDevices(machine).flatMap(({ name, below }) => [name, ...below]);
  const taken = new Set([...known, ...Object.keys(machine.volumes ?? {})].map((name) => name.replace(/\d+$/, '')));
  const names = Array.from({ length: taken.size + count }, (_, index) => `sd${letters(index)}`);
  return names.filter((name) => !taken.has(name)).slice(0, count);
}

/** Name and numbers for a new device of the device mapper. */
export function freeMapperDevice(machine: Machine): Pick<BlockDevice, 'name' | 'major' | 'minor'> {
  let minor = 0;
  while (machine.devices?.[`dm-${minor}`]) minor++;
  return { name: `dm-${minor}`, major: profileOf(machine).kernel.deviceMapperMajor, minor };
}

/** Builds the block device that a guest's kernel sees for a virtual disk. */
export function diskDevice(world: World, machine: Machine, name: string, { size, source, serial }: Disk): BlockDevice {
  const host = Object.values(world.machines).find(({ kind }) => kind === 'hypervisor') ?? machine;
  return { ...virtualDisk(machine, name, size, serial), backing: { driver: 'file', machine: host.name, path: source } };
}

/** The whole disks that a device is made of. */
export function disksBelow(machine: Machine, device: BlockDevice | undefined): BlockDevice[] {
  if (!device) return [];
  return device.type === 'disk'
    ? [device]
    : device.below.flatMap((name) => disksBelow(machine, deviceNamed(machine, name)));
}
