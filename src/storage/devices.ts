import { peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { profileOf } from '../machine/distribution/profile';
import { look } from '../machine/files';
import { systemDevices, virtualDisk } from '../machine/image/system-disk';
import type { Machine } from '../world/machine';
import type { BlockDevice, Disk } from '../world/storage';
import type { World } from '../world/world';
import { isOpenedByProcess, lingers } from './process-files';

/** The block devices that a machine's kernel knows, in the order in which they came. To look at: udev.ts changes them. */
export function blockDevices(machine: Machine): readonly BlockDevice[] {
  return [...systemDevices(machine), ...Object.values(plain(peek(machine, 'devices')) ?? {})];
}

/** A device by the kernel's name for it. */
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

/** Whether a source names a device by what is on it. */
export const isTag = (source: string): boolean => /^(PART)?(UUID|LABEL)=/.test(source);

/** The device that an absolute path leads to, or that udev knows by `UUID=…`, `LABEL=…`, `PARTUUID=…` or `PARTLABEL=…`. */
export function findDevice(machine: Machine, source: string): BlockDevice | undefined {
  if (isTag(source)) {
    const [, tag = '', value] = /^(\w+)="?([^"]*)/.exec(source) ?? [];
    // What is stacked on a device shows the same content, and is the one that is meant.
    return blockDevices(machine).findLast((device) => entryOf(TAGS, tag)?.(device) === value);
  }
  const node = source.startsWith('/') ? look(machine, source) : undefined;
  if (node?.kind !== 'block') return undefined;
  return blockDevices(machine).find(({ major, minor }) => major === node.major && minor === node.minor);
}

/** The path by which tools show a device. */
export function devicePath({ name, mapping }: BlockDevice): string {
  return mapping === undefined ? `/dev/${name}` : `/dev/mapper/${mapping}`;
}

/** The devices that are made of one: its partitions, logical volumes. */
export function devicesOn(machine: Machine, name: string): BlockDevice[] {
  return blockDevices(machine).filter(({ below }) => below.includes(name));
}

/** Whether a file system of a device is mounted on this machine. */
export function isMounted(machine: Machine, device: BlockDevice): boolean {
  return device.backing.driver === 'system'
    ? device.signature !== undefined
    : entryOf(machine.volumes, device.name) !== undefined;
}

/** Whether an exclusive open fails: it is mounted or held, or one of its partitions is. Of other machines a kernel knows nothing. */
export function isBusy(machine: Machine, device: BlockDevice): boolean {
  if (device.holder !== undefined || isMounted(machine, device) || lingers(machine, device)) return true;
  return devicesOn(machine, device.name).some((above) => above.type !== 'part' || isBusy(machine, above));
}

/** Whether anything has it open, exclusively or not. Such a device can't be removed. */
export function isInUse(machine: Machine, device: BlockDevice): boolean {
  return (
    isBusy(machine, device) ||
    isOpenedByProcess(machine, device) ||
    !!machine.sbd?.disks.some((path) => findDevice(machine, path)?.name === device.name) ||
    devicesOn(machine, device.name).some((partition) => isInUse(machine, partition))
  );
}

/** a … z, aa, ab … */
export const letters = (index: number): string =>
  (index < 26 ? '' : letters(Math.floor(index / 26) - 1)) + String.fromCharCode(97 + (index % 26));

/** The first free names of SCSI disks: sda … sdz, sdaa … */
export function freeScsiNames(machine: Machine, count: number): string[] {
  // A disk that went while it was in use keeps its name from the next one.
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

/** The device that a guest's kernel makes of a disk. */
export function diskDevice(world: World, machine: Machine, name: string, { size, source }: Disk): BlockDevice {
  const host = Object.values(world.machines).find(({ kind }) => kind === 'hypervisor') ?? machine;
  return { ...virtualDisk(machine, name, size), backing: { driver: 'file', machine: host.name, path: source } };
}
