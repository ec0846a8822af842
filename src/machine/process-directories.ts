/**
 * Generates the directory /proc/PID from the process table. These directories are built on each access and never
 * stored.
 */
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, Inode } from '../world/file';
import type { Machine } from '../world/machine';
import type { ProcessRecord } from '../world/unit';
import { commandName } from './command-name';

const STATE_NAMES = { R: 'running', S: 'sleeping', D: 'disk sleep', T: 'stopped', Z: 'zombie' } as const;

/** The file that a process runs. A record has only its command line, so a bare name is looked for in the usual places. */
export function executableOf(machine: Machine, { command }: ProcessRecord): string | undefined {
  const [word = ''] = command.split(' ');
  if (word.startsWith('/')) return word.replace(/^(?=\/s?bin\/)/, '/usr');

  const name = word.replace(/^-|^.*\/|:$/g, '');
  const child = (inode: Inode | undefined, entry: string) =>
    inode?.kind === 'directory' ? entryOf(inode.entries, entry) : undefined;
  const usr = child(plain(machine.root), 'usr');
  const folder = ['sbin', 'bin'].find((each) => child(child(usr, each), name));
  return folder && `/usr/${folder}/${name}`;
}

export function processDirectory(machine: Machine, name: string, mtime: number): Directory | undefined {
  const record = entryOf(plain(machine.processes), name);
  if (!record) return undefined;
  const own = { uid: record.uid, gid: record.uid, mtime };
  const words = record.command.startsWith('[') ? [] : record.command.split(' ');
  const comm = commandName(record.command.replace(/^-|^\[|\]$/g, ''));
  const { pid, ppid, state } = record;
  const status = `Name:\t${comm}\nState:\t${state} (${STATE_NAMES[state]})\nPid:\t${pid}\nPPid:\t${ppid}\n`;
  const executable = executableOf(machine, record);
  return {
    kind: 'directory',
    mode: 0o555,
    ...own,
    entries: {
      cmdline: { kind: 'file', mode: 0o444, ...own, content: words.map((word) => `${word}\0`).join('') },
      comm: { kind: 'file', mode: 0o644, ...own, content: `${comm}\n` },
      cwd: { kind: 'symlink', mode: 0o777, ...own, target: record.cwd ?? '/' },
      ...(executable && { exe: { kind: 'symlink', mode: 0o777, ...own, target: executable } }),
      root: { kind: 'symlink', mode: 0o777, ...own, target: '/' },
      // Of these two files, only the fields that a record knows are there.
      stat: { kind: 'file', mode: 0o444, ...own, content: `${pid} (${comm}) ${state} ${ppid}\n` },
      status: { kind: 'file', mode: 0o444, ...own, content: status },
    },
  };
}
