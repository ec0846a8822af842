import { changedMachines } from '../kernel/changed-machines';
import { type EventHandlers, isPending, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import type { Reaction } from '../kernel/kernel';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, FileTree, Inode } from '../world/file';
import type { Filesystem, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { filesystemDriver, type Site } from './drivers';
import { emptyDirectory } from './filesystem';
import { type IoFailure, ioFailure, type Place, placeOf, readContent, writeContent } from './io';

declare module '../kernel/events' {
  interface EventMap {
    /** What has waited in a machine's page cache is due on the disk. */
    'cache.due': { machine: string; device: string };
  }
}

/** `vm.dirty_expire_centisecs`: so long a change lives in memory alone. */
const DIRTY_MS = 30_000;
/** Between attempts while the disk doesn't answer. */
const RETRY_MS = 1000;

const placeAt = ({ world, machine, device }: Site) => placeOf(world, machine, device);

/** A transaction changes what it has put into the world in place, so a tree that comes from a disk has to be a copy. */
export function copyOfTree(tree: FileTree): FileTree {
  const copy = <T extends Inode>(inodes: Record<string, T>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(inodes).map(([name, inode]) => [
        name,
        inode.kind === 'directory' ? { ...inode, entries: copy(inode.entries) } : { ...inode },
      ]),
    );
  return { root: { ...tree.root, entries: copy(tree.root.entries) }, links: copy(tree.links ?? {}) };
}

/**
 * Writes a volume's changes to its disk. Undefined: they are there. A kernel that takes no cluster locks believes the disk to be as it
 * left it, and so tears what another machine has written since; whoever comes to the disk after that finds the damage.
 */
export function writeBack(site: Site): IoFailure | undefined {
  const { world, machine, device } = site;
  const volume = entryOf(machine.volumes, device);
  if (volume?.dirty && volume.nfs?.holds === 'lookup') return 'blocked';
  if (!volume?.disk || !volume.dirty || volume.failure) return volume?.failure === 'EIO' ? 'EIO' : undefined;
  const place = placeAt(site);
  if (volume.waiting || ioFailure(place, 'write') === 'blocked') return 'blocked';
  const found = readContent(place, 'filesystem');
  // Nothing is written: the attempt is made for what the disk's driver logs.
  if (ioFailure(place, 'write')) return giveUp(site, volume, 'refused', writeContent(place, null));
  if (!found || found.damage) return giveUp(site, volume, 'corrupt');
  if (found.signature.uuid !== volume.disk.uuid) {
    // Another machine has made a new file system under this one, whose blocks now land in it.
    writeContent(place, { ...found, damage: { orphans: [] } });
    return giveUp(site, volume, 'corrupt');
  }
  const { root, links = {} } = plain(volume);
  const isTorn = found.generation !== volume.disk.generation;
  const generation = found.generation + 1;
  const damage = isTorn && { damage: { orphans: orphans(found.tree, found.tree.root, root) } };
  writeContent(place, { ...found, tree: { root, links }, generation, ...damage });
  if (isTorn) record(world, 'filesystem.torn', machine.name, { device });
  volume.disk.generation = generation;
  delete volume.dirty;
  if (volume.coherent) share(world, volume.disk.uuid);
  return undefined;
}

/** What a directory on the disk holds that the one written over it doesn't. */
function orphans(tree: FileTree, old: Directory, written: Directory): Inode[] {
  return Object.entries(old.entries).flatMap(([name, inode]): Inode[] => {
    const other = Object.hasOwn(written.entries, name) ? written.entries[name] : undefined;
    if (other) return inode.kind === 'directory' && other.kind === 'directory' ? orphans(tree, inode, other) : [];
    if (inode.kind !== 'file' || inode.link === undefined) return [inode];
    const { link, names, ...file } = entryOf(tree.links, inode.link) ?? inode;
    return [file];
  });
}

function giveUp(site: Site, volume: Volume, cause: 'refused' | 'corrupt', failure: IoFailure = 'EIO'): IoFailure {
  volume.failure = filesystemDriver(volume.type)?.giveUp(site, cause) ?? 'EIO';
  delete volume.dirty;
  if (volume.failure === 'EIO') volume.root = emptyDirectory(volume.root.mode, volume.root.mtime);
  record(site.world, 'filesystem.failed', site.machine.name, { device: site.device, cause });
  return failure;
}

/** Forgets what a volume has in memory, unless that waits to be written, and reads the disk again. */
export function reread(site: Site): void {
  const volume = entryOf(site.machine.volumes, site.device);
  const place = placeAt(site);
  if (!volume?.disk || volume.dirty || volume.failure || volume.waiting || ioFailure(place, 'read')) return;
  const found = readContent(place, 'filesystem');
  if (found?.signature.uuid !== volume.disk.uuid || found.damage) {
    giveUp(site, volume, 'corrupt');
    return;
  }
  volume.disk.space = { ...found.space };
  if (found.generation === volume.disk.generation) return;
  Object.assign(volume, copyOfTree(found.tree));
  volume.disk.generation = found.generation;
}

/** Every volume of the world that fits. */
function sites(world: World, fits: (volume: Volume) => unknown): Site[] {
  return Object.values(plain(world.machines)).flatMap(({ name, volumes = {}, power }) =>
    Object.entries(power === 'paused' ? {} : volumes)
      .filter(([, volume]) => fits(volume))
      .map(([device]) => ({ world, machine: entryOf(world.machines, name) as Machine, device })),
  );
}

/** What cluster locks are for: all who hold the file system drop what they know of it. */
function share(world: World, uuid: string): void {
  for (const site of sites(world, ({ coherent, disk }) => coherent && disk?.uuid === uuid)) reread(site);
}

/** Whether a coherent volume can't know what the others do: it has no locks, or no answer from its disk. */
export function isCutOff(site: Site): boolean {
  const volume = entryOf(site.machine.volumes, site.device);
  return !!volume?.coherent && !volume.failure && (!!volume.waiting || ioFailure(placeAt(site), 'read') === 'blocked');
}

/** The lock manager stops a coherent volume, or lets it go on. */
export function holdVolume(site: Site, isHeld: boolean): void {
  const volume = entryOf(site.machine.volumes, site.device);
  if (!volume) return;
  if (isHeld) volume.waiting = true;
  else delete volume.waiting;
  reread(site);
}

/** sync(2). False: a disk doesn't answer, and the caller has to wait and ask again. */
export function syncAll(world: World, machine: Machine): boolean {
  // The latest first: it may lie in a file of an earlier one.
  const devices = Object.keys(machine.volumes ?? {}).reverse();
  return !devices.map((device) => writeBack({ world, machine, device })).includes('blocked');
}

/** Changes a file system's layout or label, as growing does, on the disk and for this machine's mount of it. */
export function changeFilesystem(
  place: Place,
  change: Partial<Pick<Filesystem, 'signature' | 'size' | 'space' | 'superblock'>>,
): IoFailure | undefined {
  const found = readContent(place, 'filesystem');
  const failure = found ? writeContent(place, { ...found, ...change }) : (ioFailure(place, 'read') ?? 'EIO');
  const volume = entryOf(place.machine.volumes, place.device.name);
  if (failure || !volume?.disk) return failure;
  if (change.space) volume.disk.space = { ...change.space };
  if (change.signature) volume.disk.uuid = change.signature.uuid;
  if (volume.coherent) share(place.world, volume.disk.uuid);
  return undefined;
}

/** Whether a volume is mounted anywhere for writing. */
export function isWritable(machine: Machine, device: string): boolean {
  return (machine.mounts ?? []).some(({ volume, readOnly }) => volume === device && !readOnly);
}

function writeLater({ world, machine: { name }, device }: Site, delay: number): void {
  const key = `cache:${name}:${device}`;
  if (!isPending(world, key)) schedule(world, delay, 'cache.due', { machine: name, device }, { key, machine: name });
}

function writeNow(site: Site): void {
  if (writeBack(site) === 'blocked') writeLater(site, RETRY_MS);
}

/** Notices changes of mounted file systems, whoever made them, and sees that they reach the disk. */
export const flusher: Reaction = {
  concerns(before, after) {
    return changedMachines(before, after).some(({ old, now }) => now.volumes !== old?.volumes);
  },
  react(world, before) {
    for (const { machine, device } of sites(world, ({ disk, dirty, failure }) => disk && !dirty && !failure)) {
      const volume = entryOf(machine.volumes, device) as Volume;
      const [then, now] = [entryOf(before.machines[machine.name]?.volumes, device), plain(volume)];
      const isSameReading = then?.id === now.id && then.disk?.generation === now.disk?.generation && !then.dirty;
      if (isSameReading && (then.root !== now.root || then.links !== now.links) && isWritable(machine, device))
        volume.dirty = true;
    }
    // Writing one volume may change another, in which its disk's image lies.
    const tried = new Set<number | undefined>();
    const isUrgent = ({ id, dirty, synchronous, coherent }: Volume) =>
      dirty && (synchronous || coherent) && !tried.has(id);
    for (let [site] = sites(world, isUrgent); site; [site] = sites(world, isUrgent)) {
      tried.add(entryOf(site.machine.volumes, site.device)?.id);
      writeNow(site);
    }
    for (const site of sites(world, ({ dirty, failure }) => dirty && !failure)) writeLater(site, DIRTY_MS);
  },
};

export const handlers: EventHandlers = {
  'cache.due': (world, { machine, device }) =>
    writeNow({ world, machine: entryOf(world.machines, machine) as Machine, device }),
  'kernel.told'(world, { machine: name, path }) {
    const machine = entryOf(world.machines, name) as Machine;
    if (path === '/proc/sys/vm/drop_caches')
      for (const device of Object.keys(machine.volumes ?? {})) reread({ world, machine, device });
  },
};
