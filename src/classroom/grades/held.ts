import type { Entries } from '../gradebook/entries';
import { HELD, RECEIVED } from './keys';

/** The members with a result that waits for the instructor. Accepting one records its receipt, which no older backup undoes. */
export function sendersOfHeldResults(entries: Entries): Set<string> {
  const senders = new Set<string>();
  for (const [key, value] of entries)
    if (value && key.startsWith(HELD) && !entries.has(RECEIVED + key.slice(HELD.length)))
      senders.add(JSON.parse(value));

  return senders;
}
