import { plain } from '../../../kernel/plain';
import { profileOf } from '../../../machine/distribution/profile';
import { QCOW2_MAGIC } from '../../../machine/domain';
import { type Actor, FileError, fileSize, peekInode, placeInode, readFile, writeFile } from '../../../machine/files';
import { makeMachine } from '../../../machine/image';
import { outerWorld } from '../../../machine/node-view';
import { noticeNotSimulated } from '../../../machine/support-notice';
import { selfContained, systemOf } from '../../../machine/system';
import { findDevice } from '../../../storage/devices';
import { devicePlace } from '../../../storage/guest-disk';
import { readContent, readRange, writeRange } from '../../../storage/io';
import { WHOLE } from '../../../storage/medium';
import { reserve } from '../../../storage/space';
import type { Image, System } from '../../../world/image';
import type { Machine } from '../../../world/machine';
import type { Extent } from '../../../world/medium';
import type { World } from '../../../world/world';
import { LibvirtError, notSimulated } from './libvirt/errors';

export const IMAGES = '/var/lib/libvirt/images';

/** What a minimal installation takes. */
export const SYSTEM_BYTES = 1400 * 2 ** 20;
const BLOCK = 4096;
const LAB = '/usr/local/bin/lab';

/** All that a guest would find on a disk. */
export interface Contents {
  readonly capacity: number;
  readonly system?: System;
  readonly extents: readonly Extent[];
}

/** An image that was downloaded, or made by an earlier release, is a few lines of text until it is used. */
function packedIn(text: string) {
  const [magic, template = '', size, rootPassword, hostname] = text.split('\n', 5);
  return magic === QCOW2_MAGIC && Number(size) > 0
    ? { template, capacity: Number(size), rootPassword, hostname }
    : undefined;
}

/** Any file or block device is an image: a raw one, if nothing else. */
export function imageAt(host: Machine, path: string): Image | undefined {
  const device = findDevice(host, path);
  if (device) return { format: 'raw', capacity: device.size };

  const file = plain(peekInode(host, path));
  if (file?.kind !== 'file') return undefined;
  const packed = packedIn(file.content);
  return (
    file.image ??
    (packed ? { format: 'qcow2', capacity: packed.capacity } : { format: 'raw', capacity: fileSize(file) })
  );
}

/** Throws FileError unless a user may read an image file or a block device. */
export function checkReadable(host: Machine, path: string, as: Actor): void {
  if (!findDevice(host, path)) readFile(host, path, as);
  else if (as.uid !== 0) throw new FileError('EACCES', path);
}

/** A freshly installed system. Without a password nobody can log in as root. */
export function installedSystem(
  world: World,
  host: Machine,
  template: string,
  { rootPassword = '', hostname = '' } = {},
): System {
  const time = world.epoch + world.now;
  const distribution = template.startsWith('debian') ? 'debian-12' : 'centos-stream-9';
  // A guest's network is brought up by NetworkManager, which not every base image has.
  const lacksNetworkManager = profileOf({ distribution }).networkConfig !== 'NetworkManager';
  const machine = makeMachine({
    // It decides the machine's id.
    name: `${template}-${time}-${world.sequence}`,
    hostname: hostname || 'localhost.localdomain',
    distribution,
    nics: [{ name: 'eth0', network: null, address: 'dhcp' }],
    environment: lacksNetworkManager ? ['network-manager'] : template.endsWith('cloud') ? ['cloud-init'] : [],
    rootPassword,
    time,
  });
  const shadow = peekInode(machine, '/etc/shadow');
  if (!rootPassword && shadow?.kind === 'file')
    writeFile(machine, '/etc/shadow', shadow.content.replace(/^root:[^:]*/, 'root:!!'), { time });
  // Students ask for their grade on whichever machine they are.
  const lab = plain(peekInode(host, LAB));
  if (lab) placeInode(machine, LAB, { ...lab }, { time });
  return systemOf(machine);
}

/** Throws LibvirtError. */
export function contentsOf(world: World, host: Machine, path: string): Contents {
  const place = devicePlace(outerWorld(world), host, path);
  if (place) {
    const system = readContent(place, 'system')?.system;
    return {
      capacity: place.device.size,
      ...(system ? { system, extents: [] } : { extents: readRange(place, WHOLE) }),
    };
  }

  const [file, image] = [plain(peekInode(host, path)), imageAt(host, path)];
  if (file?.kind !== 'file' || !image)
    throw new LibvirtError(`Cannot access storage file '${path}': No such file or directory`);
  const packed = packedIn(file.content);
  const system = packed?.template
    ? installedSystem(world, host, packed.template, packed)
    : selfContained(world, image).system;
  const text: Extent[] =
    image.format === 'raw' && file.content ? [{ offset: 0, content: { kind: 'bytes', text: file.content } }] : [];
  return { capacity: image.capacity, extents: file.extents ?? text, ...(system && { system }) };
}

/** A packed image without a system doesn't know its format: it has the one that it is first used as. */
export function unpackImage(world: World, host: Machine, path: string, usedAs = 'qcow2'): void {
  const file = peekInode(host, path);
  const packed = file?.kind === 'file' && packedIn(file.content);
  if (packed)
    writeImage(world, host, path, {
      ...contentsOf(world, host, path),
      format: usedAs === 'raw' && !packed.template ? 'raw' : 'qcow2',
    });
}

/** Rewrites an image file or a block device. Throws FileError and LibvirtError. */
export function writeImage(
  world: World,
  host: Machine,
  path: string,
  { extents, ...image }: Image & { readonly extents?: readonly Extent[] },
  as: Actor | null = null,
): void {
  const isRaw = image.format === 'raw';
  const place = devicePlace(outerWorld(world), host, path);
  if (place) {
    if (!isRaw) throw notSimulated('a qcow2 image on a block device');
    if (as && as.uid !== 0) throw new FileError('EACCES', path);
    if (image.capacity > place.device.size) throw new FileError('ENOSPC', path);
    const { system } = selfContained(world, image);
    const written: readonly Extent[] = system ? [{ offset: 0, content: { kind: 'system', system } }] : (extents ?? []);
    if (writeRange(place, { start: 0, end: image.capacity }, written)) throw new FileError('EIO', path);
    return;
  }

  const file = writeFile(host, path, isRaw ? '' : QCOW2_MAGIC, { time: world.epoch + world.now, mode: 0o644, as });
  const data = image.system && !image.backing ? SYSTEM_BYTES : 0;
  // Three clusters of tables, and eight bytes for every 512 MiB.
  file.size = isRaw ? image.capacity : 3 * 65536 + 8 * Math.ceil(image.capacity / 2 ** 29) + data;
  file.reserved = Math.ceil((isRaw ? data || 1 : file.size) / BLOCK) * BLOCK;
  if (!isRaw || image.system) file.image = image;
  if (extents?.length) file.extents = extents;
}

/** Changes what an image says of itself; what lies beyond a smaller capacity is lost. Throws FileError. */
export function changeImage(
  world: World,
  host: Machine,
  path: string,
  change: Partial<Image>,
  as: Actor | null = null,
): void {
  unpackImage(world, host, path);
  const { system, ...image } = { ...(imageAt(host, path) as Image), ...change };
  const before = contentsOf(world, host, path);
  const { allocation } = footprint(host, path);
  const extents = before.extents.filter(({ offset }) => offset < image.capacity);
  // A system's root file system reaches to the disk's end. On a real guest, only cloud-init would grow it.
  if (image.capacity > before.capacity && before.system && !before.system.packages['cloud-init'])
    noticeNotSimulated(world, host.name, `leaving the root file system in ${path} at its old size`);
  writeImage(
    world,
    host,
    path,
    { ...image, ...(system && image.capacity >= before.capacity && { system }), extents },
    as,
  );
  if (!findDevice(host, path))
    reserve(host, path, Math.min(allocation, image.capacity), { time: world.epoch + world.now });
}

/** Bytes of an image file: its length, and what it takes on the host's disk. */
export function footprint(host: Machine, path: string): { physical: number; allocation: number } {
  const file = peekInode(host, path);
  if (file?.kind !== 'file') return { physical: findDevice(host, path)?.size ?? 0, allocation: 0 };
  return { physical: fileSize(file), allocation: file.reserved ?? Math.ceil(file.content.length / BLOCK) * BLOCK };
}

/** The first of `name`, `name-1`, `name-2` … that is free. */
export function freeName(name: string, isTaken: (name: string) => boolean, joint = '-'): string {
  let free = name;
  for (let number = 1; isTaken(free); number++) free = `${name}${joint}${number}`;
  return free;
}
