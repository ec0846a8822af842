/** The commands of multipathd that change something. */

import type { Machine } from '../../../world/machine';
import type { MultipathMap } from '../../../world/multipath';
import type { World } from '../../../world/world';
import { checkPaths } from './checker';
import { wwidOf } from './config';
import { assemble, draftOf, flush, type MapDevice, mapsOf, pathsOf, reconfigure } from './maps';

/** Gives whether it has worked. */
type Request = (world: World, machine: Machine, name: string) => boolean;

export const mapNamed = (machine: Machine, word: string): MapDevice | undefined =>
  mapsOf(machine).find(({ name, mapping, backing }) => [name, mapping, backing.wwid].includes(word));

const onMap =
  (change: (world: World, machine: Machine, map: MapDevice) => unknown): Request =>
  (world, machine, name) => {
    const map = mapNamed(machine, name);
    return !!map && change(world, machine, map) !== false;
  };

/** Puts a path on one of its map's lists, or takes it off. */
const listing =
  (list: 'suspended' | 'removed', isListed: boolean): Request =>
  (world, machine, name) => {
    const path = pathsOf(machine).find((each) => each.name === name.replace(/^\/dev\//, ''));
    if (!path) return false;
    const map = mapNamed(machine, wwidOf(path));
    if (map) {
      const backing = draftOf(machine, map);
      backing[list] = [...(backing[list] ?? []).filter((each) => each !== path.name), ...(isListed ? [path.name] : [])];
    }
    if (list === 'removed' && (map || !isListed)) assemble(world, machine, [path], false, 'kept');
    checkPaths(world, machine);
    return !!map || list === 'removed';
  };

function setQueueing(backing: MultipathMap, isDisabled: boolean): void {
  if (isDisabled) backing.queueingDisabled = true;
  else delete backing.queueingDisabled;
}

const queueing = (verb: string, isDisabled: boolean): Record<string, Request> => ({
  [`${verb} map $`]: onMap((_, machine, map) => setQueueing(draftOf(machine, map), isDisabled)),
  [`${verb} maps`](_, machine) {
    for (const map of mapsOf(machine)) setQueueing(draftOf(machine, map), isDisabled);
    return true;
  },
});

const pathsIn = (machine: Machine, { below }: MapDevice) => pathsOf(machine).filter(({ name }) => below.includes(name));

/** Groups count from 1. Gives whether the map has that group. */
export function switchGroup(machine: Machine, name: string, group: number): boolean {
  const map = mapNamed(machine, name);
  const path = map?.below[group - 1];
  if (!map || !path || (map.backing.grouped && group > 1)) return false;

  draftOf(machine, map).preferred = path;
  return true;
}

/** By their words; `$` stands for the name of a map or a path. */
export const REQUESTS = new Map(
  Object.entries<Request>({
    reconfigure(world, machine) {
      reconfigure(world, machine);
      checkPaths(world, machine);
      return true;
    },
    'resize map $': onMap((world, machine, map) => {
      const paths = pathsIn(machine, map);
      // The kernel refuses the first path's size if another path is smaller.
      return paths.every(({ size }) => size >= (paths[0]?.size ?? 0)) && assemble(world, machine, paths);
    }),
    'reload map $': onMap((world, machine, map) => assemble(world, machine, pathsIn(machine, map), false, 'kept')),
    'add map $'(world, machine, name) {
      assemble(
        world,
        machine,
        pathsOf(machine).filter((path) => wwidOf(path) === name),
        true,
      );
      return !!mapNamed(machine, name);
    },
    'del map $': onMap(flush),
    'add path $': listing('removed', false),
    'del path $': listing('removed', true),
    'fail path $': listing('suspended', true),
    'reinstate path $': listing('suspended', false),
    ...queueing('disablequeueing', true),
    ...queueing('restorequeueing', false),
  }),
);
