/** multipathd's path checker. It runs when something has changed, instead of every few seconds. */

import { cancelEvent, schedule } from '../../../kernel/events';
import { entryOf } from '../../../kernel/records';
import { kernelLog } from '../../../machine/log';
import { isUnmapped } from '../../../servers/iscsid/driver';
import { isPathDown, logReadError, type Place, placeOf } from '../../../storage/io';
import type { Machine } from '../../../world/machine';
import type { BlockDevice } from '../../../world/storage';
import type { World } from '../../../world/world';
import { Config } from './config';
import { flush, type MapDevice, mapsOf, say } from './maps';

declare module '../../../kernel/events' {
  interface EventMap {
    /** A map has had no path for all the retries of `no_path_retry`. */
    'multipath.retries-over': { machine: string; map: string };
  }
}

/** udev's probe of a device begins this many bytes before its end. */
const PROBE_BYTES = 65_536;

const keyOf = (machine: Machine, map: MapDevice) => `multipath:${machine.name}:${map.name}`;
const numberOf = ({ major, minor }: BlockDevice) => `${major}:${minor}`;

function logFailure(world: World, machine: Machine, map: MapDevice, path: BlockDevice, left: number): void {
  if (!map.backing.suspended?.includes(path.name))
    say(world, machine, `${map.mapping}: ${path.name} - tur checker reports path is down`);
  kernelLog(world, machine.name, `device-mapper: multipath: ${numberOf(map)}: Failing path ${numberOf(path)}.`, 4);
  say(world, machine, `checker failed path ${numberOf(path)} in map ${map.mapping}`);

  const { patience, queueingDisabled } = map.backing;
  if (left > 0 || !patience || queueingDisabled) return;

  const retries = new Config(machine).value(path, 'no_path_retry');
  say(world, machine, `${map.mapping}: Entering recovery mode: max_retries=${retries}`);
  const payload = { machine: machine.name, map: map.mapping ?? map.name };
  schedule(world, patience, 'multipath.retries-over', payload, { machine: machine.name, key: keyOf(machine, map) });
}

function logReturn(world: World, machine: Machine, map: MapDevice, path: BlockDevice, left: number): void {
  say(world, machine, `${map.mapping}: ${path.name} - tur checker reports path is up`);
  kernelLog(world, machine.name, `device-mapper: multipath: ${numberOf(map)}: Reinstating path ${numberOf(path)}.`, 4);
  say(world, machine, `${numberOf(path)}: reinstated`);
  if (left > 1 || !map.backing.patience) return;

  cancelEvent(world, keyOf(machine, map));
  say(world, machine, `${map.mapping}: queue_if_no_path enabled`);
  say(world, machine, `${map.mapping}: Recovered to normal mode`);
}

const lacksLun = (path: Place | undefined): boolean =>
  path?.device.backing.driver === 'iscsi' && isUnmapped(path as Place<'iscsi'>);

/** Ends the retries of the map with this name. */
export function stopQueueing(world: World, machine: Machine, name: string): void {
  say(world, machine, `${name}: Disable queueing`);

  // A removed LUN's paths fail one by one. udev probes the map after the first, and that read has been queued since.
  const map = mapsOf(machine).find(({ mapping }) => mapping === name);
  if (map && map.below.length > 1 && map.below.every((path) => lacksLun(placeOf(world, machine, path))))
    logReadError({ world, machine, device: map }, map.size - PROBE_BYTES);
}

/** Notes which paths have died or are back, and drops those that are gone. */
export function checkPaths(world: World, machine: Machine): void {
  for (const map of mapsOf(machine)) {
    const paths = map.below.flatMap((name) => placeOf(world, machine, name) ?? []);
    if (paths.length === 0 && flush(world, machine, map)) continue;

    const devices = paths.map(({ device }) => device);
    const failed = paths
      .filter((path) => isPathDown(path) || map.backing.suspended?.includes(path.device.name))
      .map(({ device }) => device.name);

    let left = devices.filter(({ name }) => !map.backing.failed.includes(name)).length;
    for (const device of devices) {
      const isDown = failed.includes(device.name);
      if (isDown === map.backing.failed.includes(device.name)) continue;

      left += isDown ? -1 : 1;
      (isDown ? logFailure : logReturn)(world, machine, map, device, left);
      say(world, machine, `${map.mapping}: remaining active paths: ${left}`);
    }

    const own = entryOf(machine.devices, map.name) as MapDevice;
    own.below = devices.map(({ name }) => name);
    own.backing.failed = failed;
    if (failed.length === paths.length) own.backing.lostAt ??= world.now;
    else delete own.backing.lostAt;
  }
}
