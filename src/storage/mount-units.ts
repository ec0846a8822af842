import { type EventHandlers, schedule } from '../kernel/events';
import { suppress } from '../kernel/expected-errors';
import { entryOf } from '../kernel/records';
import { systemdSpan } from '../machine/duration';
import {
  FileError,
  makeDirectory,
  makeSymlink,
  parentPath,
  peekInode,
  removeDirectory,
  writeFile,
} from '../machine/files';
import { systemMounts } from '../machine/image/system-disk';
import { logTo } from '../machine/log';
import { readQuantity } from '../machine/quantity';
import type { Subsystem } from '../machine/subsystem';
import { noticeNotSimulated } from '../machine/support-notice';
import { graphOf } from '../machine/systemd/dependencies';
import { enqueue, finishUnitJob } from '../machine/systemd/jobs';
import { ensureState, isUp, setActive, statusName, unitDefinition, unitLog } from '../machine/systemd/state';
import { devicePathOf, escapePath, mangleUnitName, unitType } from '../machine/unitfile';
import { GENERATOR_PATH } from '../machine/unitload';
import { settle } from '../machine/units';
import type { Machine } from '../world/machine';
import type { JobResult } from '../world/unit';
import type { World } from '../world/world';
import { awaitDevice, followDevices, startDevice, stopAwaiting } from './device-units';
import { findDevice } from './devices';
import { readFstab } from './fstab';
import type { Place } from './io';
import { fileDevice } from './loop';
import { formatMountFailure, mountTree, unmountTree } from './mount';
import { isUnder, type Mount, mountTable } from './mounts';
import { isSwapping, swapOff, swapOn } from './swap';

declare module '../kernel/events' {
  interface EventMap {
    /** A mount, swap or device unit has timed out waiting for its device. */
    'mount.timeout': { machine: string; unit: string };
    /** A file system that the boot needs has failed. */
    'mount.emergency': { machine: string };
  }
}

const LOCAL = 'local-fs.target';

const whatOf = (source: string) =>
  source.replace(
    /^((?:PART)?(?:UUID|LABEL))="?([^"]*)"?$/,
    (_, tag, value) => `/dev/disk/by-${tag.toLowerCase()}/${value}`,
  );
const unitOf = ({ source, target, type }: Mount) =>
  type === 'swap' ? `${escapePath(whatOf(source))}.swap` : `${escapePath(target)}.mount`;

/**
 * Implements systemd-fstab-generator: creates a unit for each fstab entry, except for the file systems on the system
 * disk.
 */
export function generateUnits(world: World, machine: Machine): void {
  const time = world.epoch + world.now;
  if (peekInode(machine, GENERATOR_PATH)?.kind === 'directory')
    removeDirectory(machine, GENERATOR_PATH, { time, recursive: true });
  const isSystems = ({ source, target }: Mount) =>
    target === '/' ||
    systemMounts(machine).some((own) => own.target === target && own.device.name === findDevice(machine, source)?.name);
  const entries = readFstab(machine).entries.filter(
    (entry) => entry.type === 'swap' || (entry.target.startsWith('/') && !isSystems(entry)),
  );
  for (const entry of entries) {
    try {
      generateUnit(machine, entry, entries, time);
      if (entry.options.includes('automount'))
        noticeNotSimulated(world, machine.name, 'x-systemd.automount in /etc/fstab');
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const why =
        error.code === 'EEXIST' ? ', as it already exists. Duplicate entry in /etc/fstab?' : `: ${error.text}`;
      logTo(world, machine, {
        identifier: 'systemd-fstab-generator',
        priority: 3,
        message: `Failed to create unit file ${error.path}${why}`,
      });
    }
  }
}

function generateUnit(machine: Machine, entry: Mount, all: readonly Mount[], time: number): void {
  const { source, target, type, options } = entry;
  const has = (word: string) => options.split(',').includes(word);
  const isRemote = has('_netdev') || /^(nfs4?|cifs|gfs2)$/.test(type);
  const goal = type === 'swap' ? 'swap.target' : isRemote ? 'remote-fs.target' : LOCAL;
  const below = all.filter(
    (other) =>
      other.type !== 'swap' && other.target !== target && [target, source].some((path) => isUnder(path, other.target)),
  );
  const after = [
    ...(isRemote ? ['remote-fs-pre.target', 'network-online.target', 'iscsi.service'] : []),
    ...below.map(unitOf),
  ];
  const lines = [
    '[Unit]',
    `Description=${(type === 'swap' ? whatOf(source) : target).replaceAll('%', '%%')}`,
    'SourcePath=/etc/fstab',
    ...(has('nofail') ? [] : [`Before=${goal}`]),
    ...(isRemote ? ['Wants=network-online.target'] : []),
    ...after.map((other) => `After=${other}`),
    ...[...options.matchAll(/x-systemd\.(requires|after|before)=([^,]+)/g)].flatMap(([, kind, named = '']) => {
      const other = named.startsWith('/') ? mangleUnitName(named) : named;
      return [
        ...(kind === 'requires' ? [`Requires=${other}`] : []),
        `${kind === 'before' ? 'Before' : 'After'}=${other}`,
      ];
    }),
    ...(type === 'swap' ? ['\n[Swap]'] : ['\n[Mount]', `Where=${target}`, `Type=${type}`]),
    `What=${whatOf(source)}`,
    `Options=${options}\n`,
  ];
  const unit = unitOf(entry);
  writeFile(machine, `${GENERATOR_PATH}/${unit}`, lines.join('\n'), { time, makeParents: true, exclusive: true });
  if (has('noauto')) return;
  const link = `${GENERATOR_PATH}/${goal}.${has('nofail') ? 'wants' : 'requires'}/${unit}`;
  makeDirectory(machine, parentPath(link), { time, parents: true });
  makeSymlink(machine, `../${unit}`, link, { time });
}

function requestOf(machine: Machine, unit: string) {
  const read = (key: string) =>
    unitDefinition(machine, unit).last(unitType(unit) === 'swap' ? 'Swap' : 'Mount', key) ?? '';
  return {
    source: whatOf(read('What')),
    target: read('Where'),
    type: read('Type') || null,
    options: read('Options').split(','),
  };
}

const isMountPoint = (machine: Machine, path: string) => mountTable(machine).some(({ target }) => target === path);

function swapPlace(world: World, machine: Machine, source: string): Place | undefined {
  const device =
    peekInode(machine, source)?.kind === 'file' ? fileDevice(machine, source, source) : findDevice(machine, source);
  return device && { world, machine, device };
}

/** Runs mount or swapon for a unit. Returns the error message, or undefined on success. */
function runMountCommand(world: World, machine: Machine, unit: string): string | undefined {
  const request = requestOf(machine, unit);
  const { source, target } = request;
  if (unitType(unit) === 'swap') {
    const place = swapPlace(world, machine, source);
    if (!place) return `swapon: cannot open ${source}: No such file or directory`;
    const problem = isSwapping(machine, place.device) ? undefined : swapOn(place);
    return problem && `swapon: ${source}: ${problem}`;
  }
  if (unit !== `${escapePath(target)}.mount`) return `${unit}: Where= setting doesn't match unit name. Refusing.`;
  if (isMountPoint(machine, target)) return undefined;
  unitLog(world, machine, unit, `Mounting ${statusName(machine, unit)}...`);
  // Ignore the error here, because mount reports a bad mount point itself.
  suppress(FileError, () => makeDirectory(machine, target, { time: world.epoch + world.now, parents: true }));
  const outcome = mountTree(world, machine, request);
  return outcome === 'blocked'
    ? 'Mounting timed out. Terminating.'
    : outcome && formatMountFailure(machine, outcome).trimEnd();
}

function start(world: World, machine: Machine, unit: string): JobResult | 'running' | undefined {
  const { source, options } = requestOf(machine, unit);
  if (source === '') return undefined;
  if (source.startsWith('/dev/') && !peekInode(machine, source)) {
    const asked = options.find((word) => word.startsWith('x-systemd.device-timeout='))?.split('=')[1];
    return awaitDevice(world, machine, unit, Math.round(readQuantity(asked ?? '', systemdSpan) ?? 0) || undefined);
  }
  stopAwaiting(world, machine, unit);
  const isSwap = unitType(unit) === 'swap';
  const name = statusName(machine, unit);
  const complaint = runMountCommand(world, machine, unit);
  ensureState(world, machine, unit).result = complaint === undefined ? 'success' : 'exit-code';
  if (complaint === undefined) {
    setActive(world, machine, unit, 'active', isSwap ? 'active' : 'mounted');
    unitLog(world, machine, unit, `${isSwap ? 'Activated swap' : 'Mounted'} ${name}.`);
    return 'done';
  }
  logTo(world, machine, { identifier: isSwap ? 'swapon' : 'mount', pid: machine.nextPid++, unit, message: complaint });
  unitLog(world, machine, unit, `${unit}: Failed with result 'exit-code'.`, 4);
  unitLog(world, machine, unit, `Failed to ${isSwap ? 'activate swap' : 'mount'} ${name}.`, 3);
  setActive(world, machine, unit, 'failed', 'failed');
  return handleMountFailure(world, machine, unit, 'failed');
}

/** The mount points in /etc/fstab that the boot needs and that are not mounted. */
export function missingBootMounts(machine: Machine): string[] {
  const required = graphOf(machine).dependencies(machine, LOCAL, 'Requires');
  return readFstab(machine)
    .entries.filter((entry) => required.includes(unitOf(entry)) && !isMountPoint(machine, entry.target))
    .map(({ target }) => target);
}

function handleMountFailure(world: World, machine: Machine, unit: string, result: JobResult): JobResult {
  const isBooting = machine.jobs.some((job) => job.unit === LOCAL && job.type === 'start');
  if (!isBooting || !graphOf(machine).dependencies(machine, LOCAL, 'Requires').includes(unit)) return result;
  // Cancel the remaining boot jobs, since the machine enters emergency mode instead.
  machine.jobs = machine.jobs.filter((job) => job.state === 'running' || job.unit === LOCAL);
  schedule(world, 0, 'mount.emergency', { machine: machine.name }, { machine: machine.name });
  return result;
}

function stop(world: World, machine: Machine, unit: string): JobResult | undefined {
  const { source, target } = requestOf(machine, unit);
  const place = unitType(unit) === 'swap' && swapPlace(world, machine, source);
  if (place) swapOff(place);
  const outcome = unmountTree(world, machine, target);
  if (outcome === 'unmounted' || outcome === 'not-mounted') return undefined;
  logTo(world, machine, {
    identifier: 'umount',
    pid: machine.nextPid++,
    unit,
    message: `umount: ${target}: target is busy.`,
  });
  unitLog(world, machine, unit, `Failed unmounting ${statusName(machine, unit)}.`, 3);
  return 'failed';
}

/** Updates a mount unit's state after a manual mount or unmount, as systemd does by watching the mount table. */
export function followMount(world: World, machine: Machine, target: string): void {
  const unit = `${escapePath(target)}.mount`;
  const isMounted = isMountPoint(machine, target);
  if (requestOf(machine, unit).source === '' || isMounted === isUp(entryOf(machine.units, unit))) return;
  ensureState(world, machine, unit).result = 'success';
  setActive(world, machine, unit, isMounted ? 'active' : 'inactive', isMounted ? 'mounted' : 'dead');
}

export const unitTypes: NonNullable<Subsystem['unitTypes']> = {
  mount: { start, stop },
  swap: { start, stop },
  // No job can take a device away.
  device: { start: startDevice, stop: () => 'done' },
};

const waitingUnits = ({ jobs }: Machine) =>
  jobs
    .filter(
      ({ unit, state, type }) => state === 'running' && type === 'start' && Object.hasOwn(unitTypes, unitType(unit)),
    )
    .map(({ unit }) => unit);

export const handlers: EventHandlers = {
  'udev.added'(world, { machine: name }) {
    const machine = entryOf(world.machines, name) as Machine;
    for (const unit of waitingUnits(machine)) {
      const result = entryOf(unitTypes, unitType(unit))?.start(world, machine, unit);
      if (result !== 'running') finishUnitJob(world, machine, unit, result ?? 'done');
    }
    followDevices(world, machine);
  },
  'mount.timeout'(world, { machine: name, unit }) {
    const machine = entryOf(world.machines, name) as Machine;
    if (!waitingUnits(machine).includes(unit)) return;
    const isDevice = unitType(unit) === 'device';
    const source = isDevice ? devicePathOf(unit) : requestOf(machine, unit).source;
    const device = `${escapePath(source)}.device`;
    unitLog(world, machine, device, `${device}: Job ${device}/start timed out.`, 4);
    unitLog(world, machine, device, `Timed out waiting for device ${source}.`, 3);
    if (isDevice) return finishUnitJob(world, machine, unit, 'timeout');
    unitLog(world, machine, unit, `Dependency failed for ${statusName(machine, unit)}.`, 4);
    finishUnitJob(world, machine, unit, handleMountFailure(world, machine, unit, 'dependency'));
  },
  'mount.emergency'(world, { machine: name }) {
    const machine = entryOf(world.machines, name) as Machine;
    unitLog(world, machine, LOCAL, `${LOCAL}: Triggering OnFailure= dependencies.`);
    enqueue(world, machine, 'emergency.target', 'start');
    settle(world, machine);
  },
};
