import { at, BLOCK, checksum, codesOf, combined, END, GROUP, upTo } from './format';

export class Bzip2Error extends Error {}

function corrupt(): never {
  throw new Bzip2Error();
}

const LARGEST_BLOCK = 900_000;

function toFront(list: number[], place: number): number {
  const value = list[place] ?? corrupt();
  for (let index = place; index > 0; index--) list[index] = at(list, index - 1);
  list[0] = value;
  return value;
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

/** `reserve` is told the size reached after each block, and may throw. Throws Bzip2Error. */
export function unpackBzip2(packed: Uint8Array, reserve: (bytes: number) => void): Uint8Array {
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
      reserve(bytes.length + block.length);
      for (const byte of block) bytes.push(byte);
    }
    if (take(32) !== total) corrupt();
  }
  return Uint8Array.from(bytes);
}
