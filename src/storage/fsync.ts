/** The calls that save single files. */
import { normalizePath } from '../machine/files';
import { isInMemory, setUnsynced } from '../machine/unsynced';
import { pathInVolume, type Resolved, walk } from '../machine/walk';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { writeBack } from './cache';
import type { IoFailure } from './io';
import type { DataFilter } from './journal';
import { isUnder } from './mounts';
import { commitSystemDisk } from './unsynced';

function locate(machine: Machine, path: string): Resolved | undefined {
  const at = (machine.volumes ?? machine.unsynced) && walk(machine, normalizePath(path), { look: true });
  return typeof at === 'object' ? at : undefined;
}

/** Commits the journal of a file's file system, with the data that `only` names. GFS2 always writes all of it. */
function commit(world: World, machine: Machine, file: Resolved, only?: DataFilter): IoFailure | undefined {
  const { on } = file;
  const device = on.graft?.volume;
  if (!device && isInMemory(pathInVolume(file))) return undefined;

  if (!only || on.volume?.coherent) setUnsynced(machine, on.volume?.id);
  else if (!device) commitSystemDisk(world, machine, only);

  return device ? writeBack({ world, machine, device }, only) : undefined;
}

/** Implements fsync(2): saves all the names of the file system, and the data of this one file. */
export function fsync(world: World, machine: Machine, path: string): IoFailure | undefined {
  const file = locate(machine, path);
  if (!file) return undefined;

  const own = file.inode?.kind === 'directory' ? undefined : pathInVolume(file);
  return commit(world, machine, file, (each) => each === own);
}

/** Saves every file below a directory, as a program does that syncs each in turn. `names` limits that to some of them. */
export function fsyncBelow(world: World, machine: Machine, directory: string, names = ['']): IoFailure | undefined {
  const top = locate(machine, directory);
  if (!top) return undefined;

  const paths = names.map((name) => normalizePath(`${pathInVolume(top)}/${name}`));
  return commit(world, machine, top, (each) => paths.some((path) => isUnder(each, path)));
}

/** Implements syncfs(2): saves the whole file system that contains a path. */
export function syncFilesystem(world: World, machine: Machine, path: string): IoFailure | undefined {
  const file = locate(machine, path);
  return file && commit(world, machine, file);
}
