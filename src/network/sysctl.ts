import { peek } from '../kernel/plain';
import type { Inode } from '../world/file';
import type { Machine } from '../world/machine';

/** Whether a switch under /proc/sys is on. The file system's functions are in a later layer. */
export function isSysctlOn(machine: Machine, path: string): boolean {
  let inode: Inode | undefined = peek(machine, 'root');
  for (const name of `proc/sys/${path}`.split('/'))
    inode = inode?.kind === 'directory' ? inode.entries[name] : undefined;
  return inode?.kind === 'file' && Number(inode.content) > 0;
}
