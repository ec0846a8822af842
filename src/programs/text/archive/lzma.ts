/**
 * LZMA: literals and matches, bit by bit through a range coder. One model serves both directions: it is handed the value
 * that is to be written, and gives back the value that was written or read.
 */
import { corrupt } from './codec';

/** Codes a bit that is 0 with `probability` in 2048. A null probability means one half. */
type Coder = (probability: number | null, bit: number) => number;

const TOP = 2 ** 24;
const LONGEST = 273;
const boundOf = (range: number, probability: number | null) =>
  probability === null ? range >>> 1 : (range >>> 11) * probability;

function decoder(bytes: Uint8Array): Coder {
  let [range, place] = [0xffffffff, 5];
  let code = bytes.subarray(1, 5).reduce((all, byte) => all * 256 + byte, 0);
  return (probability) => {
    if (range < TOP) [range, code] = [range * 256, code * 256 + (bytes[place++] ?? corrupt())];
    const bound = boundOf(range, probability);
    const bit = Number(code >= bound);
    code -= bit * bound;
    range = bit && probability !== null ? range - bound : bound;
    return bit;
  };
}

/** The bytes are one long number, of which the last four are as fine as the range. */
function encoder(bytes: number[]): Coder {
  let range = 0xffffffff;
  bytes.push(0, 0, 0, 0, 0);
  return (probability, bit) => {
    const bound = boundOf(range, probability);
    for (let carry = bit * bound, place = bytes.length - 1; carry > 0; place--) {
      carry += bytes[place] as number;
      bytes[place] = carry & 255;
      carry = Math.floor(carry / 256);
    }
    range = bit && probability !== null ? range - bound : bound;
    for (; range < TOP; range *= 256) bytes.push(0);
    return bit;
  };
}

/** The offset of each kind of decision in the probability table. */
const AT = {
  match: 0,
  repeat: 64,
  which: 80,
  long: 128,
  slot: 192,
  middle: 448,
  align: 576,
  length: 600,
  again: 1000,
  literal: 1400,
};

/** xz's usual lc=3, lp=0, pb=2, the only ones here. */
export const PROPERTIES = 0x5d;

export class Lzma {
  readonly #probabilities = new Uint16Array(AT.literal + 8 * 768).fill(1024);
  /** The latest four, each less one. */
  #distances = [0, 0, 0, 0];
  /** What the last steps were; from 7 on the last was a match. */
  #state = 0;
  #coder: Coder = corrupt;

  #bit(index: number, wanted = 0): number {
    const probability = this.#probabilities[index] as number;
    const bit = this.#coder(probability, wanted);
    this.#probabilities[index] = bit ? probability - (probability >> 5) : probability + ((2048 - probability) >> 5);
    return bit;
  }

  #tree(base: number, bits: number, wanted: number, isReversed = false): number {
    let value = 0;
    for (let step = 0, node = 1; step < bits; step++) {
      const shift = isReversed ? step : bits - 1 - step;
      const bit = this.#bit(base + node, (wanted >> shift) & 1);
      node = node * 2 + bit;
      value |= bit << shift;
    }
    return value;
  }

  /** After a match, the byte that would have continued it is a hint for as long as their bits agree. */
  #literal(text: ArrayLike<number>, place: number): number {
    const base = AT.literal + 768 * ((text[place - 1] ?? 0) >> 5);
    const hint = text[place - 1 - (this.#distances[0] as number)] ?? 0;
    let node = 1;
    for (let shift = 7, agrees = this.#state >= 7; shift >= 0; shift--) {
      const expected = (hint >> shift) & 1;
      const bit = this.#bit(base + node + (agrees ? 256 << expected : 0), ((text[place] ?? 0) >> shift) & 1);
      agrees &&= bit === expected;
      node = node * 2 + bit;
    }
    this.#state = Math.max(0, this.#state - (this.#state < 10 ? 3 : 6));
    return node & 255;
  }

  #length(base: number, phase: number, wanted = 0): number {
    if (!this.#bit(base, Number(wanted >= 10))) return 2 + this.#tree(base + 2 + phase * 8, 3, wanted - 2);
    if (!this.#bit(base + 1, Number(wanted >= 18))) return 10 + this.#tree(base + 34 + phase * 8, 3, wanted - 10);
    return 18 + this.#tree(base + 66, 8, wanted - 18);
  }

  #distance(length: number, wanted: number): number {
    const top = 31 - Math.clz32(wanted);
    const slot = this.#tree(
      AT.slot + 64 * Math.min(length - 2, 3),
      6,
      wanted < 4 ? wanted : top * 2 + ((wanted >> (top - 1)) & 1),
    );
    if (slot < 4) return slot;
    const bits = (slot >> 1) - 1;
    let distance = (2 | (slot & 1)) << bits;
    if (slot < 14) return distance + this.#tree(AT.middle + distance - slot, bits, wanted, true);
    for (let shift = bits - 1; shift >= 4; shift--) distance += this.#coder(null, (wanted >> shift) & 1) << shift;
    return distance + this.#tree(AT.align, 4, wanted, true);
  }

  /** Gives its length; its distance is then the latest. */
  #match(phase: number, wanted = 0, distance = 0): number {
    const state = this.#state;
    if (this.#bit(AT.repeat + state)) return this.#repeatedMatch(phase);
    const length = this.#length(AT.length, phase, wanted);
    this.#distances = [this.#distance(length, distance), ...this.#distances.slice(0, 3)];
    this.#state = state < 7 ? 7 : 10;
    return length;
  }

  /** At one of the latest distances. These are only read. */
  #repeatedMatch(phase: number): number {
    const state = this.#state;
    let which = 0;
    while (which < 3 && this.#bit(AT.which + which * 12 + state)) which++;
    const isOneByte = which === 0 && !this.#bit(AT.long + state * 4 + phase);
    this.#distances.unshift(...this.#distances.splice(which, 1));
    this.#state = state >= 7 ? 11 : 8 + Number(isOneByte);
    return isOneByte ? 1 : this.#length(AT.again, phase);
  }

  /** Adds `size` bytes to the text. */
  read(packed: Uint8Array, text: number[], size: number): void {
    this.#coder = decoder(packed);
    for (const end = text.length + size; text.length < end;) {
      const phase = text.length & 3;
      if (!this.#bit(AT.match + this.#state * 4 + phase)) text.push(this.#literal(text, text.length));
      else
        for (let left = this.#match(phase); left > 0; left--)
          text.push(text[text.length - 1 - (this.#distances[0] as number)] ?? corrupt());
    }
  }

  /** Packs the text from a place on. `seen`: where the four bytes of each hash stood last. */
  write(text: Uint8Array, from: number, seen: Int32Array): number[] {
    const packed: number[] = [];
    const words = new DataView(text.buffer, text.byteOffset, text.length);
    this.#coder = encoder(packed);
    for (let place = from; place < text.length;) {
      const hash = place + 4 > text.length ? 0 : (Math.imul(words.getInt32(place), 0x9e3779b1) >>> 12) % seen.length;
      const earlier = seen[hash] as number;
      seen[hash] = place;
      let length = 0;
      while (earlier < place && length < LONGEST && text[earlier + length] === text[place + length]) length++;
      if (this.#bit(AT.match + this.#state * 4 + (place & 3), Number(length >= 4)))
        place += this.#match(place & 3, length, place - earlier - 1);
      else this.#literal(text, place++);
    }
    return packed;
  }
}
