import type { Lock } from '../world/lab';
import type { World } from '../world/world';
import { entryOf } from './records';

export const LOCKS = ['faults', 'host', 'hints', 'diagnosis', 'why', 'causes', 'stress'] as const satisfies Lock[];

export const isLocked = ({ lab }: World, lock: Lock): boolean => lab?.locked?.includes(lock) === true;

export const isTerminalLocked = (world: World, machine: string): boolean =>
  isLocked(world, 'host') && entryOf(world.machines, machine)?.kind === 'hypervisor';

export class LockedError extends Error {
  constructor(readonly lock: Lock) {
    super(`this lab locks "${lock}"`);
  }
}

/** Throws LockedError. */
export function requireUnlocked(world: World, lock: Lock): void {
  if (isLocked(world, lock)) throw new LockedError(lock);
}
