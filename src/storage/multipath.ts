import type { MultipathMap } from '../world/multipath';
import { type BlockDriver, ioFailure, isPathDown, type Place, placeOf, readRange, writeRange } from './io';

/** A map's paths in the order in which I/O tries them. */
export const byPreference = (paths: readonly string[], { preferred }: MultipathMap): readonly string[] =>
  preferred ? paths.toSorted((a, b) => Number(b === preferred) - Number(a === preferred)) : paths;

/**
 * Returns the path that a multipath device uses for I/O. An unresponsive path stays selected until its iSCSI session
 * times out.
 */
export function activePath({ world, machine, device }: Place): Place | undefined {
  const map = device.backing.driver === 'multipath' ? device.backing : undefined;
  return (map ? byPreference(device.below, map) : device.below)
    .filter((name) => !map?.suspended?.includes(name))
    .map((name) => placeOf(world, machine, name))
    .find((path) => !isPathDown(path));
}

/** Whether a multipath device queues I/O, rather than failing it, while all its paths are down. */
export function isQueueing({ world: { now }, device }: Place<'multipath'>): boolean {
  const { patience, lostAt = now, queueingDisabled } = device.backing;
  return !queueingDisabled && (patience === null || now - lostAt < patience);
}

export const multipath: BlockDriver<'multipath'> = {
  failure(place, access) {
    const path = activePath(place);
    return !path && isQueueing(place) ? 'blocked' : ioFailure(path, access);
  },
  read: (place, range) => readRange(activePath(place), range),
  write: (place, range, extents) => void writeRange(activePath(place), range, extents),
  refused(place, range) {
    const path = activePath(place);
    if (ioFailure(path, 'write')) writeRange(path, range, []);
  },
};
