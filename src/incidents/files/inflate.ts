/**
 * DEFLATE (RFC 1951) into one reused buffer. fflate's stream allocates several times its output, and a long log is unpacked
 * once for each pass over it, which left some 80 MB with the process.
 */

export class InflateError extends Error {}

const WINDOW = 32_768;
const PIECE = 65_536;
/** A stored block is the most that one step writes. */
const STEP_MAX = 65_535;
const END_OF_BLOCK = 256;
const CODE_LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

class HuffmanCode {
  /** By the next `width` bits of input: the symbol times 16, plus the length of its code. 0 where no code fits. */
  readonly table = new Uint16Array(1 << 15);
  width = 0;

  assign(lengths: readonly number[]): this {
    this.width = Math.max(...lengths);
    const size = 1 << this.width;
    this.table.fill(0, 0, size);
    for (let length = 1, code = 0; length <= this.width; length++, code <<= 1)
      for (let symbol = lengths.indexOf(length); symbol >= 0; symbol = lengths.indexOf(length, symbol + 1), code++) {
        if (code >> length) throw new InflateError();
        let reversed = 0;
        for (let bit = 0; bit < length; bit++) reversed = (reversed << 1) | ((code >> bit) & 1);
        for (let at = reversed; at < size; at += 1 << length) this.table[at] = symbol * 16 + length;
      }
    return this;
  }
}

type Codes = readonly [literals: HuffmanCode, distances: HuffmanCode];

const repeated = (value: number, count: number) => new Array<number>(count).fill(value);
const FIXED: Codes = [
  new HuffmanCode().assign([...repeated(8, 144), ...repeated(9, 112), ...repeated(7, 24), ...repeated(8, 8)]),
  new HuffmanCode().assign(repeated(5, 30)),
];

export class Inflater {
  readonly #input: Uint8Array;
  readonly #output = new Uint8Array(WINDOW + PIECE + STEP_MAX);
  readonly #dynamic: Codes = [new HuffmanCode(), new HuffmanCode()];
  #byte = 0;
  #bit = 0;
  #written = 0;

  constructor(input: Uint8Array) {
    this.#input = input;
  }

  /** The first byte of the input that is still untouched. */
  get offset(): number {
    return this.#byte + Math.sign(this.#bit);
  }

  /** Of the stream at `offset`. Each piece is overwritten by the next. Throws InflateError. */
  *pieces(offset: number): Generator<Uint8Array> {
    [this.#byte, this.#bit, this.#written] = [offset, 0, 0];
    let start = 0;
    let isLast = false;
    let codes: Codes | null = null;
    while (codes || !isLast) {
      if (!codes) {
        isLast = this.#read(1) === 1;
        codes = this.#beginBlock();
      } else if (this.#decode(codes)) codes = null;
      if (this.#written < WINDOW + PIECE) continue;
      yield this.#output.subarray(start, this.#written);
      this.#output.copyWithin(0, this.#written - WINDOW, this.#written);
      [start, this.#written] = [WINDOW, WINDOW];
    }
    yield this.#output.subarray(start, this.#written);
  }

  /** Null for a stored block, which is copied at once. */
  #beginBlock(): Codes | null {
    const type = this.#read(2);
    if (type === 1) return FIXED;
    if (type === 2) return this.#readCodes();
    [this.#byte, this.#bit] = [this.offset, 0];
    const length = this.#read(16);
    if (type !== 0 || length + this.#read(16) !== 0xffff) throw new InflateError();
    this.#output.set(this.#input.subarray(this.#byte, this.#byte + length), this.#written);
    this.#written += length;
    this.#skip(8 * length);
    return null;
  }

  #readCodes(): Codes {
    const [literals, distances] = this.#dynamic;
    const literalCount = this.#read(5) + 257;
    const total = literalCount + this.#read(5) + 1;
    const header = repeated(0, CODE_LENGTH_ORDER.length);
    for (const symbol of CODE_LENGTH_ORDER.slice(0, this.#read(4) + 4)) header[symbol] = this.#read(3);
    const lengthCode = literals.assign(header);
    const lengths: number[] = [];
    while (lengths.length < total) {
      const symbol = this.#symbol(lengthCode);
      if (symbol < 16) lengths.push(symbol);
      else if (symbol === 16) lengths.push(...repeated(lengths.at(-1) ?? 0, 3 + this.#read(2)));
      else lengths.push(...repeated(0, symbol === 17 ? 3 + this.#read(3) : 11 + this.#read(7)));
    }
    return [literals.assign(lengths.slice(0, literalCount)), distances.assign(lengths.slice(literalCount, total))];
  }

  /** True at the end of the block, and false when a piece is full. */
  #decode([literals, distances]: Codes): boolean {
    const output = this.#output;
    while (this.#written < WINDOW + PIECE) {
      const symbol = this.#symbol(literals);
      if (symbol === END_OF_BLOCK) return true;
      if (symbol < END_OF_BLOCK) {
        output[this.#written++] = symbol;
        continue;
      }
      const end = this.#written + (symbol === 285 ? 258 : 3 + this.#extended(symbol - 257, 2));
      const distance = 1 + this.#extended(this.#symbol(distances), 1);
      if (symbol > 285 || distance > Math.min(this.#written, WINDOW)) throw new InflateError();
      for (let at = this.#written; at < end; at++) output[at] = output[at - distance] as number;
      this.#written = end;
    }
    return false;
  }

  /** Codes for lengths and distances come in groups of 2^`groupBits`, each with one more extra bit than the group before. */
  #extended(code: number, groupBits: number): number {
    const extra = (code >> groupBits) - 1;
    return extra <= 0 ? code : ((code - (extra << groupBits)) << extra) + this.#read(extra);
  }

  #symbol({ table, width }: HuffmanCode): number {
    const entry = table[this.#peek(width)];
    if (!entry) throw new InflateError();
    this.#skip(entry & 15);
    return entry >> 4;
  }

  #read(count: number): number {
    const value = this.#peek(count);
    this.#skip(count);
    return value;
  }

  #peek(count: number): number {
    const input = this.#input;
    const at = this.#byte;
    const bits = (input[at] ?? 0) | ((input[at + 1] ?? 0) << 8) | ((input[at + 2] ?? 0) << 16);
    return (bits >> this.#bit) & ((1 << count) - 1);
  }

  #skip(count: number): void {
    this.#byte += (this.#bit + count) >> 3;
    this.#bit = (this.#bit + count) & 7;
    if (this.#byte > this.#input.length) throw new InflateError();
  }
}
