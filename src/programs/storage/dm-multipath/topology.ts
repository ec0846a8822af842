import { readFileIfThere } from '../../../machine/files';
import { ioFailure, isPathDown, type Place, placeOf } from '../../../storage/io';
import { activePath, isQueueing } from '../../../storage/multipath';
import { formatSize, gnuBinary } from '../../kit/size';
import { DEFAULTS } from './config';

/** ALUA's priority of a path that is active and optimized. */
const PRIORITY = 50;

/** A path as the device mapper and the path checker see it. */
export function pathState(path: Place): { mapper: string; checker: string; priority: number } {
  const failure = ioFailure(path, 'read');
  if (isPathDown(path)) return { mapper: 'failed', checker: 'faulty', priority: 0 };
  return { mapper: 'active', checker: failure === 'blocked' ? 'i/o pending' : 'ready', priority: PRIORITY };
}

/** The state of a path's SCSI device. multipath has only two words for it. */
export function deviceState({ machine, device }: Place): string {
  return readFileIfThere(machine, `/sys/block/${device.name}/device/state`) === 'offline\n' ? 'offline' : 'running';
}

/** A map as `multipath -ll` draws it; `checks` false, as `-l` does, which asks no path. */
export function topology(place: Place<'multipath'>, checks = true): string {
  const { world, machine, device } = place;
  const { wwid, grouped, selector = DEFAULTS.path_selector, suspended } = device.backing;
  const paths = device.below.flatMap((name) => placeOf(world, machine, name) ?? []);
  const { vendor = '##', model = '##' } = paths[0]?.device.drive ?? {};
  const active = activePath(place)?.device.name;
  const groups = grouped && paths.length > 0 ? [paths] : paths.map((path) => [path]);
  const checkerWidth = Math.max(...paths.map((path) => pathState(path).checker.length));
  const lines = groups.flatMap((group) => {
    const isLast = group === groups.at(-1);
    const priority = checks ? Math.max(...group.map((path) => pathState(path).priority)) : 0;
    const status = group.some((path) => path.device.name === active) ? 'active' : 'enabled';
    const members = group.map((path) => {
      const { drive, name, major, minor } = path.device;
      const { mapper, checker } = pathState(path);
      return `${isLast ? ' ' : '|'} ${path === group.at(-1) ? '`' : '|'}- ${drive?.address} ${name} ${major}:${minor} ${suspended?.includes(name) ? 'failed' : mapper} ${checks ? checker.padEnd(checkerWidth) : 'undef'} ${deviceState(path)}`;
    });
    return [`${isLast ? '`' : '|'}-+- policy='${selector}' prio=${priority} status=${status}`, ...members];
  });
  return [
    `${device.mapping}${device.mapping === wwid ? '' : ` (${wwid})`} ${device.name} ${vendor},${model}`,
    `size=${formatSize(device.size, gnuBinary)} features='${isQueueing(place) ? '1 queue_if_no_path' : '0'}' hwhandler='1 alua' wp=${device.readOnly ? 'ro' : 'rw'}`,
    ...lines,
    '',
  ].join('\n');
}
