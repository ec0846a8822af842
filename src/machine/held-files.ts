import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { FileError, peekInode, realPath, writeFile } from './files';

/**
 * Replaces a daemon's open files with these log files, creating missing ones, so that their file systems count as busy.
 * Files on the root file system are skipped, since nothing depends on their being open.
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
      if (!peekInode(machine, real)) writeFile(machine, real, '', { time: world.epoch + world.now, mode });
      held.add(real);
    } catch (error) {
      // Skip a log file that cannot be opened.
      if (!(error instanceof FileError)) throw error;
    }
  }
  if (held.size === 0) delete record.openFiles;
  else record.openFiles = [...held].map((path) => ({ path, access: 'w' }));
}
