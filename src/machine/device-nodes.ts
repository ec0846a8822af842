import type { Machine } from '../world/machine';
import type { BlockDevice } from '../world/storage';
import {
  look,
  makeDirectory,
  makeSymlink,
  parentPath,
  placeInode,
  removeDirectory,
  removeFileIfThere,
  writeFile,
} from './files';

const DISK_GID = 6;

/** As udev writes a label into a file's name. */
const escaped = (label: string) =>
  label.replace(
    /[^\w#+.:=@\u0080-\uffff-]|^\.(?=\.?$)/g,
    (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );

/** All symbolic links that udev makes for a device, from /dev on. */
export function linksOf({ links, mapping, signature, partition }: BlockDevice): string[] {
  const all = [...links];
  if (mapping) all.push(`mapper/${mapping}`, `disk/by-id/dm-name-${mapping}`);
  if (signature?.type === 'LVM2_member') all.push(`disk/by-id/lvm-pv-uuid-${signature.uuid}`);
  else if (signature) all.push(`disk/by-uuid/${signature.uuid}`);
  if (signature?.label) all.push(`disk/by-label/${escaped(signature.label)}`);
  if (partition) all.push(`disk/by-partuuid/${partition.uuid}`);
  if (partition?.name) all.push(`disk/by-partlabel/${escaped(partition.name)}`);
  return all;
}

const pointer = (link: string, name: string) => '../'.repeat(link.split('/').length - 1) + name;

/** Makes a device's node and links. Of devices that claim one link, the last has it; what else is in the way stays. */
export function placeNode(machine: Machine, device: BlockDevice, time: number): void {
  const { name, major, minor } = device;
  const isFree = (path: string) => {
    if (!hasDirectory(machine, parentPath(path), time)) return false;
    if (look(machine, path, { follow: false })?.kind === 'symlink') removeFileIfThere(machine, path, time);
    return !look(machine, path);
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
    writeFile(machine, `/sys/block/${name}/size`, `${device.size / 512}\n`, { time, mode: 0o444 });
}

function hasDirectory(machine: Machine, path: string, time: number): boolean {
  const there = look(machine, path, { follow: false });
  if (there) return there.kind === 'directory';
  if (!hasDirectory(machine, parentPath(path), time)) return false;
  makeDirectory(machine, path, { time });
  return true;
}

/** Takes away the links that lead to a device, and the directories that held nothing else. */
export function removeLinks(machine: Machine, device: BlockDevice, time: number): void {
  for (const link of linksOf(device)) {
    const path = `/dev/${link}`;
    const there = look(machine, path, { follow: false });
    if (there?.kind !== 'symlink' || there.target !== pointer(link, device.name)) continue;
    removeFileIfThere(machine, path, time);
    const directory = look(machine, parentPath(path));
    if (directory?.kind === 'directory' && Object.keys(directory.entries).length === 0)
      removeDirectory(machine, parentPath(path), { time });
  }
}

export function removeNode(machine: Machine, device: BlockDevice, time: number): void {
  removeLinks(machine, device, time);
  removeFileIfThere(machine, `/dev/${device.name}`, time);
  const sysfs = `/sys/block/${device.name}`;
  if (look(machine, sysfs)?.kind === 'directory') removeDirectory(machine, sysfs, { time, recursive: true });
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
