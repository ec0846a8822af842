import type { Entries } from '../gradebook/entries';

/** The keys of a class's entries about grades begin with these. */
export const RECORD = 'graded/';
export const OVERRIDE = 'override/';
export const SITTING = 'sat/';
export const INHERITED = 'inherited/';
/** Followed by a result's digest. The value is the server's time of receipt, in ms since 1970. */
export const RECEIVED = 'received/';
/** Followed by the digest of a result that came without a sitting. The value is its sender's id as JSON. */
export const HELD = 'held/';
/** Followed by the same digest. The value is the id of that result's exam as JSON. A backup of 1.2.0 lacks it. */
export const HELD_FOR = 'held-for/';
/** The value lists the digests of results that need no sitting. */
export const ADMITTED = 'admitted/';

/** The ids of the course's exams that the server runs. */
export const SERVED_EXAMS = 'served-exams';

/** The server has tried to grade every result up to this number. */
export const GRADED_THROUGH = 'graded-through';

export function valuesUnder<Value>(entries: Entries, prefix: string): Value[] {
  const values: Value[] = [];
  for (const [key, value] of entries) if (value && key.startsWith(prefix)) values.push(JSON.parse(value));
  return values;
}
