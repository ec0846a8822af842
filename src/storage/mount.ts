import { observerOf } from '../kernel/observer';
import { entryOf, setEntry } from '../kernel/records';
import { type Attempt, tracePassed, traceRefused } from '../kernel/trace';
import { profileOf } from '../machine/distribution/profile';
import { errorText, type FileErrorCode, normalizePath, peekInode, realPath } from '../machine/files';
import { systemMounts } from '../machine/image/system-disk';
import { kernelLog } from '../machine/log';
import { typeInContext } from '../machine/selinux/policy';
import { noticeNotSimulated } from '../machine/support-notice';
import { walk } from '../machine/walk';
import type { Graft } from '../world/filesystem';
import type { Machine } from '../world/machine';
import type { ContentOf } from '../world/medium';
import type { BlockDevice } from '../world/storage';
import type { World } from '../world/world';
import { copyOfTree, isWritable, writeBack, writeBackAtUnmount } from './cache';
import { devicePath, findDevice, isBusy, isTag } from './devices';
import { mirrorMarkOf } from './drbd/signature';
import { type FilesystemDriver, filesystemDriver, type Site } from './drivers';
import { emptyDirectory } from './filesystem';
import { ioFailure, type Place, placeOf, readContent, readSignature, writeContent } from './io';
import { kernelHolders } from './kernel-holders';
import { attachLoop, releaseLoop } from './loop';
import {
  contextOption,
  driverOptions,
  isReadOnly,
  isUnsimulatedOption,
  shownOptions,
  tmpfsOptions,
} from './mount-options';
import { graftAt, isUnder, type Mount, mountOf, mountsOf, mountTable, setMountTable } from './mounts';
import { isWrittenIn, processesIn } from './process-files';
import { hasClashed } from './two-writers';

/** The arguments of a mount request, as the caller wrote them. */
export interface MountRequest {
  readonly source: string;
  /** Absolute path of the mount point. */
  readonly target: string;
  /** The file system type. Null or `auto` means that it is detected from the device. */
  readonly type: string | null;
  readonly options: readonly string[];
}

/** A failed mount: the message that `mount` prints after `mount: `, and its exit status. */
export interface MountFailure {
  readonly message: string;
  readonly status: number;
}

/** The result of a mount: undefined on success, or `blocked` if the disk is unresponsive and the caller must retry. */
export type MountOutcome = MountFailure | 'blocked' | undefined;

/** The kernel's built-in file system types that need no block device. */
const DEVICELESS = ['tmpfs', 'ramfs'];

/**
 * Mounts a file system that has no local block device, such as NFS. It creates the volume itself and adds it to the
 * mount table.
 */
export interface Mounter {
  mount(world: World, machine: Machine, request: MountRequest): MountOutcome;
  /** Called after the last unmount of a volume, before the volume is deleted. */
  unmount?(site: Site): void;
}

export type MounterTable = Readonly<Record<string, Mounter>>;

const mounters = new Map<string, Mounter>();

/** Registers mounters. The registry is not part of the world: a family of programs fills it when it is loaded. */
export function registerMounters(table: MounterTable): void {
  for (const [type, mounter] of Object.entries(table)) mounters.set(type, mounter);
}

/** The mount helper for NFS shares. */
export const SHARE_HELPER = '/usr/sbin/mount.nfs';
const NO_HELPER =
  'bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program';

export function isShare({ source, type }: MountRequest): boolean {
  return type === null || type === 'auto' ? !isTag(source) && /^[^/]+:/.test(source) : /^nfs4?$/.test(type);
}

/** Mounts a device, image file, share or directory. `machine` must be a mutable draft. */
export function mountTree(world: World, machine: Machine, asked: MountRequest): MountOutcome {
  observerOf(world)?.(`mount ${asked.source} on ${asked.target}`);
  const { type, options } = asked;
  const point = peekInode(machine, asked.target);
  if (point?.kind !== 'directory') {
    traceRefused('mount-point.missing', machine.name, asked.target);
    return refusal(asked.target, point ? 'mount point is not a directory' : 'mount point does not exist');
  }
  tracePassed('mount-point', machine.name);

  const request = { ...asked, target: realPath(machine, asked.target) };
  const context = contextOption(options);
  if (world.enforcesLabels && profileOf(machine).selinux && context !== undefined && !typeInContext(context)) {
    kernelLog(world, machine.name, `SELinux: security_context_str_to_sid (${context}) failed with errno=-22`, 4);
    return refusal(request.target, reasonOf('EINVAL', request.source));
  }
  for (const word of options.filter(isUnsimulatedOption))
    noticeNotSimulated(world, machine.name, `the mount option ${word}`);
  if (options.includes('remount')) return remount(world, machine, request);
  if (options.includes('bind') || options.includes('rbind')) return bind(world, machine, request);
  if (type !== null && DEVICELESS.includes(type)) return mountMemory(world, machine, request, type);
  const mounter = peekInode(machine, SHARE_HELPER) && mounters.get(isShare(request) ? 'nfs' : (type ?? ''));
  if (mounter) return mounter.mount(world, machine, request);
  if (isShare(request)) {
    traceRefused('filesystem.helper', machine.name, SHARE_HELPER);
    return refusal(request.target, NO_HELPER);
  }
  return mountSource(world, machine, request);
}

export const mountAttempt = (request: MountRequest): Attempt => ({
  kind: 'mount',
  target: request.source,
  repeat: (copy) => copy.transact((world, machine) => mountTree(world, machine, request)) === undefined,
});

/** Formats a mount failure as `mount` prints it. Newer versions add a hint to check dmesg. */
export function formatMountFailure(machine: Machine, { message, status }: MountFailure): string {
  // Messages from helpers such as mount.nfs already have their own prefix.
  if (message.startsWith('mount.')) return `${message}\n`;
  const isKernels = status === 32 && profileOf(machine).utilLinux.mountMentionsDmesg;
  return `mount: ${message}\n${isKernels ? '       dmesg(1) may have more information after failed mount system call.\n' : ''}`;
}

function mountMemory(
  world: World,
  machine: Machine,
  { source, target, options }: MountRequest,
  type: string,
): undefined {
  const id = world.sequence++;
  const volume = `${type}:${id}`;
  machine.volumes ??= {};
  setEntry(machine.volumes, volume, { id, type, root: emptyDirectory(0o1777, world.epoch + world.now) });
  attach(
    world,
    machine,
    { source, target, type, options: shownOptions(machine, options, tmpfsOptions(options)) },
    { volume, path: '/' },
  );
}

function mountSource(world: World, machine: Machine, request: MountRequest): MountOutcome {
  const { source, target, type } = request;
  const device = findDevice(machine, source);
  if (!device) traceRefused('device.missing', machine.name, source);
  if (isTag(source) && !device) return { message: `${target}: can't find ${source}.`, status: 1 };
  if (type !== null && type !== 'auto' && !filesystemDriver(type)) {
    traceRefused('filesystem.driver', machine.name, type);
    return refusal(target, `unknown filesystem type '${type}'`);
  }
  if (device) return mountDevice(world, machine, device, request);
  const node = peekInode(machine, source);
  if (!node) return refusal(target, `special device ${source} does not exist`);
  if (node.kind !== 'file') return refusal(target, `${source} is not a block device`);
  const loop = attachLoop(world, machine, realPath(machine, source), { forMount: true });
  const outcome = mountDevice(world, machine, loop, request);
  releaseLoop(world, machine, loop.name);
  return outcome;
}

/** Whether the file system type that a mount request names rules out the type that was found. */
function isWrongType(type: string | null, found: string | undefined): boolean {
  return type !== null && type !== 'auto' && type !== found && !(type === 'ext4' && found?.startsWith('ext'));
}

/** Identifies the file system on a device, and checks that it has the requested type and fits on the device. */
function readSuperblock(
  place: Place,
  { target, type }: MountRequest,
): { found: string; filesystem: ContentOf<'filesystem'>; driver: FilesystemDriver } | MountFailure | 'blocked' {
  const { world, machine, device } = place;
  const failed = (code: FileErrorCode) => refusal(target, reasonOf(code, devicePath(device)));
  const unreadable = ioFailure(place, 'read');
  if (unreadable) {
    traceRefused('device.io', machine.name, devicePath(device));
    return unreadable === 'blocked' ? unreadable : failed(unreadable);
  }
  tracePassed('device', machine.name);

  const found = readSignature(place)?.type;
  if (isWrongType(type, found)) {
    if (type === 'xfs') kernelLog(world, machine.name, `XFS (${device.name}): Invalid superblock magic number`, 4);
    if (type === 'ext4') kernelLog(world, machine.name, `EXT4-fs (${device.name}): VFS: Can't find ext4 filesystem`, 3);
  }
  if (found === undefined || isWrongType(type, found)) {
    traceRefused(found ? 'filesystem.type' : 'filesystem.none', machine.name, devicePath(device), found);
    return failed('EINVAL');
  }
  const filesystem = readContent(place, 'filesystem');
  const driver = filesystemDriver(found);
  if (!filesystem || !driver) {
    if (filesystem) traceRefused('filesystem.driver', machine.name, found);
    else traceRefused('filesystem.other', machine.name, devicePath(device), found);
    return refusal(target, `unknown filesystem type '${found}'`);
  }
  if (filesystem.size > device.size) {
    traceRefused('filesystem.oversized', machine.name, devicePath(device));
    kernelLog(world, machine.name, 'attempt to access beyond end of device');
    kernelLog(
      world,
      machine.name,
      `${device.name}: rw=4096, want=${filesystem.size / 512}, limit=${device.size / 512}`,
    );
    return failed(found === 'xfs' ? 'EIO' : 'EINVAL');
  }
  tracePassed('filesystem', machine.name);
  return { found, filesystem, driver };
}

function mountDevice(world: World, machine: Machine, device: BlockDevice, request: MountRequest): MountOutcome {
  const { target, type, options } = request;
  const source = devicePath(device);
  if ((type ?? 'auto') === 'auto' && mirrorMarkOf({ world, machine, device })) {
    traceRefused('filesystem.other', machine.name, source, 'drbd');
    return refusal(target, "unknown filesystem type 'drbd'");
  }
  const present = mountsOf(machine, device);
  const clash = present.find((mount) => mount.target === target || isWrongType(type, mount.type));
  if (clash && isWrongType(type, clash.type)) kernelLog(world, machine.name, `${source}: Can't open blockdev`, 3);
  if (clash) return refusal(target, `${source} already mounted on ${clash.target}`);
  const system = systemMounts(machine).find((each) => each.device.name === device.name);
  const shows = system ? { volume: null, path: system.target } : { volume: device.name, path: '/' };
  const site = { world, machine, device: device.name };
  const [first] = present;
  if (first) {
    attach(
      world,
      machine,
      { ...first, target, options: shownOptions(machine, options, driverOptions(first.options.split(','))) },
      shows,
    );
    return updateJournalWriters(site);
  }
  // A file system that was unmounted lazily can be mounted again.
  delete entryOf(machine.devices, device.name)?.detached;
  if (!system && isBusy(machine, { ...device, detached: undefined })) {
    traceRefused('device.busy', machine.name, source);
    return refusal(target, `${source} already mounted or mount point busy`);
  }

  const failed = (code: FileErrorCode) => refusal(target, reasonOf(code, source));
  const place = { world, machine, device };
  const superblock = readSuperblock(place, request);
  if (superblock === 'blocked' || 'message' in superblock) return superblock;
  const { found, filesystem, driver } = superblock;
  const unwritable = system || isReadOnly(options) ? undefined : writeContent(place, filesystem);
  if (unwritable && unwritable !== 'EROFS') {
    traceRefused('device.io', machine.name, source);
    return unwritable === 'blocked' ? unwritable : failed(unwritable);
  }
  const mounted = driver.mount(site, filesystem, driverOptions(options));
  if (typeof mounted === 'string') return mounted === 'blocked' ? mounted : failed(mounted);

  if (!system) {
    const { signature, generation, space, tree } = filesystem;
    machine.volumes ??= {};
    setEntry(machine.volumes, device.name, {
      id: world.sequence++,
      type: found,
      ...copyOfTree(tree),
      disk: {
        uuid: signature.uuid,
        generation,
        space: { ...space },
        ...(driver.hasInodeTable && { mountedAt: generation }),
      },
      ...(options.includes('sync') && { synchronous: true }),
      ...(mounted.coherent && { coherent: true }),
      ...(mounted.coherent && options.includes('localflocks') && { localLocks: true }),
    });
  }
  const shown = shownOptions(machine, unwritable || mounted.readOnly ? [...options, 'ro'] : options, mounted.options);
  attach(world, machine, { source, target, type: found, options: shown }, shows);
  return updateJournalWriters(site);
}

function reasonOf(code: FileErrorCode, source: string): string {
  if (code === 'EINVAL')
    return `wrong fs type, bad option, bad superblock on ${source}, missing codepage or helper program, or other error`;
  return code === 'EIO' ? `can't read superblock on ${source}` : `mount(2) system call failed: ${errorText[code]}`;
}

/**
 * Records on disk whether this mount has the journal open for writing. Writers that no longer exist are removed, which
 * stands for replaying their journal.
 */
function updateJournalWriters({ world, machine, device }: Site): undefined {
  const volume = entryOf(machine.volumes, device);
  const place = placeOf(world, machine, device);
  const found = volume?.disk && readContent(place, 'filesystem');
  if (!found || volume.failure || found.signature.uuid !== volume.disk?.uuid) return;
  const writes = isWritable(machine, device);
  if (writes === found.writers.includes(volume.id)) return;
  const alive = Object.values(world.machines).flatMap(({ volumes = {} }) => Object.values(volumes).map(({ id }) => id));
  const others = found.writers.filter((id) => id !== volume.id && alive.includes(id));
  const { contention, ...uncontended } = found;
  const isSoleWriter = writes && others.length === 0 && !hasClashed(found, volume.id);
  writeContent(place, { ...(isSoleWriter ? uncontended : found), writers: writes ? [...others, volume.id] : others });
}

function bind(world: World, machine: Machine, { source, target, options }: MountRequest): MountOutcome {
  const at = walk(machine, normalizePath(source), { look: true });
  if (typeof at === 'string' || !at.inode) return refusal(target, `special device ${source} does not exist`);
  if (at.inode.kind !== 'directory') return refusal(target, reasonOf('ENOTDIR', source));
  const { graft } = at.on;
  const path = graft ? normalizePath(`${graft.path}/${at.path.slice(graft.target.length)}`) : at.path;
  const below = mountOf(mountTable(machine), at.path) ?? { source: 'none', type: 'none', options: 'rw' };
  const flags = isReadOnly(options) ? below.options.replace(/^rw\b/, 'ro') : below.options;
  return attach(world, machine, { ...below, target, options: flags }, { volume: graft?.volume ?? null, path });
}

function remount(world: World, machine: Machine, { target, options }: MountRequest): MountOutcome {
  const table = mountTable(machine);
  const at = table.findLastIndex((mount) => mount.target === target);
  const before = table[at];
  if (!before) return refusal(target, 'mount point not mounted or bad option');
  const graft = graftAt(machine, target);
  const site = { world, machine, device: graft?.volume ?? '' };
  const volume = entryOf(machine.volumes, site.device);
  const words = [...before.options.split(','), ...options];
  // A remount cannot change the SELinux context.
  if (world.enforcesLabels && contextOption(words) !== contextOption(before.options.split(',')))
    return refusal(target, 'mount point not mounted or bad option');
  // The root file system always has files open for writing.
  if (isReadOnly(words) && (target === '/' || isWrittenIn(machine, target)))
    return refusal(target, 'mount point is busy');
  if (writeBack(site) === 'blocked') return 'blocked';
  if (!isReadOnly(words) && (volume?.failure || entryOf(machine.devices, site.device)?.readOnly))
    return refusal(target, `cannot remount ${before.source} read-write, is write-protected`);
  const own = before.type === 'tmpfs' ? tmpfsOptions(words) : driverOptions(before.options.split(','));
  setMountTable(
    machine,
    table.with(at, { ...before, options: shownOptions(machine, words, own) }),
    world.epoch + world.now,
  );
  if (!isReadOnly(words)) delete graft?.readOnly;
  else if (graft) graft.readOnly = true;
  else machine.mounts = [{ target, volume: null, path: target, readOnly: true }, ...(machine.mounts ?? [])];
  if (volume && options.includes('sync')) volume.synchronous = true;
  if (options.includes('async')) delete volume?.synchronous;
  return updateJournalWriters(site);
}

/** Adds a mount to the mount table and makes the mount point show a directory of a volume. */
export function attach(world: World, machine: Machine, entry: Mount, shows: Pick<Graft, 'volume' | 'path'>): undefined {
  const { target, options } = entry;
  setMountTable(machine, [...mountTable(machine), entry], world.epoch + world.now);
  const readOnly = isReadOnly(options.split(','));
  const type = typeInContext(contextOption(options.split(',')) ?? '');
  const volume = entryOf(machine.volumes, shows.volume ?? '');
  if (type && volume) volume.context = type;
  // A system file system remounted at its usual path is already part of the machine's own tree.
  if (
    shows.volume === null &&
    shows.path === target &&
    !readOnly &&
    systemMounts(machine).some((own) => own.target === target)
  )
    return;
  machine.mounts ??= [];
  machine.mounts.push({ target, ...shows, ...(readOnly && { readOnly }) });
}

function refusal(target: string, reason: string): MountFailure {
  return { message: `${target}: ${reason}.`, status: 32 };
}

/**
 * Unmounts a file system. Returns `busy` if it is in use or the system needs it, and `blocked` if its disk is
 * unresponsive and the caller must retry.
 */
export function unmountTree(
  world: World,
  machine: Machine,
  target: string,
  options: { lazy?: boolean } = {},
): 'unmounted' | 'busy' | 'not-mounted' | 'blocked' {
  observerOf(world)?.(`unmount ${target}`);
  const table = mountTable(machine);
  const at = table.findLastIndex((mount) => mount.target === target);
  if (at < 0) return 'not-mounted';
  const graft = graftAt(machine, target);
  const above = table.slice(graft ? at : 0).filter((mount) => mount.target !== target && isUnder(mount.target, target));
  if (!graft) {
    // A file system mounted at boot counts as busy unless it is empty.
    const directory = peekInode(machine, target);
    if (above.length > 0 || directory?.kind !== 'directory' || Object.keys(directory.entries).length > 0) return 'busy';
  }
  const site = { world, machine, device: graft?.volume ?? '' };
  const volume = entryOf(machine.volumes, site.device);
  const isLast = machine.mounts?.filter((each) => each.volume === site.device).length === 1;
  const users = processesIn(machine, target);
  if (!options.lazy) {
    if (above.length > 0 || users.length > 0 || kernelHolders(world, machine, target).length > 0) return 'busy';
    const isWaiting = volume?.waiting || ioFailure(placeOf(world, machine, site.device), 'write') === 'blocked';
    if (isLast && isWaiting && !volume?.failure) return 'blocked';
  }
  for (const mount of above.reverse()) unmountTree(world, machine, mount.target, options);
  if (isLast) writeBackAtUnmount(site);
  else writeBack(site);
  if (graft)
    machine.mounts?.splice(
      machine.mounts.findLastIndex((each) => each.target === target),
      1,
    );
  setMountTable(machine, mountTable(machine).toSpliced(at, 1), world.epoch + world.now);
  updateJournalWriters(site);
  if (volume && isLast) {
    (mounters.get(volume.type) ?? filesystemDriver(volume.type))?.unmount?.(site);
    delete machine.volumes?.[site.device];
    const device = entryOf(machine.devices, site.device);
    if (device && users.length > 0) device.detached = { target, pids: users };
    releaseLoop(world, machine, site.device);
  }
  return 'unmounted';
}
