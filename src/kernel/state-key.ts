/**
 * Tools for a subsystem's part of the key by which the search merges states. A part has what decides a recovery, and
 * leaves out ids, counters, logs and the time of day.
 */
import { weakMemoize } from './memoize';

/** Two multiplicative hashes, joined to the 53 bits that a number can hold. */
export function hashKey(text: string): number {
  let low = 1;
  let high = 2;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    low = Math.imul(low ^ code, 0x01000193);
    high = Math.imul((high ^ (high >>> 15)) + code, 0x2c1b3c6d);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** Most parts of a world are shared with earlier ones, so each is described only once. */
export const keyPart = <T extends object>(describe: (value: T) => unknown) =>
  weakMemoize((value: T) => hashKey(String(describe(value))).toString(36));
