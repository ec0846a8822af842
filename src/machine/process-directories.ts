/**
 * Generates the directory /proc/PID from the process table. These directories are built on each access and never
 * stored.
 */
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory, RegularFile } from '../world/file';
import type { Machine } from '../world/machine';
import { commandName } from './command-name';
import { executableOf } from './executables';

const STATE_NAMES = { R: 'running', S: 'sleeping', D: 'disk sleep', T: 'stopped', Z: 'zombie' } as const;

export function processDirectory(machine: Machine, name: string, mtime: number): Directory | undefined {
  const record = entryOf(plain(machine.processes), name);
  if (!record) return undefined;
  const own = { uid: record.uid, gid: record.uid, mtime };
  const words = record.command.startsWith('[') ? [] : record.command.split(' ');
  const comm = commandName(record.command.replace(/^-|^\[|\]$/g, ''));
  const { pid, ppid, state } = record;
  const status = `Name:\t${comm}\nState:\t${state} (${STATE_NAMES[state]})\nPid:\t${pid}\nPPid:\t${ppid}\n`;
  const executable = executableOf(machine, record);
  const exe = executable?.deleted ? `${executable.path} (deleted)` : executable?.path;
  return {
    kind: 'directory',
    mode: 0o555,
    ...own,
    entries: {
      cmdline: { kind: 'file', mode: 0o444, ...own, content: words.map((word) => `${word}\0`).join('') },
      comm: { kind: 'file', mode: 0o644, ...own, content: `${comm}\n` },
      cwd: { kind: 'symlink', mode: 0o777, ...own, target: record.cwd ?? '/' },
      ...(exe && { exe: { kind: 'symlink', mode: 0o777, ...own, target: exe } }),
      root: { kind: 'symlink', mode: 0o777, ...own, target: '/' },
      // Of these two files, only the fields that a record knows are there.
      stat: { kind: 'file', mode: 0o444, ...own, content: `${pid} (${comm}) ${state} ${ppid}\n` },
      status: { kind: 'file', mode: 0o444, ...own, content: status },
    },
  };
}

/** A copy of the removed file to which the link `exe` in this directory still leads, if it is a process's. */
export function deletedExecutableIn(machine: Machine, directory: string): RegularFile | undefined {
  const pid = /^\/proc\/(\d+)$/.exec(directory)?.[1];
  const file = pid && entryOf(plain(machine.processes), pid)?.executable?.deleted;
  return file ? { ...file } : undefined;
}
