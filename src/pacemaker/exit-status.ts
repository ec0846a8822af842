import { entryOf } from '../kernel/records';
import { COURSE } from './release/course';
import type { Release } from './release/types';

/** The name of an agent's exit status in logs and displays. */
export function rcText(rc: number, { display }: Release = COURSE): string {
  return display.exits[rc] ?? display.unknownExit;
}

/** The name of an operation's `op-status`. */
export function opStatusText(code: string, { display }: Release): string {
  return entryOf(display.statuses, code) ?? 'unknown';
}
