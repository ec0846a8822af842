/** The software watchdog. It is a timer of the kernel, so it can't reset a machine whose kernel has stopped. */

import type { Machine } from '../world/machine';
import { exists, peekInode, placeInode, removeFileIfThere } from './files';

export const SOFTDOG_MAJOR = 248;

export const WATCHDOG_PATHS = ['/dev/watchdog', '/dev/watchdog0', '/dev/watchdog1'];

export function isSoftdog(machine: Machine, path: string): boolean {
  const device = peekInode(machine, path);
  return device?.kind === 'character' && device.major === SOFTDOG_MAJOR;
}

/** The first watchdog of a machine has two names. */
export function addSoftdog(machine: Machine, time: number): void {
  const minor = exists(machine, '/dev/watchdog0') ? 1 : 0;
  const paths = minor === 0 ? ['/dev/watchdog', '/dev/watchdog0'] : ['/dev/watchdog1'];

  for (const path of paths.filter((each) => !exists(machine, each))) {
    const device = {
      kind: 'character',
      major: SOFTDOG_MAJOR,
      minor,
      mode: 0o600,
      uid: 0,
      gid: 0,
      mtime: time,
    } as const;
    placeInode(machine, path, device, { time });
  }
}

export function removeSoftdog(machine: Machine, time: number): void {
  for (const path of WATCHDOG_PATHS) if (isSoftdog(machine, path)) removeFileIfThere(machine, path, time);
}
