/**
 * The order in which GLib's hash tables give their values. Pacemaker's daemon goes through the nodes of a resource in it
 * (its tools sort them by name instead), and so it decides which node is unfenced first.
 */

/** Primes below the powers of two from 2³ on: they say where the search for a free place begins. */
const PRIMES = [7, 13, 31, 61, 127, 251, 509, 1021, 2039, 4093];
const LEAST_SHIFT = 3;

type Places = (string | undefined)[];

type Hash = (key: string) => number;

const encoder = new TextEncoder();

const polynomial =
  (seed: number, factor: number): Hash =>
  (key) =>
    encoder.encode(key).reduce((value, byte) => (Math.imul(value, factor) + ((byte << 24) >> 24)) >>> 0, seed);

const TEXT_HASH = polynomial(5381, 33);

/** The one that fits the choices of `crm_simulate` among nodes that nothing else tells apart. */
export const NODE_HASH = polynomial(0, 31);

/** The first place for a key that isn't taken. */
function placeOf(hash: number, size: number, isTaken: (place: number) => boolean): number {
  let place = (Math.imul(hash, 11) >>> 0) % (PRIMES[Math.log2(size) - LEAST_SHIFT] ?? 1);
  for (let step = 1; isTaken(place); step++) place = (place + step) & (size - 1);
  return place;
}

/** The table grows where it lies: a key that comes to a place not yet cleared sends the one there on its way. */
function grow(places: Places, size: number, hash: Hash): void {
  const settled = new Set<number>();
  const before = places.length;
  places.length = size;
  for (let from = 0; from < before; from++) {
    if (settled.has(from)) continue;
    let moving = places[from];
    places[from] = undefined;
    while (moving !== undefined) {
      const place = placeOf(hash(moving), size, (at) => settled.has(at));
      settled.add(place);
      [places[place], moving] = [moving, places[place]];
    }
  }
}

/** Keys in the order of the table's values when they were put in one after the other. */
export function hashOrder(keys: readonly string[], hash = TEXT_HASH): string[] {
  const places: Places = new Array<string | undefined>(2 ** LEAST_SHIFT);
  keys.forEach((key, index) => {
    places[placeOf(hash(key), places.length, (at) => places[at] !== undefined)] = key;
    const count = index + 1;
    if (places.length > count + Math.floor(count / 16)) return;
    grow(places, 2 ** Math.max(LEAST_SHIFT, Math.floor(Math.log2(Math.floor(count * 1.333))) + 1), hash);
  });
  return places.filter((key) => key !== undefined).reverse();
}
