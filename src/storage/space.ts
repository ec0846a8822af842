import { hasLazyEntries, sumOfEntries } from '../kernel/large-table';
import { isDraft, original, peek, plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { byteLength } from '../machine/bytes';
import { FileError, peekInode, readFileIfThere, volumeAt, writeFile } from '../machine/files';
import type { FileTree, Inode, RegularFile } from '../world/file';
import type { Space } from '../world/filesystem';
import type { Machine } from '../world/machine';
import { findDevice } from './devices';
import { BLOCK, xfsSpace } from './filesystem';
import { graftAt, type Mount, mountOf, mountTable, parentMount } from './mounts';

/** How full a file system is: bytes and inodes. */
export interface Usage {
  readonly size: number;
  readonly used: number;
  readonly available: number;
  readonly inodes: number;
  readonly usedInodes: number;
}

interface Footprint {
  readonly bytes: number;
  readonly inodes: number;
}

const sum = (weights: readonly Footprint[], sign = 1, first: Footprint = { bytes: 0, inodes: 0 }): Footprint =>
  weights.reduce(
    (all, { bytes, inodes }) => ({ bytes: all.bytes + sign * bytes, inodes: all.inodes + sign * inodes }),
    first,
  );

const LARGE_FILE_CHARACTERS = 2 ** 20;

/**
 * Returns the bytes that a file occupies. A large file is measured in characters, because counting its bytes at every
 * write is too slow.
 */
export function heldBytes({ content, reserved = 0 }: RegularFile): number {
  return Math.max(reserved, content.length > LARGE_FILE_CHARACTERS ? content.length : byteLength(content));
}

/**
 * Limit on the characters in all of a machine's files. They are kept in memory, so disks report full before memory runs
 * out.
 */
const KEPT_MAX = 48 * 2 ** 20;

const counted = new WeakMap<object, number>();

function characters(inode: Inode): number {
  if (inode.kind !== 'directory') return inode.kind === 'file' ? inode.content.length : 0;
  const count = counted.get(inode) ?? sumOfEntries(inode, characters, counted);
  counted.set(inode, count);
  return count;
}

/** Returns how many more characters a machine's files may hold. `machine` must be a snapshot, not a mutable draft. */
export function charactersLeft(machine: Machine): number {
  const tops = [machine, ...Object.values(machine.volumes ?? {})].flatMap(({ root, links = {} }) => [
    root,
    ...Object.values(links),
  ]);
  return tops.reduce((left, inode) => left - characters(inode), KEPT_MAX);
}

/**
 * Caches disk usage by inode, since every write checks for free space. Only inodes from before the current transaction
 * are cached, as they are immutable.
 */
const footprints = new WeakMap<Inode, Footprint>();
const byteSums = new WeakMap<object, number>();
const inodeSums = new WeakMap<object, number>();

function measure(inode: Inode, isSettled: boolean): Footprint {
  let weight = footprints.get(inode);
  if (weight) return weight;
  weight = { bytes: 0, inodes: 1 };
  if (inode.kind === 'directory' && hasLazyEntries(inode))
    weight = {
      bytes: sumOfEntries(inode, (entry) => measure(entry, isSettled).bytes, byteSums),
      inodes: 1 + sumOfEntries(inode, (entry) => measure(entry, isSettled).inodes, inodeSums),
    };
  else if (inode.kind === 'directory')
    weight = sum(
      Object.values(inode.entries).map((entry) => measure(entry, isSettled)),
      1,
      weight,
    );
  else if (inode.kind === 'file') {
    const held = inode.program === undefined ? heldBytes(inode) : (inode.size ?? 0);
    weight = { bytes: Math.ceil(held / BLOCK) * BLOCK, inodes: 1 };
  }
  if (isSettled) footprints.set(inode, weight);
  return weight;
}

/** Bytes and inodes that the files of a file system take. */
export function footprintOf({ root, links = {} }: FileTree, isSettled = false): Footprint {
  const shared = Object.values(links).map((file) => ({ ...measure(file, isSettled), inodes: 1 - (file.names ?? 1) }));
  return sum(shared, 1, measure(root, isSettled));
}

/** A tmpfs is as large as its `size=` option, which defaults to half of the RAM. */
function memorySpace(machine: Machine, options: string): Space {
  const asked = /(?:^|,)size=(\d+)k/.exec(options)?.[1];
  const total = /^MemTotal:\s+(\d+)/m.exec(readFileIfThere(machine, '/proc/meminfo') ?? '')?.[1];
  const size = asked === undefined ? Math.floor((Number(total ?? 0) * 1024) / 2 / BLOCK) * BLOCK : Number(asked) * 1024;
  return { size, used: 0, reserved: 0, inodes: Math.floor(size / BLOCK) };
}

/** How full a mounted file system is; null for those that hold nothing (proc, sysfs, cgroup2 …). */
export function usage(machine: Machine, mounts: readonly Mount[], mount: Mount, isSettled = false): Usage | null {
  const found = demand(machine, mounts, mount, isSettled);
  // Daemons' small state files, such as a PID's, are written even on a full disk.
  return found && found.available < 0 ? { ...found, used: found.used + found.available, available: 0 } : found;
}

/** Like `usage`, but `available` is negative if the files need more than there is. */
function demand(given: Machine, mounts: readonly Mount[], mount: Mount, isSettled = false): Usage | null {
  const machine = plain(given);
  const graft = graftAt(machine, mount.target);
  const volume = entryOf(machine.volumes, graft?.volume ?? '');
  const device = volume ? undefined : findDevice(machine, mount.source);
  const space = mount.type.endsWith('tmpfs')
    ? memorySpace(machine, mount.options)
    : (volume?.disk?.space ?? volume?.nfs?.space ?? (device && xfsSpace(device.size)));
  if (!space) return null;
  const { bytes, inodes } = volume
    ? footprintOf(volume, isSettled)
    : systemFootprint(machine, mounts, graft?.path ?? mount.target, isSettled);
  const used = space.used + bytes;
  return {
    size: space.size,
    used,
    available: space.size - space.reserved - used,
    inodes: space.inodes,
    usedInodes: inodes,
  };
}

/** Returns the usage of a system file system. These share one tree, so the usage of nested mounts is subtracted. */
function systemFootprint(machine: Machine, mounts: readonly Mount[], path: string, isSettled: boolean): Footprint {
  const own = mounts.filter(({ target }) => !graftAt(machine, target));
  const whole = mountOf(own, path);
  const unmounted = { ...machine, mounts: [] };
  const at = ({ target }: Mount) => {
    if (target === '/') return [footprintOf(machine, isSettled)];
    const inode = peekInode(unmounted, target);
    return inode ? [measure(inode, isSettled)] : [];
  };
  return sum(own.filter((other) => parentMount(own, other) === whole).flatMap(at), -1, whole && at(whole)[0]);
}

/** Free space below which ordinary writes could fill a system disk, and must therefore be checked. */
export const LOW_SPACE_BYTES = 2 ** 30;

/** Preallocates disk space for a file, creating the file if needed. Throws FileError, with ENOSPC if space is short. */
export function reserve(
  machine: Machine,
  path: string,
  bytes: number,
  options: Parameters<typeof writeFile>[3],
): ReturnType<typeof writeFile> {
  const file = writeFile(machine, path, '', { ...options, append: true });
  const free = spaceLeft(machine, path) ?? Number.POSITIVE_INFINITY;
  const more = bytes - heldBytes(file);
  if (more > free) throw new FileError('ENOSPC', path);
  if (more > 0) file.reserved = bytes;
  if (free - more < LOW_SPACE_BYTES && !volumeAt(machine, path)) machine.crowded = true;
  return file;
}

/** Returns the free bytes of the file system that contains a path; null for pseudo file systems such as proc. */
export function spaceLeft(machine: Machine, path: string): number | null {
  // Once the tree from before the transaction is cached, only what has changed since is measured.
  const before = isDraft(machine) ? original(machine) : undefined;
  for (const tree of before ? [before, ...Object.values(before.volumes ?? {})] : []) footprintOf(tree, true);

  const view = plain(machine);
  const mounts = mountTable(view);
  const mount = mountOf(mounts, path);
  const available = mount && usage(view, mounts, mount)?.available;
  // Files take whole blocks, so none can use the odd kilobytes of a small ext4.
  return available === undefined ? null : Math.floor(available / BLOCK) * BLOCK;
}

/**
 * Throws ENOSPC if a program's file changes have grown a file system beyond its capacity. System file systems are
 * checked only after a large preallocation has made them nearly full.
 */
export function keepWithinDisk(before: Machine | undefined, draft: Machine): void {
  if (!before || !(draft.crowded || before.volumes)) return;
  const volumes = plain(peek(draft, 'volumes'));
  const isSystemChanged = draft.crowded && plain(peek(draft, 'root')) !== before.root;
  if (volumes === before.volumes && !isSystemChanged) return;
  const mounts = mountTable(before);
  for (const mount of mounts) {
    const name = graftAt(before, mount.target)?.volume;
    if (name ? !entryOf(volumes, name) || entryOf(volumes, name) === entryOf(before.volumes, name) : !isSystemChanged)
      continue;
    const then = demand(before, mounts, mount, true);
    const now = demand(draft, mounts, mount);
    if (then && now && now.available < 0 && now.available < then.available) throw new FileError('ENOSPC', mount.target);
  }
}
