import { entryOf } from '../../../kernel/records';
import { FileError, readFileIfThere, writeFile } from '../../../machine/files';
import { kernelLog, logTo } from '../../../machine/log';
import { noticeSettings } from '../../../machine/support-notice';
import { withSession } from '../../../servers/iscsid/state';
import { showSession } from '../../../servers/iscsid/sysfs';
import { blockDevices, devicesOn, freeMapperDevice, isBusy, isInUse, letters } from '../../../storage/devices';
import type { Place } from '../../../storage/io';
import { addDevices, changeDevice, partitionName, removeDevices, rereadPartitions } from '../../../storage/udev';
import type { Machine } from '../../../world/machine';
import type { MultipathMap } from '../../../world/multipath';
import type { BlockDevice } from '../../../world/storage';
import type { World } from '../../../world/world';
import { Config, DEFAULTS, wwidOf } from './config';
import { MULTIPATH_SETTINGS } from './setting-support';

export type MapDevice = Place<'multipath'>['device'];
type PathDevice = Place<'iscsi'>['device'];

export const UNIT = 'multipathd.service';
/** The disks that have had a map: they get one again with their first path. */
export const WWIDS = '/etc/multipath/wwids';
const SELECTORS = /^(round-robin|queue-length|service-time|historical-service-time|io-affinity) \d/;
const BINDINGS = '/etc/multipath/bindings';

export const mapsOf = (machine: Machine): MapDevice[] =>
  blockDevices(machine).filter((device): device is MapDevice => device.backing.driver === 'multipath');
export const pathsOf = (machine: Machine): PathDevice[] =>
  blockDevices(machine).filter((device): device is PathDevice => device.backing.driver === 'iscsi');
export const isKnown = (machine: Machine, wwid: string): boolean =>
  !!readFileIfThere(machine, WWIDS)?.includes(`/${wwid}/`);

/** A map's state, to change it. */
export function draftOf(machine: Machine, { name }: MapDevice): MultipathMap {
  const map = entryOf(machine.devices, name) as MapDevice;
  return map.backing;
}

export function say(world: World, machine: Machine, message: string): void {
  logTo(world, machine, { identifier: 'multipathd', unit: UNIT, pid: machine.units[UNIT]?.mainPid ?? null, message });
}

/** Adds a line to one of the files in which names and disks are remembered. */
export function remember(world: World, machine: Machine, path: string, line: string): void {
  try {
    writeFile(machine, path, `${line}\n`, {
      time: world.epoch + world.now,
      mode: 0o600,
      append: true,
      makeParents: true,
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    say(world, machine, `Cannot open file [${path}] : ${error.text}`);
  }
}

/** Friendly names are given in the order in which disks come: two machines may well call one disk differently. */
function wantedName(world: World, machine: Machine, config: Config, disk: BlockDevice): string {
  const wwid = wwidOf(disk);
  const alias = config.value(disk, 'alias');
  if (alias || !/^(yes|1)$/.test(config.value(disk, 'user_friendly_names') ?? '')) return alias ?? wwid;
  const bindings = [...(readFileIfThere(machine, BINDINGS) ?? '').matchAll(/^(\w+) (\w+)/gm)];
  const bound = bindings.find((binding) => binding[2] === wwid)?.[1];
  if (bound) return bound;
  for (let index = 0; ; index++) {
    const name = (config.value(disk, 'alias_prefix') ?? DEFAULTS.alias_prefix) + letters(index);
    if (bindings.some((binding) => binding[1] === name)) continue;
    remember(world, machine, BINDINGS, `${name} ${wwid}`);
    return name;
  }
}

function policyOf(config: Config, disk: BlockDevice): Pick<MultipathMap, 'grouped' | 'patience' | 'selector'> {
  const retries =
    config.value(disk, 'no_path_retry') ??
    (config.value(disk, 'features')?.includes('queue_if_no_path') ? 'queue' : 'fail');
  const interval = Number(config.value(disk, 'polling_interval')) || Number(DEFAULTS.polling_interval);
  return {
    selector: config.value(disk, 'path_selector') ?? DEFAULTS.path_selector,
    grouped: (config.value(disk, 'path_grouping_policy') ?? DEFAULTS.path_grouping_policy) !== 'failover',
    patience: retries === 'queue' ? null : 1000 * interval * (Number.parseInt(retries, 10) || 0),
  };
}

/** A path shows neither partitions nor what lies on it any more, and its session gives up soon, so that another one can take over. */
function claim(world: World, machine: Machine, config: Config, path: PathDevice): void {
  removeDevices(
    world,
    machine,
    devicesOn(machine, path.name).flatMap(({ type, name }) => (type === 'part' ? name : [])),
  );
  delete entryOf(machine.devices, path.name)?.signature;
  const seconds = config.value(path, 'fast_io_fail_tmo') ?? DEFAULTS.fast_io_fail_tmo;
  if (!/^\d{1,9}$/.test(seconds)) return;
  withSession(world, machine.name, path.backing.sid, (held) => {
    if (held.session.settings['node.session.timeo.replacement_timeout'] === seconds) return;
    held.session.settings['node.session.timeo.replacement_timeout'] = seconds;
    showSession(held);
  });
}

/** The device mapper shares a disk among its own tables, so a logical volume on the whole disk doesn't keep a map away. */
function isClaimed(machine: Machine, path: PathDevice): boolean {
  const above = devicesOn(machine, path.name);
  const hasOnlyVolumes = above.length > 0 && above.every(({ type }) => type === 'lvm');
  return !hasOnlyVolumes && isBusy(machine, path);
}

/** A map takes its smallest path's size when it is resized or made anew from the configuration, but not when it is only reloaded. */
type Sizing = 'kept' | 'of-paths';

/** Makes the map of one disk, or brings it up to date. Gives the name of a new one. */
function load(
  world: World,
  machine: Machine,
  config: Config,
  paths: readonly [PathDevice, ...PathDevice[]],
  old: MapDevice | undefined,
  sizing: Sizing,
): string | undefined {
  const [disk] = paths;
  const wwid = wwidOf(disk);
  if (paths.some((path) => !old?.below.includes(path.name) && isClaimed(machine, path))) {
    kernelLog(world, machine.name, 'device-mapper: table: multipath: error getting device (-EBUSY)', 3);
    say(world, machine, `${wwid}: ignoring map`);
    return undefined;
  }
  if (!SELECTORS.test(config.value(disk, 'path_selector') ?? DEFAULTS.path_selector)) {
    kernelLog(world, machine.name, 'device-mapper: table: multipath: unknown path selector type (-EINVAL)', 3);
    say(world, machine, `${wwid}: ignoring map`);
    return undefined;
  }
  const wanted = wantedName(world, machine, config, disk);
  const isFree =
    /^\w[^\s/]{0,126}$/.test(wanted) &&
    !blockDevices(machine).some(({ mapping, name }) => mapping === wanted && name !== old?.name);
  const mapping = isFree ? wanted : wwid;
  for (const path of paths) claim(world, machine, config, path);
  if (!isKnown(machine, wwid)) remember(world, machine, WWIDS, `/${wwid}/`);
  const backing = { driver: 'multipath' as const, wwid, failed: [], ...old?.backing, ...policyOf(config, disk) };
  delete backing.preferred;
  const table = {
    mapping,
    backing,
    size: (sizing === 'kept' && old?.size) || Math.min(...paths.map(({ size }) => size)),
    below: paths.map(({ name }) => name),
  };
  if (old) {
    changeDevice(world, machine, old.name, table);
    for (const { name, partition } of devicesOn(machine, old.name))
      if (partition) changeDevice(world, machine, name, { mapping: partitionName(mapping, partition.number) });
    return undefined;
  }
  const links = [...disk.links.filter((link) => link.startsWith('disk/by-id/')), `disk/by-id/dm-uuid-mpath-${wwid}`];
  const { optimalIo, readOnly } = disk;
  addDevices(world, machine, [
    {
      ...freeMapperDevice(machine),
      type: 'mpath',
      ...table,
      links,
      ...(optimalIo && { optimalIo }),
      ...(readOnly && { readOnly }),
    },
  ]);
  say(world, machine, `${mapping}: addmap [0 ${table.size / 512} multipath]`);
  return mapping;
}

/** Gives the disks of these paths the maps that multipath.conf wants, and names the new ones. `forced`: one path is enough. */
export function assemble(
  world: World,
  machine: Machine,
  among: readonly BlockDevice[] = pathsOf(machine),
  forced = false,
  sizing: Sizing = 'of-paths',
): string[] {
  const config = new Config(machine);
  if (config.hasFailed) return [];

  const usable = pathsOf(machine).filter((path) => !config.isBlacklisted(path));
  return [...new Set(among.map(wwidOf))].flatMap((wwid) => {
    const old = mapsOf(machine).find(({ backing }) => backing.wwid === wwid);
    const [first, ...others] = usable.filter(
      (path) => wwidOf(path) === wwid && !old?.backing.removed?.includes(path.name),
    );
    if (!first && old) flush(world, machine, old);
    if (!first) return [];
    const find = config.value(first, 'find_multipaths') ?? config.defaults.find_multipaths;
    const isWanted =
      old ||
      forced ||
      isKnown(machine, wwid) ||
      /^(no|off|0|greedy)$/.test(find) ||
      (find !== 'strict' && others.length > 0);
    return (isWanted && load(world, machine, config, [first, ...others], old, sizing)) || [];
  });
}

/** Removes a map. False: it is in use. */
export function flush(world: World, machine: Machine, map: MapDevice): boolean {
  if (isInUse(machine, map)) return false;
  removeDevices(world, machine, [map.name]);
  for (const name of map.below) rereadPartitions(world, machine, name);
  return true;
}

/** What multipathd does when it starts, and when it is told to read its configuration again. */
export function reconfigure(world: World, machine: Machine): void {
  const { problems, settings } = new Config(machine);
  for (const problem of problems) say(world, machine, problem);
  noticeSettings(world, machine.name, MULTIPATH_SETTINGS, settings, 'multipath.conf');
  for (const map of mapsOf(machine)) {
    const backing = draftOf(machine, map);
    delete backing.removed;
    delete backing.queueingDisabled;
  }
  assemble(world, machine);
}
