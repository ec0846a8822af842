import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';
import {
  makeDirectory,
  makeSymlink,
  parentPath,
  peekInode,
  placeInode,
  removeDirectory,
  removeFileIfThere,
  writeFile,
} from './files';

const DISK_GID = 6;

/** Escapes a label for use in a file name, as udev does. */
const escaped = (label: string) =>
  label.replace(
    /[^\w#+.:=@\u0080-\uffff-]|^\.(?=\.?$)/g,
    (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );

/** Returns the symbolic links that udev creates for a device, relative to /dev. */
export function linksOf({ links, mapping, signature, partition }: BlockDevice): string[] {
  const all = [...links];
  if (mapping) all.push(`mapper/${mapping}`, `disk/by-id/dm-name-${mapping}`);
  if (signature?.type === 'LVM2_member') all.push(`disk/by-id/lvm-pv-uuid-${signature.uuid}`);
  else if (signature && signature.type !== 'drbd') all.push(`disk/by-uuid/${signature.uuid}`);
  if (signature?.label) all.push(`disk/by-label/${escaped(signature.label)}`);
  if (partition) all.push(`disk/by-partuuid/${partition.uuid}`);
  if (partition?.name) all.push(`disk/by-partlabel/${escaped(partition.name)}`);
  return all;
}

const pointer = (link: string, name: string) => '../'.repeat(link.split('/').length - 1) + name;

/**
 * Creates a device's node and symbolic links. If several devices claim a link, the last one wins. Other files are never
 * overwritten.
 */
export function placeNode(machine: Machine, device: BlockDevice, time: number): void {
  const { name, major, minor } = device;
  const isFree = (path: string) => {
    if (!hasDirectory(machine, parentPath(path), time)) return false;
    if (peekInode(machine, path, { follow: false })?.kind === 'symlink') removeFileIfThere(machine, path, time);
    return !peekInode(machine, path);
  };
  if (isFree(`/dev/${name}`))
    placeInode(
      machine,
      `/dev/${name}`,
      { kind: 'block', major, minor, mode: 0o660, uid: 0, gid: DISK_GID, mtime: time },
      { time },
    );
  for (const link of linksOf(device))
    if (isFree(`/dev/${link}`)) makeSymlink(machine, pointer(link, name), `/dev/${link}`, { time });
  if (device.type !== 'part' && hasDirectory(machine, `/sys/block/${name}`, time))
    describeInSysfs(machine, device, time);
}

/** The links under /sys that lead to a disk's directory or to its SCSI device, with their targets. */
function sysfsLinks({ name, drive }: BlockDevice): [link: string, target: string][] {
  const own = `/sys/block/${name}`;
  const address = drive?.address;
  const scsi = [
    `bus/scsi/devices/${address}`,
    `class/scsi_device/${address}/device`,
    `class/scsi_disk/${address}/device`,
  ];
  return [
    [`/sys/class/block/${name}`, own],
    ...(address ? scsi : []).map((link): [string, string] => [`/sys/${link}`, `${own}/device`]),
  ];
}

function describeInSysfs(machine: Machine, device: BlockDevice, time: number): void {
  const { name, major, minor, drive, mapping } = device;
  const own = `/sys/block/${name}`;
  const write = (path: string, text: string | number, mode = 0o444) => {
    const there = peekInode(machine, path);
    // A writable sysfs attribute keeps any value that the user wrote to it.
    const isCurrent = there && (there.kind !== 'file' || mode !== 0o444 || there.content === `${text}\n`);
    if (isCurrent || !hasDirectory(machine, parentPath(path), time)) return undefined;
    return writeFile(machine, path, text === '' ? '' : `${text}\n`, { time, mode });
  };
  write(`${own}/size`, device.size / 512);
  write(`${own}/dev`, `${major}:${minor}`);
  write(`${own}/ro`, device.readOnly ? 1 : 0);
  write(`${own}/queue/logical_block_size`, 512);
  write(`${own}/queue/scheduler`, drive ? '[mq-deadline] kyber bfq none' : 'none', 0o644);
  if (mapping !== undefined) write(`${own}/dm/name`, mapping);
  if (drive?.address) {
    write(`${own}/device/vendor`, drive.vendor.padEnd(8));
    write(`${own}/device/model`, (drive.model ?? '').padEnd(16));
    write(`${own}/device/timeout`, 30, 0o644);
    // Local disks appear and grow without a rescan, so these control files have an effect only for iSCSI, whose
    // initiator handles them.
    for (const path of [`${own}/device/rescan`, `/sys/class/scsi_host/host${drive.address.split(':')[0]}/scan`]) {
      const file = write(path, '', 0o200);
      if (file) file.control = true;
    }
  }
  for (const [link, target] of sysfsLinks(device))
    if (hasDirectory(machine, parentPath(link), time) && !peekInode(machine, link, { follow: false }))
      makeSymlink(machine, target, link, { time });
}

function hasDirectory(machine: Machine, path: string, time: number): boolean {
  const there = peekInode(machine, path, { follow: false });
  if (there) return there.kind === 'directory';
  if (!hasDirectory(machine, parentPath(path), time)) return false;
  makeDirectory(machine, path, { time });
  return true;
}

/** Removes a device's symbolic links, and any directories that this leaves empty. */
export function removeLinks(machine: Machine, device: BlockDevice, time: number): void {
  for (const link of linksOf(device)) {
    const path = `/dev/${link}`;
    const there = peekInode(machine, path, { follow: false });
    if (there?.kind !== 'symlink' || there.target !== pointer(link, device.name)) continue;
    removeFileIfThere(machine, path, time);
    const directory = peekInode(machine, parentPath(path));
    if (directory?.kind === 'directory' && Object.keys(directory.entries).length === 0)
      removeDirectory(machine, parentPath(path), { time });
  }
}

export function removeNode(machine: Machine, device: BlockDevice, time: number): void {
  removeLinks(machine, device, time);
  removeFileIfThere(machine, `/dev/${device.name}`, time);
  for (const [link] of sysfsLinks(device)) {
    if (peekInode(machine, link, { follow: false })?.kind !== 'symlink') continue;
    if (link.endsWith('/device')) removeDirectory(machine, parentPath(link), { time, recursive: true });
    else removeFileIfThere(machine, link, time);
  }
  const sysfs = `/sys/block/${device.name}`;
  if (peekInode(machine, sysfs)?.kind === 'directory') removeDirectory(machine, sysfs, { time, recursive: true });
}

/** Writes /proc/partitions. */
export function listPartitions(machine: Machine, devices: readonly BlockDevice[], time: number): void {
  const lines = devices
    .filter(({ size }) => size > 0)
    .map(
      ({ major, minor, size, name }) =>
        `${`${major}`.padStart(4)} ${`${minor}`.padStart(8)} ${`${Math.floor(size / 1024)}`.padStart(10)} ${name}\n`,
    );
  writeFile(machine, '/proc/partitions', `major minor  #blocks  name\n\n${lines.join('')}`, {
    time,
    mode: 0o444,
    makeParents: true,
  });
}
