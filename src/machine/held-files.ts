import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { FileError, look, realPath, writeFile } from './files';

/**
 * Has a daemon keep these logs open, instead of those it had, so that their file systems are busy. It creates the ones
 * that are missing. Files of the root file system are left alone: nothing depends on who has them open.
 */
export function holdLogs(world: World, machine: Machine, pid: number, paths: readonly string[], mode = 0o644): void {
  const { mounts } = machine;
  const record = mounts && machine.processes[pid];
  if (!record) return;
  const held = new Set<string>();
  for (const path of paths) {
    try {
      const real = realPath(machine, path);
      if (!mounts.some(({ target }) => real.startsWith(`${target}/`))) continue;
      if (!look(machine, real)) writeFile(machine, real, '', { time: world.epoch + world.now, mode });
      held.add(real);
    } catch (error) {
      // What can't be opened isn't held.
      if (!(error instanceof FileError)) throw error;
    }
  }
  if (held.size === 0) delete record.openFiles;
  else record.openFiles = [...held].map((path) => ({ path, access: 'w' }));
}
