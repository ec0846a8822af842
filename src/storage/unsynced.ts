/** What a disk holds of a machine's unsynced changes: after an fsync, and after a power cut. */
import { record } from '../kernel/history';
import { peek, plain } from '../kernel/plain';
import { setEntry } from '../kernel/records';
import { profileOf } from '../machine/distribution/profile';
import { childOf, DIRTY_MS, inodeAt, isDiskImage, namesOf, setUnsynced, unsyncedOn } from '../machine/unsynced';
import { resolveHardLink } from '../machine/walk';
import type { Directory, FileTree, Inode } from '../world/file';
import type { UnsyncedChange, Volume } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { Millis } from '../world/time';
import type { World } from '../world/world';
import { copyOfTree, writeBackUnderLocks } from './cache';
import { dirtyMsOf, filesystemDriver, type Site } from './drivers';
import { ioFailure, placeOf, readContent } from './io';
import { committedTree, type DataFilter } from './journal';

/** Nobody misses the dotfiles that shells, editors and ssh keep for themselves. */
const BY_PRODUCT = /\/(\.\w+_history|\.viminfo|\.lesshst|\.targetcli|\.[^/]+\.sw\w|\.ssh(\/known_hosts[^/]*)?)(\/|$)/;

type Changes = readonly UnsyncedChange[];

function withInode(directory: Directory, [name = '', ...rest]: readonly string[], inode?: Inode): Directory {
  const child = childOf(directory, name);
  const entries = { ...directory.entries };

  if (rest.length > 0) {
    if (child?.kind === 'directory') setEntry(entries, name, withInode(child, rest, inode));
  } else if (inode) setEntry(entries, name, inode);
  else delete entries[name];

  return { ...directory, entries };
}

function undone({ root, links }: FileTree, changes: Changes): FileTree {
  return { root: changes.reduceRight((tree, { path, before }) => withInode(tree, namesOf(path), before), root), links };
}

/** A paused machine writes nothing back. */
function lastActive(world: World, { name, power, stalledSince }: Machine): Millis {
  if (power !== 'paused') return world.now;

  const pause = plain(world.history).findLast(({ kind, machine }) => kind === 'power.paused' && machine === name);
  return pause?.time ?? stalledSince ?? world.now;
}

function pendingOn(world: World, machine: Machine, volume?: Volume): Changes {
  const now = lastActive(world, machine);
  return unsyncedOn(machine, volume?.id).filter(({ time }) => now - time < dirtyMsOf(volume));
}

const systemDriver = (machine: Machine) => filesystemDriver(profileOf(machine).rootFilesystem);

/** The system disk after a journal commit of the changes that led to `cached`. */
function afterCommit(machine: Machine, cached: FileTree, changes: Changes, isWritten: DataFilter): FileTree {
  const unlinked = Object.fromEntries(changes.flatMap(({ path, how }) => (how === 'changed' ? [] : [[path, how]])));
  const cache = { root: cached.root, links: cached.links, unlinked };

  return committedTree(undone(cached, changes), cache, isWritten, systemDriver(machine)?.flushesOnRename);
}

/** The files whose data a commit has left out. */
function* unwrittenFiles(stored: Inode | undefined, cached: Inode, path: string): Iterable<[string, Inode]> {
  if (!stored || stored === cached) return;
  if (cached.kind !== 'directory') {
    yield [path, stored];
    return;
  }

  for (const [name, inode] of Object.entries(cached.entries))
    yield* unwrittenFiles(childOf(stored, name), inode, `${path}/${name}`);
}

/** Commits the system disk's journal, with the data of some files. */
export function commitSystemDisk(world: World, machine: Machine, isWritten: DataFilter): void {
  const changes = pendingOn(world, machine);
  const latest = changes.at(-1);
  if (!latest) return;

  const cached = plain(machine);
  const stored = afterCommit(machine, cached, changes, isWritten);
  const left = [...unwrittenFiles(stored.root, cached.root, '')].map(([path, before]): UnsyncedChange => {
    const { time, shownAs } = changes.findLast((change) => change.path === path) ?? { time: latest.time };
    return { time, path, how: 'changed', before, ...(shownAs && { shownAs }) };
  });

  setUnsynced(
    machine,
    undefined,
    left.sort((one, other) => one.time - other.time),
  );
}

/** Gives the changed paths of a draft what the disk has there. */
function restore(tree: FileTree, stored: FileTree, changes: Changes): void {
  for (const { path } of changes) {
    const names = namesOf(path);
    const name = names.at(-1) ?? '';
    const parent = inodeAt(tree.root, names.slice(0, -1));
    if (parent?.kind !== 'directory') continue;

    const inode = inodeAt(stored.root, names);
    if (inode?.kind === 'directory') setEntry(parent.entries, name, copyOfTree({ root: inode }).root);
    else if (inode) setEntry(parent.entries, name, { ...inode });
    else delete parent.entries[name];
  }
}

/** What a user would miss about a file. That leaves out its time, and a directory's entries have their own changes. */
function essenceOf(inode: Inode | undefined) {
  if (!inode) return [];

  const { kind, mode, uid, gid, label } = inode;
  return [
    kind,
    mode,
    uid,
    gid,
    label,
    inode.kind === 'file' && inode.content,
    inode.kind === 'symlink' && inode.target,
  ];
}

/** The files whose changes by a user the disk lacks, by the paths that they know. */
function missingFiles(cached: FileTree, stored: FileTree, changes: Changes): string[] {
  return changes.flatMap(({ path, shownAs }) => {
    const [written, found] = [cached, stored].map((tree) => resolveHardLink(tree, inodeAt(tree.root, namesOf(path))));
    const isStored = JSON.stringify(essenceOf(written)) === JSON.stringify(essenceOf(found));

    return shownAs && !isStored && !BY_PRODUCT.test(shownAs) ? shownAs : [];
  });
}

/** What is written to a disk image is synced, and that commits the journal. */
const hasDiskImage = ({ root }: FileTree, changes: Changes) =>
  changes.some(({ path }) => holdsDiskImage(inodeAt(root, namesOf(path))));

const holdsDiskImage = (inode: Inode | undefined): boolean =>
  inode?.kind === 'directory' ? Object.values(inode.entries).some(holdsDiskImage) : isDiskImage(inode);

function loseOnSystemDisk(world: World, machine: Machine): string[] {
  const changes = pendingOn(world, machine);
  if (changes.length === 0) return [];

  const cached = plain(machine);
  const commitMs = systemDriver(machine)?.commitMs ?? DIRTY_MS;
  const now = lastActive(world, machine);
  const isSynced = hasDiskImage(cached, changes);
  const committed = changes.filter(({ time }) => isSynced || now - time >= commitMs);
  const stored = afterCommit(machine, undone(cached, changes.slice(committed.length)), committed, () => false);
  const lost = missingFiles(cached, stored, changes);

  restore(machine, stored, changes);

  return lost;
}

function loseOnVolume(site: Site, volume: Volume): string[] {
  const { world, machine, device } = site;
  const changes = pendingOn(world, machine, volume);
  if (changes.length === 0 || volume.failure) return [];

  const cached = plain(volume);
  const place = placeOf(world, machine, device);
  if (!volume.coherent) {
    const stored = volume.dirty && readContent(place, 'filesystem')?.tree;
    return stored ? missingFiles(cached, stored, changes) : [];
  }

  if (hasDiskImage(cached, changes) || ioFailure(place, 'write')) return [];

  const stored = undone(cached, changes);
  const lost = missingFiles(cached, stored, changes);

  restore(volume, stored, changes);
  volume.dirty = true;
  writeBackUnderLocks(site);

  return lost;
}

/** Takes away what a machine's disks lack when its power is cut, and notes which of a user's files that was. */
export function loseUnsynced(world: World, machine: Machine): void {
  if (!peek(machine, 'unsynced')) return;

  const onVolumes = Object.entries(machine.volumes ?? {}).flatMap(([device, volume]) =>
    loseOnVolume({ world, machine, device }, volume),
  );
  const lost = new Set([...onVolumes, ...loseOnSystemDisk(world, machine)]);
  const path = [...lost].at(-1);
  if (path === undefined) return;

  // Restore the current cause, so that the history does not attribute the power cut to its loss.
  const { cause } = world;
  record(world, 'files.lost', machine.name, { path, others: lost.size - 1 });
  world.cause = cause;
}
