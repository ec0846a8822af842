import { at, BLOCK, checksum, codesOf, combined, END, GROUP, MAGIC, upTo } from './format';
import { sortedRotations } from './rotations';

const BLOCK_BYTES = 100_000;

type Put = (bits: number, value: number) => void;

export function packBzip2(bytes: Uint8Array): Uint8Array {
  const packed = [...MAGIC, 0x39];
  let [pending, count] = [0, 0];
  const put: Put = (bits, value) => {
    if (bits > 20) {
      put(bits - 16, Math.floor(value / 0x10000));
      return put(16, value % 0x10000);
    }
    pending = (pending << bits) | (value & ((1 << bits) - 1));
    for (count += bits; count >= 8; count -= 8) packed.push((pending >>> (count - 8)) & 0xff);
  };
  let total = 0;
  for (let from = 0; from < bytes.length; from += BLOCK_BYTES) {
    const block = bytes.subarray(from, from + BLOCK_BYTES);
    const sum = checksum(block);
    total = combined(total, sum);
    put(48, BLOCK);
    put(32, sum);
    writeBlock(put, shortenRuns(block));
  }
  put(48, END);
  put(32, total);
  put(-count & 7, 0);
  return Uint8Array.from(packed);
}

/** bzip2's initial run-length encoding: four equal bytes are followed by the count of further repeats. */
function shortenRuns(bytes: Uint8Array): Uint8Array {
  const result = new Uint8Array(Math.ceil(bytes.length * 1.25));
  let length = 0;
  for (let from = 0, run = 0; from < bytes.length; from += run) {
    const byte = bytes[from] as number;
    for (run = 0; run < 255 && from + run < bytes.length && bytes[from + run] === byte; run++)
      if (run < 4) result[length++] = byte;
    if (run >= 4) result[length++] = run - 4;
  }
  return result.subarray(0, length);
}

function writeBlock(put: Put, block: Uint8Array): void {
  const order = sortedRotations(block);
  const isUsed = new Uint8Array(256);
  for (let index = 0; index < block.length; index++) isUsed[block[index] as number] = 1;
  put(25, order.indexOf(0));
  put(16, 0xffff);
  for (const flag of isUsed) put(1, flag);
  const used = upTo(256).filter((byte) => isUsed[byte]);
  const symbols = symbolsOf(block, order, used);
  const lengths = huffmanLengths(symbols, used.length + 2);
  // bzip2 requires at least two Huffman tables. Write the same one twice and select the first for every group.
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

/**
 * Applies move-to-front coding to the last byte of each sorted rotation. Symbols 0 and 1 encode run lengths, the
 * highest ends the block, and the rest are move-to-front positions.
 */
function symbolsOf(block: Uint8Array, order: Int32Array, used: readonly number[]): number[] {
  const recent = Uint8Array.from(used);
  const symbols: number[] = [];
  let run = 0;
  const add = (symbol: number) => {
    for (; run > 0; run = (run - 1) >> 1) symbols.push((run - 1) & 1);
    symbols.push(symbol);
  };
  for (let index = 0; index < order.length; index++) {
    const byte = block[((order[index] as number) || block.length) - 1] as number;
    if (recent[0] === byte) run++;
    else {
      const place = recent.indexOf(byte);
      recent.copyWithin(1, 0, place)[0] = byte;
      add(place + 1);
    }
  }
  add(recent.length + 1);
  return symbols;
}

function huffmanLengths(symbols: readonly number[], count: number): number[] {
  // Give every symbol a minimum weight, so that no Huffman code exceeds the length limit.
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
