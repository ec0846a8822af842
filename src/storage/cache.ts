import { changedMachines } from '../kernel/changed-machines';
import { type EventHandlers, isPending, schedule } from '../kernel/events';
import { record } from '../kernel/history';
import type { Reaction } from '../kernel/kernel';
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import { DIRTY_MS, flushIfOvertaken } from '../machine/unsynced';
import type { FileTree, Inode } from '../world/file';
import type { Filesystem, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { dirtyMsOf, filesystemDriver, type Site } from './drivers';
import { emptyDirectory } from './filesystem';
import { type IoFailure, ioFailure, type Place, placeOf, readContent, writeContent } from './io';
import { committedTree, type DataFilter } from './journal';
import { mergeTrees } from './tree-merge';
import { afterWrite, hasClashed, withDiskData } from './two-writers';

declare module '../kernel/events' {
  interface EventMap {
    /** A volume's dirty pages are due to be written to disk, or the writes that it has missed to be read. */
    'cache.due': { machine: string; device: string };
    /** A volume's journal is due to be committed. */
    'journal.due': { machine: string; device: string };
  }
}

/** Ms between writeback attempts while the disk is unresponsive. */
const RETRY_MS = 1000;

const placeAt = ({ world, machine, device }: Site) => placeOf(world, machine, device);

/**
 * Deep-copies a file tree. A tree read from a disk must be copied, because a transaction modifies the objects that it
 * adds to the world in place.
 */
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
 * Writes a volume's changes to its disk, and returns undefined on success. A kernel that takes no cluster locks assumes
 * that the disk is unchanged, so it overwrites anything another machine has written since.
 * With `only`, the data of other files stays in the cache.
 */
export function writeBack(site: Site, only?: DataFilter): IoFailure | undefined {
  const { world, machine, device } = site;
  const volume = entryOf(machine.volumes, device);
  if (volume?.dirty && volume.nfs?.holds === 'lookup') return 'blocked';
  if (!volume?.disk || !volume.dirty || volume.failure) return volume?.failure === 'EIO' ? 'EIO' : undefined;
  const place = placeAt(site);
  if (volume.waiting || ioFailure(place, 'write') === 'blocked') return 'blocked';
  const found = readContent(place, 'filesystem');
  // This write is certain to fail. It is attempted so that the block driver logs the error.
  if (ioFailure(place, 'write')) return failVolume(site, volume, 'refused', writeContent(place, null));
  if (!found || found.damage) return failVolume(site, volume, 'corrupt');
  if (found.signature.uuid !== volume.disk.uuid) {
    // Another machine has created a new file system on the device, and this write corrupts it.
    writeContent(place, { ...found, damage: { orphans: [] } });
    return failVolume(site, volume, 'corrupt');
  }
  if (volume.missed?.generation === found.generation) {
    Object.assign(volume, copyOfTree(mergeTrees(plain(volume.missed).base, found.tree, plain(volume))));
    volume.disk.generation = found.generation;
  }
  delete volume.missed;
  const { root, links = {}, unlinked } = plain(volume);
  const isTorn = found.generation !== volume.disk.generation;
  const isWhole = !only || isTorn || hasClashed(found, volume.id) || volume.coherent;
  const tree = isWhole
    ? { root, links }
    : committedTree(found.tree, { root, links, unlinked }, only, filesystemDriver(volume.type)?.flushesOnRename);
  const generation = found.generation + 1;
  if (volume.coherent) {
    const damage = isTorn && { damage: { orphans: [] } };
    writeContent(place, { ...found, tree, generation, ...damage });
  } else {
    const write = { id: volume.id, tree, isStale: isTorn, mountedAt: volume.disk.mountedAt };
    writeContent(place, { ...afterWrite(world, found, write), generation });
  }
  if (isTorn) record(world, 'filesystem.torn', machine.name, { device });
  volume.disk.generation = generation;
  delete volume.unlinked;
  if (tree.root === root && tree.links === links) delete volume.dirty;
  if (volume.coherent) {
    refreshClusterMounts(world, volume.disk.uuid);
    noteMissedWrite(world, found);
  }
  return undefined;
}

/**
 * Marks the cluster mounts that could not read the write which has replaced `old`. Their own next write takes the locks,
 * and so builds on it instead of tearing it.
 */
function noteMissedWrite(world: World, old: Filesystem): void {
  const isBehind = ({ coherent, failure, disk, missed }: Volume) =>
    coherent && !failure && disk?.uuid === old.signature.uuid && (missed ?? disk).generation === old.generation;
  for (const site of findVolumes(world, isBehind, { includesPaused: true })) {
    const volume = entryOf(site.machine.volumes, site.device) as Volume;
    const isUnreadable = volume.dirty || site.machine.power === 'paused' || isCutOff(site);
    // A readable disk that lacks the write is the other half of a split mirror.
    if (!isUnreadable) continue;
    volume.missed ??= { base: copyOfTree(old.tree), generation: old.generation };
    volume.missed.generation++;
    if (!volume.waiting) scheduleWriteBack(site, RETRY_MS);
  }
}

function failVolume(site: Site, volume: Volume, cause: 'refused' | 'corrupt', failure: IoFailure = 'EIO'): IoFailure {
  volume.failure = filesystemDriver(volume.type)?.giveUp(site, cause) ?? 'EIO';
  delete volume.dirty;
  if (volume.failure === 'EIO') volume.root = emptyDirectory(volume.root.mode, volume.root.mtime);
  record(site.world, 'filesystem.failed', site.machine.name, { device: site.device, cause });
  return failure;
}

/** Drops a volume's cached contents and reads the disk again, unless the volume has unwritten changes. */
export function reread(site: Site): void {
  const volume = entryOf(site.machine.volumes, site.device);
  const place = placeAt(site);
  if (!volume?.disk || volume.dirty || volume.failure || volume.waiting || ioFailure(place, 'read')) return;
  const found = readContent(place, 'filesystem');
  if (found?.signature.uuid !== volume.disk.uuid || found.damage) {
    failVolume(site, volume, 'corrupt');
    return;
  }
  volume.disk.space = { ...found.space };
  delete volume.missed;
  if (hasClashed(found, volume.id)) {
    // A writer's own directories stay in memory, so only the data is read again.
    Object.assign(volume, copyOfTree(withDiskData(found, volume.id, plain(volume))));
    return;
  }
  if (found.generation === volume.disk.generation) return;
  if (volume.coherent) flushIfOvertaken(site.machine, volume, found.tree);
  Object.assign(volume, copyOfTree(found.tree));
  volume.disk.generation = found.generation;
}

/**
 * Writes a volume back for its last unmount. If its recent directories are still only in the log, it overwrites its
 * rival's once more. On ext4, the last to leave writes the checksums of bitmaps that its rival has changed since.
 */
export function writeBackAtUnmount(site: Site): void {
  const volume = entryOf(site.machine.volumes, site.device);
  const { defersDirectories, hasInodeTable } = (volume?.disk && filesystemDriver(volume.type)) ?? {};
  const found = defersDirectories || hasInodeTable ? readContent(placeAt(site), 'filesystem') : undefined;

  if (volume && found && found.generation !== volume.disk?.generation) {
    const lastWrite = entryOf(found.contention?.rivals, String(volume.id))?.time;
    const isRecent = lastWrite !== undefined && site.world.now - lastWrite < DIRTY_MS;
    const isLastWriter = found.writers.length === 1 && found.writers[0] === volume.id;

    if (defersDirectories && isRecent) volume.dirty = true;
    if (hasInodeTable && isLastWriter && hasClashed(found, volume.id) && !volume.failure)
      writeContent(placeAt(site), { ...found, wrongBitmap: 'block' });
  }

  writeBack(site);
}

/** Returns the volumes that match a predicate, by default only on machines that are not paused. */
function findVolumes(world: World, fits: (volume: Volume) => unknown, { includesPaused = false } = {}): Site[] {
  return Object.values(plain(world.machines)).flatMap(({ name, volumes = {}, power }) =>
    Object.entries(power === 'paused' && !includesPaused ? {} : volumes)
      .filter(([, volume]) => fits(volume))
      .map(([device]) => ({ world, machine: entryOf(world.machines, name) as Machine, device })),
  );
}

/** Makes every node that has mounted a cluster file system reread it, as cluster locking would. */
function refreshClusterMounts(world: World, uuid: string): void {
  for (const site of findVolumes(world, ({ coherent, disk }) => coherent && disk?.uuid === uuid)) reread(site);
}

/**
 * Whether a cluster file system cannot see other nodes' changes, because its locks are suspended or its disk is
 * unresponsive.
 */
export function isCutOff(site: Site): boolean {
  const volume = entryOf(site.machine.volumes, site.device);
  return !!volume?.coherent && !volume.failure && (!!volume.waiting || ioFailure(placeAt(site), 'read') === 'blocked');
}

/** Suspends or resumes I/O on a cluster file system, on behalf of the DLM. */
export function setVolumeSuspended(site: Site, isHeld: boolean): void {
  const volume = entryOf(site.machine.volumes, site.device);
  if (!volume) return;
  if (isHeld) volume.waiting = true;
  else delete volume.waiting;
  reread(site);
}

/** Writes back what a cluster file system has changed under locks that it holds, for which it needs no DLM. */
export function writeBackUnderLocks(site: Site): void {
  const volume = entryOf(site.machine.volumes, site.device) as Volume;
  const { waiting } = volume;

  delete volume.waiting;
  writeBack(site);
  if (waiting) volume.waiting = true;
}

/** Implements sync(2). Returns false if a disk is unresponsive, in which case the caller must wait and retry. */
export function syncAll(world: World, machine: Machine): boolean {
  delete machine.unsynced;

  // Sync the most recent mount first, since it may be backed by a file on an earlier one.
  const devices = Object.keys(machine.volumes ?? {}).reverse();
  return !devices.map((device) => writeBack({ world, machine, device })).includes('blocked');
}

/** Changes a file system's size, layout or label, both on disk and in this machine's mount of it. */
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
  if (volume.coherent) refreshClusterMounts(place.world, volume.disk.uuid);
  return undefined;
}

/** Whether a volume is mounted anywhere for writing. */
export function isWritable(machine: Machine, device: string): boolean {
  return (machine.mounts ?? []).some(({ volume, readOnly }) => volume === device && !readOnly);
}

function scheduleWriteBack({ world, machine: { name }, device }: Site, delay: number): void {
  const key = `cache:${name}:${device}`;
  if (!isPending(world, key)) schedule(world, delay, 'cache.due', { machine: name, device }, { key, machine: name });
}

function scheduleCommit({ world, machine, device }: Site, before: World): void {
  const { name } = machine;
  const volume = plain(entryOf(machine.volumes, device) as Volume);
  const delay = filesystemDriver(volume.type)?.commitMs;
  const key = `journal:${name}:${device}`;
  if (delay === undefined || isPending(world, key)) return;

  if (volume.root !== entryOf(entryOf(before.machines, name)?.volumes, device)?.root)
    schedule(world, delay, 'journal.due', { machine: name, device }, { key, machine: name });
}

function writeNow(site: Site): void {
  if (writeBack(site) === 'blocked') scheduleWriteBack(site, RETRY_MS);
}

/** Reads the writes that a cluster file system has missed, as soon as its disk answers again. */
function catchUp(site: Site): void {
  const volume = entryOf(site.machine.volumes, site.device);
  if (!volume?.missed || volume.waiting) return;
  if (isCutOff(site)) scheduleWriteBack(site, RETRY_MS);
  else reread(site);
}

/** Detects changes to mounted file systems and schedules their writeback to disk. */
export const flusher: Reaction = {
  concerns(before, after) {
    return changedMachines(before, after).some(
      ({ old, now }) => now.volumes !== old?.volumes || (!!now.volumes && old?.power === 'paused'),
    );
  },
  react(world, before) {
    // A node that was paused has missed the others' writes, and its next lock makes it read them.
    for (const site of findVolumes(world, ({ coherent }) => coherent))
      if (entryOf(before.machines, site.machine.name)?.power === 'paused') reread(site);
    for (const { machine, device } of findVolumes(world, ({ disk, dirty, failure }) => disk && !dirty && !failure)) {
      const volume = entryOf(machine.volumes, device) as Volume;
      const [then, now] = [entryOf(before.machines[machine.name]?.volumes, device), plain(volume)];
      const isSameReading = then?.id === now.id && then.disk?.generation === now.disk?.generation && !then.dirty;
      if (isSameReading && (then.root !== now.root || then.links !== now.links) && isWritable(machine, device))
        volume.dirty = true;
    }
    // Writing back one volume may dirty another that holds its disk image.
    const tried = new Set<number | undefined>();
    const isUrgent = ({ id, dirty, synchronous, coherent }: Volume) =>
      dirty && (synchronous || coherent) && !tried.has(id);
    for (let [site] = findVolumes(world, isUrgent); site; [site] = findVolumes(world, isUrgent)) {
      tried.add(entryOf(site.machine.volumes, site.device)?.id);
      writeNow(site);
    }
    for (const site of findVolumes(world, ({ dirty, failure }) => dirty && !failure)) {
      const volume = entryOf(site.machine.volumes, site.device);
      scheduleWriteBack(site, dirtyMsOf(volume));
      scheduleCommit(site, before);
    }
  },
};

export const handlers: EventHandlers = {
  'cache.due'(world, { machine, device }) {
    const site = { world, machine: entryOf(world.machines, machine) as Machine, device };
    writeNow(site);
    catchUp(site);
  },
  'journal.due'(world, { machine, device }) {
    writeBack({ world, machine: entryOf(world.machines, machine) as Machine, device }, () => false);
  },
  'kernel.told'(world, { machine: name, path, text }) {
    const machine = entryOf(world.machines, name) as Machine;
    if (path === '/proc/sysrq-trigger' && text.startsWith('s')) syncAll(world, machine);
    if (path === '/proc/sys/vm/drop_caches')
      for (const device of Object.keys(machine.volumes ?? {})) reread({ world, machine, device });
  },
};
