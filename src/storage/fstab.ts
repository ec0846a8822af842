import { readFileIfThere } from '../machine/files';
import type { Machine } from '../world/machine';
import { type Mount, unescapeField } from './mounts';

interface FstabEntry extends Mount {
  /** When fsck checks it; 0: never. */
  readonly pass: number;
}

/** The entries of /etc/fstab, and the numbers of the lines that are none. */
export function readFstab(machine: Machine): { entries: FstabEntry[]; unreadable: number[] } {
  const entries: FstabEntry[] = [];
  const unreadable: number[] = [];
  for (const [index, line] of (readFileIfThere(machine, '/etc/fstab') ?? '').split(/\r?\n/).entries()) {
    const fields = line.split(/[ \t]+/).filter((field) => field !== '');
    const [source, target, type, options = 'defaults', dump = '0', pass = '0'] = fields.map(unescapeField);
    if (source === undefined || source.startsWith('#')) continue;
    if (target === undefined || type === undefined || !/^\d+$/.test(dump + pass)) unreadable.push(index + 1);
    else entries.push({ source, target: target.replace(/(.)\/+$/, '$1'), type, options, pass: Number(pass) });
  }
  return { entries, unreadable };
}
