import { suppress } from '../../kernel/expected-errors';
import { profileOf } from '../../machine/distribution/profile';
import { FileError, peekInode, readFileIfThere, writeFile } from '../../machine/files';
import { isSuspended } from '../../machine/process-records';
import { walk } from '../../machine/walk';
import type { Site } from '../../storage/drivers';
import { fsync } from '../../storage/fsync';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** What a server remembers over a restart. A cluster binds a directory of the shared disk over it. */
export const STATE = '/var/lib/nfs';
/** What is exported now. */
export const ETAB = `${STATE}/etab`;
/** What clients of version 3 have mounted. */
export const RMTAB = `${STATE}/rmtab`;
/** The clients of version 4. */
export const CLIENTS = `${STATE}/nfsdcld/main.sqlite`;
/** The name under which the server is to start instead of its host's. */
export const SCOPE = '/run/nfs-server.scope';
/** The kernel's switches. */
export const NFSD = '/proc/fs/nfsd';

/** Its `sm` has a file for each client of version 3 that has taken locks. */
export const statdDirectory = (machine: Machine) => profileOf(machine).nfs.statdDirectory;

/** The state of nfsdcld, through which the kernel records the clients of version 4. */
export function clientTracking(server: Machine): 'running' | 'frozen' | 'gone' {
  const unit = server.units['nfsdcld.service'];
  // A server that started without it keeps its records in an older way.
  if (!unit) return 'running';

  const pid = unit.mainPid ?? 0;
  if (!server.processes[pid]) return 'gone';
  return isSuspended(server, pid) ? 'frozen' : 'running';
}

export function linesOf(machine: Machine, path: string): string[] {
  return (readFileIfThere(machine, path) ?? '').split('\n').filter((line) => line !== '');
}

export function namesIn(machine: Machine, path: string): string[] {
  const directory = peekInode(machine, path);
  return directory?.kind === 'directory' ? Object.keys(directory.entries).sort() : [];
}

/** The volume that a path lies on. */
export function siteOf(world: World, machine: Machine, path: string): Site {
  const at = walk(machine, path, { look: true });
  return { world, machine, device: (typeof at === 'object' && at.on.graft?.volume) || '' };
}

/** Writes a daemon's file through to the disk, each line once. Where it can't be written, the daemon goes on without it. */
export function keepLines(world: World, machine: Machine, path: string, lines: readonly string[]): void {
  const text = [...new Set(lines)].map((line) => `${line}\n`).join('');
  if (readFileIfThere(machine, path) === text) return;
  suppress(FileError, () => {
    writeFile(machine, path, text, { time: world.epoch + world.now, makeParents: true });
    fsync(world, machine, path);
  });
}

/** Sees that a daemon's file has a line, or hasn't. */
export function noteLine(world: World, machine: Machine, path: string, line: string, isThere: boolean): void {
  const lines = linesOf(machine, path);
  if (lines.includes(line) !== isThere)
    keepLines(world, machine, path, isThere ? [...lines, line] : lines.filter((each) => each !== line));
}
