/**
 * What programs may hold. Simulated machines have more memory than a page, and a browser ends the whole tab when a worker runs out
 * of it. Sizes are estimated from the values, not asked of the browser: every computer stops a program at the same place.
 */

/** Characters of one text. */
export const TEXT_MAX = 64 * 2 ** 20;
/** Entries of one list; also of one that a text is taken apart into. */
export const ITEMS_MAX = 4 * 2 ** 20;
/** Bits of one number: more than a million digits. */
export const BITS_MAX = 4 * 2 ** 20;
/** Bytes of all processes of a simulation together. */
export const RESIDENT_MAX = 256 * 2 ** 20;
/** Bytes that any value takes, besides its characters or digits. */
export const ITEM = 32;
/** Less than this isn't worth counting. */
export const TRIFLE = 2 ** 20;

/** Ends a process that would hold more than it may. */
export class OutOfMemoryError extends Error {
  constructor() {
    super('memory exhausted');
  }
}

/**
 * Whether this is an OutOfMemoryError, or the JavaScript engine's "string too long" error in Chromium, Firefox or
 * Safari.
 */
export function isExhaustion(error: unknown): boolean {
  return (
    error instanceof OutOfMemoryError ||
    (error instanceof RangeError && /string length|maximum string size|out of memory/i.test(error.message))
  );
}

const atMost = (limit: number) => (amount: number) => {
  if (amount > limit) throw new OutOfMemoryError();
  return amount;
};

/** Each gives its number back if a process may hold so many at once: characters, entries of a list, bits of a number. */
export const holding = atMost(TEXT_MAX);
export const holdingItems = atMost(ITEMS_MAX);
export const holdingBits = atMost(BITS_MAX);

/** About as many as it takes to write the number; 0 for 0 and ±1, whose powers stay small. */
export function bitsOf(number: bigint): number {
  const size = Math.abs(Number(number));
  return Number.isFinite(size) ? Math.log2(Math.max(1, size)) : 4 * number.toString(16).length;
}

/** Bytes of a value without what it refers to. */
export function sizeOf(value: unknown): number {
  if (typeof value === 'string') return ITEM + value.length;
  return typeof value === 'bigint' ? ITEM + (bitsOf(value) >> 3) : ITEM;
}

/** Bytes of all that can be reached from a value. Counts no further than anybody may hold. */
function weigh(root: object): number {
  const found = new Set([root]);
  let bytes = 0;
  const add = (part: unknown) => {
    bytes += sizeOf(part);
    if (typeof part === 'object' && part !== null) found.add(part);
  };
  for (const each of found) {
    if (bytes > RESIDENT_MAX) break;
    bytes += ITEM;
    if (each instanceof Map) for (const key of each.keys()) add(key);
    const isCollection = each instanceof Map || each instanceof Set || Array.isArray(each);
    for (const part of isCollection ? each.values() : Object.values(each)) add(part);
  }
  return bytes;
}

/** A process, as far as memory goes. */
export interface Resident {
  /** Says how many bytes it holds now. Throws OutOfMemoryError where the others leave no room for that. */
  occupy(bytes: number): void;
}

/**
 * The variables of an interpreter. It tells what it makes and never what it drops: as a garbage collector does, the heap counts
 * what is still reached when enough has been made since it last did.
 */
export class Heap {
  #untilCounted = TRIFLE;

  constructor(
    readonly process: Resident,
    readonly roots: () => object,
  ) {}

  /** For what is about to be stored. Throws OutOfMemoryError. */
  allocate(bytes: number): void {
    this.#untilCounted -= bytes;
    if (this.#untilCounted > 0) return;
    const held = weigh(this.roots()) + bytes;
    this.#untilCounted = Math.max(TRIFLE, held / 2);
    this.process.occupy(held);
  }
}
