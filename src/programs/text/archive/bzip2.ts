import { holding } from '../../../shell/memory';

/** The bzip2 format: runs are shortened, rotations sorted, bytes moved to the front, and the result is Huffman coded. */
import { type Codec, corrupt } from './codec';

const BLOCK = 0x314159265359;
const END = 0x177245385090;
/** Small blocks sort quickly. */
const BLOCK_BYTES = 100_000;
const LARGEST_BLOCK = 900_000;
/** After so many symbols another Huffman table may be chosen. */
const GROUP = 50;
const LONGEST_CODE = 20;

const at = (list: ArrayLike<number>, index: number) => list[index] as number;
const upTo = (length: number) => Array.from({ length }, (_, index) => index);
const combined = (sum: number, block: number) => (((sum << 1) | (sum >>> 31)) ^ block) >>> 0;

function checksum(bytes: Iterable<number>): number {
  let sum = ~0;
  for (const byte of bytes) {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = (sum << 1) ^ ((sum >> 31) & 0x04c11db7);
  }
  return ~sum >>> 0;
}

function toFront(list: number[], place: number): number {
  const value = list[place] ?? corrupt();
  for (let index = place; index > 0; index--) list[index] = at(list, index - 1);
  list[0] = value;
  return value;
}

/** Canonical codes, each behind a leading 1 that tells its length. */
function codesOf(lengths: readonly number[]): number[] {
  const codes = [...lengths];
  for (let length = 1, code = 2; length <= LONGEST_CODE; length++, code *= 2)
    for (const [symbol, own] of lengths.entries()) if (own === length) codes[symbol] = code++;
  return codes;
}

/** Four equal bytes are followed by the number of further ones. */
function shortenRuns(bytes: Uint8Array): number[] {
  const result: number[] = [];
  for (let from = 0, run = 0; from < bytes.length; from += run) {
    for (run = 0; run < 255 && bytes[from + run] === bytes[from]; run++) if (run < 4) result.push(at(bytes, from));
    if (run >= 4) result.push(run - 4);
  }
  return result;
}

/** Sorts places by their keys; those of one key keep their order. */
function byKey(places: Int32Array, keys: ArrayLike<number>): Int32Array {
  const starts = new Int32Array(Math.max(256, keys.length) + 1);
  for (const place of places) starts[at(keys, place) + 1] = at(starts, at(keys, place) + 1) + 1;
  for (let key = 1; key < starts.length; key++) starts[key] = at(starts, key) + at(starts, key - 1);
  const sorted = new Int32Array(places.length);
  for (const place of places) sorted[(starts[at(keys, place)] as number)++] = place;
  return sorted;
}

/** Where each rotation begins, in their order: sorted by their first 1, 2, 4 … bytes. */
function rotations(block: readonly number[]): Int32Array {
  const { length } = block;
  let ranks = Int32Array.from(block);
  let order = byKey(Int32Array.from(block.keys()), ranks);
  for (let width = 1, rank = 0; width < length && rank < length - 1; width *= 2) {
    order = byKey(
      order.map((start) => (start + length - width) % length),
      ranks,
    );
    const next = new Int32Array(length);
    rank = 0;
    for (let index = 1; index < length; index++) {
      const one = at(order, index);
      const other = at(order, index - 1);
      if (ranks[one] !== ranks[other] || ranks[(one + width) % length] !== ranks[(other + width) % length]) rank++;
      next[one] = rank;
    }
    ranks = next;
  }
  return order;
}

/** 0 and 1 count repetitions, the last symbol ends the block, the others are places in the list of recent bytes. */
function symbolsOf(column: Iterable<number>, recent: number[]): number[] {
  const symbols: number[] = [];
  let run = 0;
  const add = (symbol: number) => {
    for (; run > 0; run = (run - 1) >> 1) symbols.push((run - 1) & 1);
    symbols.push(symbol);
  };
  for (const byte of column) {
    const place = recent.indexOf(byte);
    if (place === 0) run++;
    else add(place + 1);
    toFront(recent, place);
  }
  add(recent.length + 1);
  return symbols;
}

function huffmanLengths(symbols: readonly number[], count: number): number[] {
  // No symbol counts as so rare that its code would be too long.
  const trees = upTo(count).map((symbol) => ({ weight: 1 + (symbols.length >> 12), leaves: [symbol] }));
  for (const symbol of symbols) (trees[symbol] as (typeof trees)[number]).weight++;
  const lengths = trees.map(() => 0);
  while (trees.length > 1) {
    const lightest = trees.sort((a, b) => a.weight - b.weight).splice(0, 2);
    const leaves = lightest.flatMap((tree) => tree.leaves);
    for (const leaf of leaves) lengths[leaf] = at(lengths, leaf) + 1;
    trees.push({ weight: lightest.reduce((sum, { weight }) => sum + weight, 0), leaves });
  }
  return lengths;
}

function writeBlock(put: (bits: number, value: number) => void, bytes: Uint8Array): void {
  const block = shortenRuns(bytes);
  const order = rotations(block);
  const used = new Set(block);
  put(25, order.indexOf(0));
  put(16, 0xffff);
  for (const byte of upTo(256)) put(1, Number(used.has(byte)));
  const symbols = symbolsOf(
    order.map((start) => block.at(start - 1) as number),
    [...used].sort((a, b) => a - b),
  );
  const lengths = huffmanLengths(symbols, used.size + 2);
  // The format asks for two tables; every group takes the first.
  const groups = Math.ceil(symbols.length / GROUP);
  put(3, 2);
  put(15, groups);
  put(groups, 0);
  for (const table of [lengths, lengths]) {
    let length = at(table, 0);
    put(5, length);
    for (const next of table) {
      for (; length !== next; length += Math.sign(next - length)) put(2, length < next ? 2 : 3);
      put(1, 0);
    }
  }
  const codes = codesOf(lengths);
  for (const symbol of symbols) put(at(lengths, symbol), at(codes, symbol));
}

function pack(bytes: Uint8Array): Uint8Array {
  const packed = [...bzip2.magic, 0x39];
  let place = packed.length * 8;
  const put = (bits: number, value: number) => {
    for (let bit = bits - 1; bit >= 0; bit--, place++)
      packed[place >> 3] = (packed[place >> 3] ?? 0) | (((value / 2 ** bit) & 1) << (7 - (place & 7)));
  };
  let total = 0;
  for (let from = 0; from < bytes.length; from += BLOCK_BYTES) {
    const block = bytes.subarray(from, from + BLOCK_BYTES);
    const sum = checksum(block);
    total = combined(total, sum);
    put(48, BLOCK);
    put(32, sum);
    writeBlock(put, block);
  }
  put(48, END);
  put(32, total);
  return Uint8Array.from(packed);
}

type Take = (bits: number) => number;

/** For each group of symbols, what its codes stand for. */
function readTables(take: Take, symbols: number): Map<number, number>[] {
  const recent = upTo(take(3));
  const choices = upTo(take(15)).map(() => {
    let place = 0;
    while (take(1)) place++;
    return toFront(recent, place);
  });
  const tables = recent.map(() => {
    let length = take(5);
    const lengths = upTo(symbols).map(() => {
      while (take(1)) length += take(1) ? -1 : 1;
      return length;
    });
    return new Map(codesOf(lengths).map((code, symbol) => [code, symbol]));
  });
  return choices.map((choice) => tables[choice] ?? corrupt());
}

/** The last byte of each rotation. */
function readColumn(take: Take): number[] {
  const flagged = () => upTo(16).filter(() => take(1));
  const recent = flagged().flatMap((row) => flagged().map((each) => row * 16 + each));
  const tables = readTables(take, recent.length + 2);
  const column: number[] = [];
  for (let count = 0, weight = 1; column.length <= LARGEST_BLOCK; count++) {
    const table = tables[Math.floor(count / GROUP)] ?? corrupt();
    let code = 1;
    while (!table.has(code)) code = code * 2 + take(1);
    const symbol = table.get(code) as number;
    if (symbol > recent.length) return column;
    if (symbol > 1) column.push(toFront(recent, symbol - 1));
    else for (let run = weight << symbol; run > 0; run--) column.push(at(recent, 0));
    weight = symbol > 1 ? 1 : weight * 2;
  }
  return corrupt();
}

function readBlock(take: Take): number[] {
  let place = take(25);
  const column = readColumn(take);
  const next = byKey(Int32Array.from(column.keys()), column);
  const bytes: number[] = [];
  for (let left = column.length, run = 0; left > 0; left--) {
    place = next[place] ?? corrupt();
    const [byte, last] = [at(column, place), bytes.at(-1) as number];
    if (run === 4) for (let more = byte; more > 0; more--) bytes.push(last);
    else bytes.push(byte);
    run = run === 4 ? 0 : byte === last ? run + 1 : 1;
  }
  return bytes;
}

function unpack(packed: Uint8Array): Uint8Array {
  let place = 0;
  const take: Take = (bits) => {
    let value = 0;
    for (const end = place + bits; place < end; place++)
      value = value * 2 + (((packed[place >> 3] ?? corrupt()) >> (7 - (place & 7))) & 1);
    return value;
  };
  const bytes: number[] = [];
  // Files that were joined by cat are one file.
  for (; place < packed.length * 8; place += -place & 7) {
    take(32);
    let total = 0;
    for (let mark = take(48); mark !== END; mark = take(48)) {
      const sum = mark === BLOCK ? take(32) : corrupt();
      const block = readBlock(take);
      if (checksum(block) !== sum) corrupt();
      total = combined(total, sum);
      holding(bytes.length + block.length);
      for (const byte of block) bytes.push(byte);
    }
    if (take(32) !== total) corrupt();
  }
  return Uint8Array.from(bytes);
}

export const bzip2: Codec = {
  name: 'bzip2',
  suffix: '.bz2',
  version: 'bzip2, a block-sorting file compressor.  Version 1.0.8, 13-Jul-2019.',
  magic: [0x42, 0x5a, 0x68],
  foreign: 'is not a bzip2 file.',
  broken: 'data integrity (CRC) error in data',
  pack,
  unpack,
};
