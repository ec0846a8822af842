import { formatReal } from '../../../shell/bash/printf';
import { sizeOf } from '../../../shell/memory';

/** Text that came from outside: it counts as a number where it looks like one. */
export class Input {
  #number: number | null | undefined;
  constructor(readonly text: string) {}
  get number(): number | null {
    this.#number ??= /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?\s*$/.test(this.text) ? Number(this.text) : null;
    return this.#number;
  }
}

/** What a variable can hold besides arrays; undefined: nothing yet, which is both 0 and an empty text. */
export type Value = number | string | Input | undefined;

export function toNumber(value: Value): number {
  if (typeof value === 'number') return value;
  if (value === undefined) return 0;
  const text = typeof value === 'string' ? value : value.text;
  const match = /^\s*([-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|[-+](?:inf|nan)\b)/i.exec(text)?.[1];
  if (match === undefined) return 0;
  return /inf|nan/i.test(match)
    ? /nan/i.test(match)
      ? Number.NaN
      : match.startsWith('-')
        ? -Infinity
        : Infinity
    : Number(match);
}

/** `format` is CONVFMT, or OFMT for `print`. */
export function toText(value: Value, format = '%.6g'): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value !== 'number') return value.text;
  if (Number.isInteger(value))
    return Math.abs(value) < 1e21 ? String(value === 0 ? 0 : value) : BigInt(value).toString();
  if (!Number.isFinite(value))
    return Number.isNaN(value) ? (Object.is(value, -0) ? '-nan' : '+nan') : value > 0 ? '+inf' : '-inf';
  const match = /^%([-+ #0]*)(\d*)(?:\.(\d+))?([efgEFG])$/.exec(format);
  if (!match) return formatReal(value, { flags: '', width: null, precision: 6, conversion: 'g' });
  const [, flags = '', width = '', precision, conversion = 'g'] = match;
  return formatReal(value, {
    flags,
    width: width === '' ? null : Number(width),
    precision: precision === undefined ? null : Number(precision),
    conversion,
  });
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  if (typeof value === 'number') return value !== 0;
  if (value === undefined) return false;
  return value.number === null ? value.text !== '' : value.number !== 0;
}

/** The number that a value is, or null where it is a text. */
function numeric(value: Value): number | null {
  if (value === undefined) return 0;
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? null : value.number;
}

/** Numbers are compared as numbers, everything else as text. */
export function compare(left: Value, right: Value, format: string): number {
  const a = numeric(left);
  const b = numeric(right);
  if (a !== null && b !== null) return a < b ? -1 : a > b ? 1 : a === b ? 0 : Number.NaN;
  const x = toText(left, format);
  const y = toText(right, format);
  return x < y ? -1 : x > y ? 1 : 0;
}

export type AwkArray = Map<string, Value>;

/** Sizes that gawk's table of texts grows through. */
const SIZES = [13, 127, 1021, 8191, 131_071, 1_048_573];

function hash(text: string): number {
  let value = 0;
  for (const character of text) value = (Math.imul(value, 65_599) + (character.codePointAt(0) as number)) >>> 0;
  return value;
}

/** The subscripts in the order in which `for (x in array)` gives them: texts as gawk hashes them, then numbers. */
export function subscriptsOf(array: AwkArray): string[] {
  const numbers: string[] = [];
  const texts: string[] = [];
  for (const key of array.keys()) (/^(?:0|-?[1-9]\d{0,14})$/.test(key) ? numbers : texts).push(key);
  numbers.sort((a, b) => Number(a) - Number(b));
  let grown = 0;
  let chains: string[][] = Array.from({ length: SIZES[0] as number }, () => []);
  texts.forEach((key, i) => {
    if (Math.floor((i + 1) / chains.length) > 2 && grown + 1 < SIZES.length) {
      const larger: string[][] = Array.from({ length: SIZES[++grown] as number }, () => []);
      for (const chain of chains) for (const other of chain) larger[hash(other) % larger.length]?.unshift(other);
      chains = larger;
    }
    chains[hash(key) % chains.length]?.unshift(key);
  });
  return [...chains.flat(), ...numbers];
}

export const sizeOfValue = (value: Value): number => sizeOf(value instanceof Input ? value.text : value);
