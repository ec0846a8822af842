import type { Entries } from '../gradebook/entries';
import { HELD, HELD_FOR, RECEIVED } from './keys';

export interface HeldEntry {
  readonly sender: string;
  /** Unknown in a backup of 1.2.0, until a class server has restored it. */
  readonly lab?: string;
}

/** The results that wait for the instructor. Accepting one records its receipt, which no older backup undoes. */
export function heldResultsIn(entries: Entries): HeldEntry[] {
  const held: HeldEntry[] = [];
  for (const [key, value] of entries) {
    if (!value || !key.startsWith(HELD)) continue;

    const digest = key.slice(HELD.length);
    if (entries.has(RECEIVED + digest)) continue;

    const lab = entries.get(HELD_FOR + digest);
    held.push({ sender: JSON.parse(value), lab: lab ? JSON.parse(lab) : undefined });
  }
  return held;
}
