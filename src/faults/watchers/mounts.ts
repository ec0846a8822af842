import { devicePath } from '../../storage/devices';
import { ioFailure, placeOf, readContent } from '../../storage/io';
import type { World } from '../../world/world';
import { type Found, isUp, watcher } from './watcher';

export const mountWatcher = watcher({ kind: 'mounted-twice', find: mountedTwice });

/** Finds non-cluster file systems that several machines have mounted read-write from the same disk. */
function mountedTwice(world: World): Found[] {
  // Reading the disks is slow, and most clusters have no two mounts that could conflict.
  const mounted = Object.values(world.machines).flatMap(({ volumes = {} }) =>
    Object.values(volumes).filter(({ nfs }) => !nfs),
  );
  if (mounted.length < 2 || mounted.every(({ coherent }) => coherent)) return [];

  const writers = Object.values(world.machines)
    .filter(isUp)
    .flatMap((machine) =>
      Object.entries(machine.volumes ?? {}).flatMap(([device, { id, coherent, failure }]) => {
        const place = placeOf(world, machine, device);
        // A machine that was fenced from the disk can't corrupt it.
        if (!place || failure || ioFailure(place, 'write')) return [];
        const noted = readContent(place, 'filesystem')?.writers ?? [];
        return noted.includes(id) ? [{ id, noted, coherent, name: machine.name, what: devicePath(place.device) }] : [];
      }),
    );
  return writers.flatMap((one): Found[] => {
    // A copied disk lists the original's writer too, so two mounts share a disk only if each lists the other.
    const same = writers.filter((other) => one.noted.includes(other.id) && other.noted.includes(one.id));
    if (same.length < 2 || same.every(({ coherent }) => coherent)) return [];

    // Machines can name one disk differently. The path is that of the first one listed.
    const machines = same.map(({ name }) => name).sort();
    const first = same.find(({ name }) => name === machines[0]);
    return one === first ? [{ kind: 'mounted-twice', what: one.what, machines }] : [];
  });
}
