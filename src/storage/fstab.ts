import { readFileIfThere } from '../machine/files';
import type { Machine } from '../world/machine';
import { type Mount, unescapeField } from './mounts';

interface FstabEntry extends Mount {
  /** The fsck pass number; 0 disables the check. */
  readonly pass: number;
}

/** Parses /etc/fstab into its entries and the numbers of any malformed lines. */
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
