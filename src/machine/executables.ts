/** The file that each process runs. As in Linux, a process keeps its file when that is renamed or removed. */
import { peek, plain } from '../kernel/plain';
import type { Inode, RegularFile } from '../world/file';
import type { Machine } from '../world/machine';
import type { Executable, ProcessRecord } from '../world/unit';
import { processesOf } from './process-records';
import { portableKey } from './program-files';

function childOf(inode: Inode | undefined, name: string): Inode | undefined {
  const child = inode?.kind === 'directory' ? peek(peek(inode, 'entries'), name) : undefined;
  // A name such as `constructor` would find a function on the object's prototype.
  return typeof child === 'object' ? child : undefined;
}

/** A record usually has only its command line, so a bare name is looked for in the usual places. */
export function executableOf(machine: Machine, { command, executable }: ProcessRecord): Executable | undefined {
  if (executable) return executable;

  const [word = ''] = command.split(' ', 1);
  if (word.startsWith('/')) return { path: word.replace(/^(?=\/s?bin\/)/, '/usr') };

  const name = word.replace(/^-|^.*\/|:$/g, '');
  const usr = childOf(peek(machine, 'root'), 'usr');
  const folder = ['sbin', 'bin'].find((each) => childOf(childOf(usr, each), name));
  return folder ? { path: `/usr/${folder}/${name}` } : undefined;
}

/** Call it before an inode loses its path. Without `to`, the inode is being removed. */
export function followExecutables(machine: Machine, inode: Inode, from: string, to?: string): void {
  if (inode.kind === 'symlink' || (inode.mode & 0o111) === 0) return;

  for (const record of processesOf(machine)) {
    const executable = executableOf(machine, record);
    if (!executable || executable.deleted || !`${executable.path}/`.startsWith(`${from}/`)) continue;

    const below = executable.path.slice(from.length);
    const file = below.split('/').slice(1).reduce(childOf, inode);
    if (file?.kind !== 'file') continue;

    const changed = machine.processes[record.pid] as ProcessRecord;
    changed.executable = to === undefined ? deleted(file, executable.path) : { path: to + below };
  }
}

function deleted(file: RegularFile, path: string): Executable {
  const { link, names, ...kept } = plain(file);
  if (kept.program !== undefined) kept.program = portableKey(kept.program, path);

  return { path, deleted: kept };
}
