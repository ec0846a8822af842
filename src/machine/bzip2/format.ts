/**
 * Constants and helpers of the bzip2 format, which applies run-length encoding, the Burrows-Wheeler transform,
 * move-to-front and Huffman coding.
 */

export const MAGIC = [0x42, 0x5a, 0x68];
export const BLOCK = 0x314159265359;
export const END = 0x177245385090;
/** Number of symbols in a bzip2 group. Each group selects its own Huffman table. */
export const GROUP = 50;
const LONGEST_CODE = 20;

export const at = (list: ArrayLike<number>, index: number) => list[index] as number;
export const upTo = (length: number) => Array.from({ length }, (_, index) => index);

/** Folds a block's CRC into the stream's combined CRC. */
export const combined = (sum: number, block: number) => (((sum << 1) | (sum >>> 31)) ^ block) >>> 0;

const REMAINDERS = Int32Array.from(upTo(256), (byte) => {
  let sum = byte << 24;
  for (let bit = 0; bit < 8; bit++) sum = (sum << 1) ^ ((sum >> 31) & 0x04c11db7);
  return sum;
});

export function checksum(bytes: ArrayLike<number>): number {
  let sum = ~0;
  for (let index = 0; index < bytes.length; index++)
    sum = (sum << 8) ^ (REMAINDERS[(sum >>> 24) ^ (bytes[index] as number)] as number);
  return ~sum >>> 0;
}

/** Returns the canonical Huffman codes for the given lengths. Each is prefixed with a 1 bit that marks its length. */
export function codesOf(lengths: readonly number[]): number[] {
  const codes = [...lengths];
  for (let length = 1, code = 2; length <= LONGEST_CODE; length++, code *= 2)
    for (const [symbol, own] of lengths.entries()) if (own === length) codes[symbol] = code++;
  return codes;
}
