/** The calls that save single files. */
import { normalizePath } from '../machine/files';
import { pathInVolume, walk } from '../machine/walk';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { writeBack } from './cache';
import type { Site } from './drivers';
import type { IoFailure } from './io';
import { isUnder } from './mounts';

function locate(world: World, machine: Machine, path: string) {
  const at = machine.volumes && walk(machine, normalizePath(path), { look: true });
  const device = typeof at === 'object' && at.on.graft?.volume;
  if (!device) return undefined;

  const site: Site = { world, machine, device };
  return { site, path: pathInVolume(at), isDirectory: at.inode?.kind === 'directory' };
}

/** Implements fsync(2): saves all the names of the file system, and the data of this one file. */
export function fsync(world: World, machine: Machine, path: string): IoFailure | undefined {
  const file = locate(world, machine, path);
  return file && writeBack(file.site, (each) => each === file.path && !file.isDirectory);
}

/** Saves every file below a directory, as a program does that syncs each in turn. `names` limits that to some of them. */
export function fsyncBelow(world: World, machine: Machine, directory: string, names = ['']): IoFailure | undefined {
  const top = locate(world, machine, directory);
  if (!top) return undefined;

  const paths = names.map((name) => normalizePath(`${top.path}/${name}`));
  return writeBack(top.site, (each) => paths.some((path) => isUnder(each, path)));
}

/** Implements syncfs(2): saves the whole file system that contains a path. */
export function syncFilesystem(world: World, machine: Machine, path: string): IoFailure | undefined {
  const file = locate(world, machine, path);
  return file && writeBack(file.site);
}
