import type { Runtime } from '../kernel/runtime';
import { textOf } from '../machine/bytes';
import { FileError, peekInode, readFile, volumeAt, writeFile } from '../machine/files';
import { charactersLeft, keepWithinDisk } from '../storage/space';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { WriteFileOptions } from './api';
import { ClusterError } from './cluster-error';
import { machineNamed, notRunning } from './machines';

/** Devices and the kernel's files take a process to use them, since they may block or act. */
function isSpecial(machine: Machine, path: string): boolean {
  const inode = peekInode(machine, path);
  return /^\/(proc|sys)\//.test(path) || Boolean(inode && (inode.kind !== 'file' || inode.control));
}

function withFile<Result>(world: World, name: string, path: string, use: (machine: Machine) => Result): Result {
  const machine = machineNamed(world, name);
  if (machine.power !== 'running') throw new ClusterError('not-possible', notRunning(machine));

  try {
    if (isSpecial(machine, path))
      throw new ClusterError('not-possible', `${name}: ${path} is not a regular file; run a command to use it`);

    return use(machine);
  } catch (error) {
    if (error instanceof FileError) throw new ClusterError('not-possible', `${name}: ${error.message}`);
    throw error;
  }
}

/** Throws ClusterError. */
export const readMachineFile = (world: World, name: string, path: string): string =>
  withFile(world, name, path, (machine) => readFile(machine, path));

/** Writes the file whole or not at all. Throws ClusterError. */
export function writeMachineFile(
  runtime: Runtime,
  name: string,
  path: string,
  content: string | Uint8Array,
  { mode }: WriteFileOptions,
): void {
  withFile(runtime.world, name, path, (machine) => {
    const failure = volumeAt(machine, path)?.failure;
    if (failure) throw new FileError(failure, path);
    if (content.length > charactersLeft(machine)) throw new FileError('ENOSPC', path);

    const text = typeof content === 'string' ? content : textOf(content);
    runtime.transact((world) => {
      const draft = machineNamed(world, name);
      const file = writeFile(draft, path, text, { time: world.epoch + world.now, makeParents: true });
      if (mode !== undefined) file.mode = mode;
      keepWithinDisk(machine, draft);
    });
  });
}
