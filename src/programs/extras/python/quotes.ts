import { entryOf } from '../../../kernel/records';

/** Where a hole of an f-string ends: quotes and brackets in it count. */
export function holeEnd(text: string, from: number): number {
  let [depth, quote] = [0, ''];
  for (let at = from; at < text.length; at++) {
    const character = text[at] as string;
    if (quote) {
      if (character === quote) quote = '';
    } else if (character === "'" || character === '"') quote = character;
    else if ('([{'.includes(character)) depth++;
    else if (character === '}' && depth === 0) return at;
    else if (')]}'.includes(character)) depth--;
  }
  return -1;
}

/** Where the format begins in a hole: `:` outside of brackets and quotes. */
export function formatStart(text: string): number {
  let [depth, quote] = [0, ''];
  for (let at = 0; at < text.length; at++) {
    const character = text[at] as string;
    if (quote) {
      if (character === quote) quote = '';
    } else if (character === "'" || character === '"') quote = character;
    else if ('([{'.includes(character)) depth++;
    else if (')]}'.includes(character)) depth--;
    else if (character === ':' && depth === 0) return at;
  }
  return -1;
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\n': '',
  '\\': '\\',
  "'": "'",
  '"': '"',
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
};

/** A string's text without its escapes. */
export function unescaped(text: string, isBytes: boolean): string {
  const pattern = /\\(?:([0-7]{1,3})|x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([\s\S]))/g;
  return text.replace(pattern, (whole, octal, hex, short, long, single) => {
    if (octal !== undefined) return String.fromCharCode(Number.parseInt(octal, 8));
    if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
    if (!isBytes && (short ?? long) !== undefined) return String.fromCodePoint(Number.parseInt(short ?? long, 16));
    return entryOf(ESCAPES, single as string) ?? whole;
  });
}
