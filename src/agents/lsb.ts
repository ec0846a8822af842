import { peekInode } from '../machine/files';
import { OCF } from '../pacemaker/executor/agent';
import type { Machine } from '../world/machine';

export const INIT_SCRIPTS = '/etc/init.d';

export function hasInitScript(machine: Machine, name: string): boolean {
  const file = name.includes('/') ? undefined : peekInode(machine, `${INIT_SCRIPTS}/${name}`);
  return file?.kind === 'file' && (file.mode & 0o111) !== 0;
}

/** Pacemaker only reads an init script for its metadata, so the file needn't be executable. */
export function hasInitFile(machine: Machine, name: string): boolean {
  return !name.includes('/') && peekInode(machine, `${INIT_SCRIPTS}/${name}`)?.kind === 'file';
}

/** An init script knows `status` instead of `monitor`. */
export const initCommand = (type: string, action: string) => [
  `${INIT_SCRIPTS}/${type}`,
  action === 'monitor' ? 'status' : action,
];

/** An init script's exit status as an OCF code. For `status`, 1 and 2 mean dead and 3 stopped. */
export function ocfCodeOf(action: string, status: number): number {
  if (action !== 'monitor' && action !== 'status') return status <= OCF.notRunning ? status : OCF.error;
  return status === 0 ? OCF.ok : status <= 3 ? OCF.notRunning : OCF.error;
}
