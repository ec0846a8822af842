/** The kernel's modules. /proc/modules is the list of those that are loaded. */

import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { profileOf } from './distribution/profile';
import {
  exists,
  makeDirectory,
  placeInode,
  readFileIfThere,
  removeDirectory,
  removeFileIfThere,
  writeFile,
} from './files';
import { systemMounts } from './image/system-disk';
import { kernelLog } from './log';
import { addSoftdog, removeSoftdog } from './softdog';

const LIST = '/proc/modules';
const MISC = '/dev/misc';
const LOAD_MESSAGES: Readonly<Record<string, string>> = {
  softdog: 'softdog: initialized. soft_noboot=0 soft_margin=60 sec soft_panic=0 (nowayout=0)',
  dlm: 'DLM installed',
  gfs2: 'gfs2: GFS2 installed',
  xfs: 'SGI XFS with ACLs, security attributes, realtime, quota, no debug enabled',
};

/**
 * The loadable kernel modules, with their sizes and dependencies. A dependency without an entry is built in or loaded
 * at boot.
 */
const LOADABLE: Readonly<Record<string, readonly [number, readonly string[]]>> = {
  softdog: [16384, ['watchdog']],
  dummy: [16384, []],
  ext4: [983040, []],
  dlm: [286720, []],
  gfs2: [716800, ['dlm']],
  iscsi_tcp: [28672, ['libiscsi_tcp', 'libiscsi', 'scsi_transport_iscsi']],
  libiscsi_tcp: [36864, ['libiscsi', 'scsi_transport_iscsi']],
  libiscsi: [81920, ['scsi_transport_iscsi']],
  scsi_transport_iscsi: [176128, []],
  target_core_mod: [479232, []],
  iscsi_target_mod: [405504, ['target_core_mod']],
  nfs: [630784, []],
  nfsd: [745472, []],
  bonding: [233472, []],
  br_netfilter: [36864, []],
  ip_vs: [208896, []],
  loop: [40960, []],
  xfs: [1945600, []],
  drbd: [602112, []],
  i6300esb: [16384, []],
};

const linesOf = (machine: Machine): string[] => readFileIfThere(machine, LIST)?.match(/.+\n/g) ?? [];
export const isLoaded = (machine: Machine, name: string) =>
  linesOf(machine).some((line) => line.startsWith(`${name} `));

const usersIn = (line: string): string[] => line.split(' ')[3]?.match(/\w+/g) ?? [];

/** Returns the loaded kernel modules that depend on the named one. */
export const moduleUsers = (machine: Machine, name: string): string[] =>
  usersIn(linesOf(machine).find((line) => line.startsWith(`${name} `)) ?? '');

/** Returns the lines of /proc/modules with `user` listed as a user of exactly the modules in `needs`. */
function withUser(machine: Machine, user: string, needs: readonly string[]): string[] {
  return linesOf(machine).map((line) => {
    const [name = '', size, , , ...rest] = line.split(' ');
    const users = [...usersIn(line).filter((other) => other !== user), ...(needs.includes(name) ? [user] : [])];
    return [name, size, users.length, users.map((each) => `${each},`).join('') || '-', ...rest].join(' ');
  });
}

export const moduleNeeds = (name: string): readonly string[] => entryOf(LOADABLE, name)?.[1] ?? [];

/** Writes /proc/drbd: the module's version, followed by the given status text. */
export function writeProcDrbd(world: World, machine: Machine, text = ''): void {
  const version = profileOf(machine).drbd.version;
  const more =
    version < '9'
      ? '(api:1/proto:86-101)\nsrcversion: F73C670A7EC572DB9CF3E5B '
      : `(api:2/proto:86-121)\nTransports (api:18): tcp (${version})`;
  writeFile(machine, '/proc/drbd', `version: ${version} ${more}\n${text}`, {
    time: world.epoch + world.now,
    mode: 0o444,
  });
}

export function hasModule(machine: Machine, name: string): boolean {
  const { kernelPackage } = profileOf(machine).drbd;
  if (name === 'drbd' && kernelPackage && !entryOf(machine.packages, kernelPackage)) return isLoaded(machine, name);
  return Object.hasOwn(LOADABLE, name) || isLoaded(machine, name);
}

export function isModuleInUse(machine: Machine, name: string): boolean {
  if (name === 'dlm' && (machine.dlm?.daemon || machine.dlm?.lockspaces.length)) return true;
  if (name === 'softdog') return !!machine.sbd?.usesSoftdog;
  if (name === 'drbd') return Object.keys(machine.drbd ?? {}).length > 0;
  if (name === 'iscsi_tcp' && machine.iscsi?.sessions.length) return true;
  if (name === 'iscsi_target_mod' && machine.lio?.targets.length) return true;
  if (Object.values(machine.volumes ?? {}).some(({ type }) => type === name)) return true;
  return (
    systemMounts(machine).some(({ device }) => device.signature?.type === name) || moduleUsers(machine, name).length > 0
  );
}

/** Loads a kernel module after its dependencies. */
export function loadModule(world: World, machine: Machine, name: string): void {
  const known = entryOf(LOADABLE, name);
  if (!known || isLoaded(machine, name)) return;
  const [size, needs] = known;
  const time = world.epoch + world.now;
  for (const other of needs.toReversed()) loadModule(world, machine, other);
  writeFile(
    machine,
    LIST,
    [`${name} ${size} 0 - Live 0x0000000000000000\n`, ...withUser(machine, name, needs)].join(''),
    { time },
  );
  const greeting = entryOf(LOAD_MESSAGES, name);
  if (greeting) kernelLog(world, machine.name, greeting);
  if (name === 'softdog') addSoftdog(machine, time);
  if (name === 'drbd') writeProcDrbd(world, machine);
  if (name !== 'dlm' || exists(machine, MISC)) return;
  makeDirectory(machine, MISC, { time });
  for (const [at, node] of ['dlm-control', 'dlm-monitor', 'dlm_plock'].entries())
    placeInode(
      machine,
      `${MISC}/${node}`,
      { kind: 'character', major: 10, minor: 124 - at, mode: 0o660, uid: 0, gid: 0, mtime: time },
      { time },
    );
}

export function unloadModule(world: World, machine: Machine, name: string): void {
  const time = world.epoch + world.now;
  writeFile(
    machine,
    LIST,
    withUser(machine, name, [])
      .filter((line) => !line.startsWith(`${name} `))
      .join(''),
    { time },
  );
  if (name === 'softdog') removeSoftdog(machine, time);
  if (name === 'drbd') removeFileIfThere(machine, '/proc/drbd', time);
  if (name === 'dlm' && exists(machine, `${MISC}/dlm-control`))
    removeDirectory(machine, MISC, { time, recursive: true });
}
