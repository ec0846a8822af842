/**
 * Generates the directory /proc/PID from the process table. These directories are built on each access and never
 * stored.
 */
import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Directory } from '../world/file';
import type { Machine } from '../world/machine';

export function processDirectory(machine: Machine, name: string, mtime: number): Directory | undefined {
  const record = entryOf(plain(machine.processes), name);
  if (!record) return undefined;
  const own = { uid: record.uid, gid: record.uid, mtime };
  const words = record.command.startsWith('[') ? [] : record.command.split(' ');
  return {
    kind: 'directory',
    mode: 0o555,
    ...own,
    entries: {
      cmdline: { kind: 'file', mode: 0o444, ...own, content: words.map((word) => `${word}\0`).join('') },
      cwd: { kind: 'symlink', mode: 0o777, ...own, target: record.cwd ?? '/' },
      root: { kind: 'symlink', mode: 0o777, ...own, target: '/' },
    },
  };
}
