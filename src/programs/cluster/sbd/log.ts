import { logTo } from '../../../machine/log';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

export const UNIT = 'sbd.service';

const LEVELS = { 0: 'emerg', 3: 'error', 4: 'warning', 5: 'notice' };

/** A disk's watcher begins its lines with that `device`. */
export function say(world: World, machine: Machine, priority: 0 | 3 | 4 | 5, text: string, device?: string): void {
  const prefix = device === undefined ? '' : `${device.padStart(10)}: `;
  const message = `${prefix}${LEVELS[priority].padStart(8)}: ${text}`;
  logTo(world, machine, { identifier: 'sbd', unit: UNIT, pid: machine.sbd?.pid ?? 0, priority, message });
}

/** Standard error goes to the journal line by line, without a level. */
export function printError(world: World, machine: Machine, pid: number, text: string): void {
  for (const message of text.split('\n'))
    logTo(world, machine, { identifier: 'sbd', unit: UNIT, pid, priority: 6, message });
}
