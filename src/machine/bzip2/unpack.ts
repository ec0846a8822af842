import { concatenated } from '../bytes';
import { at, BLOCK, checksum, codesOf, combined, END, GROUP, upTo } from './format';

export class Bzip2Error extends Error {}

function corrupt(): never {
  throw new Bzip2Error();
}

const LARGEST_BLOCK = 900_000;
/** Upper bound of a Huffman code, including the leading 1 bit that marks its length. */
const CODE_LIMIT = 2 ** 21;
/** Huffman codes below this value, which are nearly all of them, are looked up in an array for speed. */
const SHORT_CODE = 2 ** 11;

class Bits {
  place = 0;

  constructor(readonly bytes: Uint8Array) {}

  one(): number {
    const place = this.place++;
    return ((this.bytes[place >>> 3] ?? corrupt()) >> (7 - (place & 7))) & 1;
  }

  take(count: number): number {
    let value = 0;
    for (let left = count; left > 0; left--) value = value * 2 + this.one();
    return value;
  }
}

/** A growable byte buffer. */
class Bytes {
  #bytes = new Uint8Array(4096);
  length = 0;

  add(byte: number, times: number): void {
    if (this.length + times > this.#bytes.length) {
      const larger = new Uint8Array(2 * (this.length + times));
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    if (times === 1) this.#bytes[this.length] = byte;
    else this.#bytes.fill(byte, this.length, this.length + times);
    this.length += times;
  }

  get all(): Uint8Array {
    return this.#bytes.subarray(0, this.length);
  }
}

function toFront(list: number[], place: number): number {
  const value = list[place] ?? corrupt();
  for (let index = place; index > 0; index--) list[index] = list[index - 1] as number;
  list[0] = value;
  return value;
}

/** Reads one Huffman-coded symbol from the bit stream. */
type Decoder = () => number;

function decoderOf(bits: Bits, lengths: readonly number[]): Decoder {
  const short = new Int16Array(SHORT_CODE).fill(-1);
  const long = new Map<number, number>();
  for (const [symbol, code] of codesOf(lengths).entries()) {
    if (code < SHORT_CODE) short[code] = symbol;
    else long.set(code, symbol);
  }
  return () => {
    for (let code = 2 + bits.one(); code < CODE_LIMIT; code = code * 2 + bits.one()) {
      const symbol = code < SHORT_CODE ? (short[code] as number) : (long.get(code) ?? -1);
      if (symbol >= 0) return symbol;
    }
    return corrupt();
  };
}

/** Reads a block's Huffman tables and selectors, and returns the decoder for each group of symbols. */
function readDecoders(bits: Bits, symbols: number): Decoder[] {
  const recent = upTo(bits.take(3));
  const choices = upTo(bits.take(15)).map(() => {
    let place = 0;
    while (bits.one()) place++;
    return toFront(recent, place);
  });
  const decoders = recent.map(() => {
    let length = bits.take(5);
    const lengths = upTo(symbols).map(() => {
      while (bits.one()) length += bits.one() ? -1 : 1;
      return length;
    });
    return decoderOf(bits, lengths);
  });
  return choices.map((choice) => decoders[choice] ?? corrupt());
}

/** Decodes a block's Burrows-Wheeler output, which is the last byte of each sorted rotation. */
function readColumn(bits: Bits): Uint8Array {
  const flagged = () => upTo(16).filter(() => bits.one());
  const recent = flagged().flatMap((row) => flagged().map((each) => row * 16 + each));
  const decoders = readDecoders(bits, recent.length + 2);
  const column = new Bytes();
  for (let count = 0, weight = 1; column.length <= LARGEST_BLOCK; count++) {
    const symbol = (decoders[Math.floor(count / GROUP)] ?? corrupt())();
    if (symbol > recent.length) return column.all;
    if (symbol > 1) column.add(toFront(recent, symbol - 1), 1);
    else column.add(at(recent, 0), weight << symbol);
    weight = symbol > 1 ? 1 : weight * 2;
  }
  return corrupt();
}

/**
 * Stably sorts the positions of a Burrows-Wheeler column by byte value. Each entry holds the position above the byte's
 * 8 bits.
 */
function sortedPlaces(column: Uint8Array): Int32Array {
  const starts = new Int32Array(257);
  for (let place = 0; place < column.length; place++) (starts[(column[place] as number) + 1] as number)++;
  for (let byte = 1; byte < starts.length; byte++) starts[byte] = at(starts, byte) + at(starts, byte - 1);
  const sorted = new Int32Array(column.length);
  for (let place = 0; place < column.length; place++) {
    const byte = column[place] as number;
    sorted[(starts[byte] as number)++] = (place << 8) | byte;
  }
  return sorted;
}

function readBlock(bits: Bits): Uint8Array {
  let place = bits.take(25);
  const column = readColumn(bits);
  const next = sortedPlaces(column);
  const bytes = new Bytes();
  for (let left = column.length, run = 0, last = -1; left > 0; left--) {
    const entry = next[place] ?? corrupt();
    const byte = entry & 255;
    place = entry >>> 8;
    if (run === 4) {
      bytes.add(last, byte);
      run = 0;
    } else {
      bytes.add(byte, 1);
      run = byte === last ? run + 1 : 1;
      last = byte;
    }
  }
  return bytes.all;
}

/**
 * Decompresses bzip2 data, or throws Bzip2Error. After each block, calls `reserve` with the output size and the input
 * bytes read so far; it may throw to stop.
 */
export function unpackBzip2(packed: Uint8Array, reserve: (bytes: number, read: number) => void): Uint8Array {
  const bits = new Bits(packed);
  const blocks: Uint8Array[] = [];
  let size = 0;
  // Accept concatenated bzip2 streams, and ignore the trailing zeros that tapes and some transfers add.
  const hasMore = () => (bits.place === 0 ? packed.length > 0 : packed.subarray(bits.place >>> 3).some(Boolean));
  for (; hasMore(); bits.place += -bits.place & 7) {
    bits.take(32);
    let total = 0;
    for (let mark = bits.take(48); mark !== END; mark = bits.take(48)) {
      const sum = mark === BLOCK ? bits.take(32) : corrupt();
      const block = readBlock(bits);
      size += block.length;
      reserve(size, bits.place >>> 3);
      if (checksum(block) !== sum) corrupt();
      total = combined(total, sum);
      blocks.push(block.slice());
    }
    if (bits.take(32) !== total) corrupt();
  }
  return concatenated(blocks);
}
