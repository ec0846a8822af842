/**
 * Reproduces the iteration order of GLib's hash table. It determines the order of many lists that Pacemaker prints, and
 * breaks ties in the scheduler.
 */

/** The modulus that selects a key's first slot, for tables of 8, 16, 32 … slots. */
const PRIMES: readonly number[] = [7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093];
const INITIAL_SIZE = 8;

type Hash = (key: string) => number;

const encoder = new TextEncoder();

/** Creates a hash over a key's UTF-8 bytes, which C reads as signed chars. */
const polynomialHash =
  (seed: number, factor: number): Hash =>
  (key) =>
    encoder.encode(key).reduce((value, byte) => (Math.imul(value, factor) + ((byte << 24) >> 24)) >>> 0, seed);

/** The string hash that matches the observed order of most of Pacemaker's tables. */
const PACEMAKER_HASH = polynomialHash(0, 31);

/** GLib's default string hash, `g_str_hash`. */
export const GLIB_HASH = polynomialHash(5381, 33);

/** Finds the first free slot for a hash value by quadratic probing. */
function findSlot(hash: number, size: number, isTaken: (slot: number) => boolean): number {
  let slot = (Math.imul(hash, 11) >>> 0) % (PRIMES[Math.log2(size / INITIAL_SIZE)] ?? size);
  for (let step = 1; isTaken(slot); step++) slot = (slot + step) & (size - 1);
  return slot;
}

/** Doubles a table and rehashes it in place. An item that is displaced from its slot is moved next. */
function grow<T>(slots: (T | undefined)[], hashOf: (item: T) => number): void {
  const rehashed = new Set<number>();
  const oldSize = slots.length;
  slots.length *= 2;
  for (let from = 0; from < oldSize; from++) {
    if (rehashed.has(from)) continue;
    let moving = slots[from];
    slots[from] = undefined;
    while (moving !== undefined) {
      const slot = findSlot(hashOf(moving), slots.length, (at) => rehashed.has(at));
      rehashed.add(slot);
      [slots[slot], moving] = [moving, slots[slot]];
    }
  }
}

/** Returns items in hash table iteration order, given their insertion order. */
export function hashOrder<T>(items: readonly T[], keyOf: (item: T) => string, hash = PACEMAKER_HASH): T[] {
  const hashOf = (item: T) => hash(keyOf(item));
  const slots = new Array<T | undefined>(INITIAL_SIZE);
  items.forEach((item, index) => {
    slots[findSlot(hashOf(item), slots.length, (at) => slots[at] !== undefined)] = item;
    const count = index + 1;
    if (slots.length <= count + Math.floor(count / 16)) grow(slots, hashOf);
  });
  return slots.filter((item) => item !== undefined);
}

/** Returns items in the order of GLib's value list, which is the reverse of the iteration order. */
export function hashValues<T>(items: readonly T[], keyOf: (item: T) => string, hash = PACEMAKER_HASH): T[] {
  return hashOrder(items, keyOf, hash).reverse();
}
