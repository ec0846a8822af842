import { entryOf } from '../../kernel/records';

/** The backslash escapes that unit files support. */
const ESCAPES: Readonly<Record<string, string>> = {
  a: '\u0007',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  s: ' ',
  '\\': '\\',
  '"': '"',
  "'": "'",
};

/**
 * Splits text into words as systemd does: at unquoted whitespace, removing quotes and decoding C escapes. Unknown
 * escapes are kept.
 */
export function splitWords(text: string): string[] {
  const words: string[] = [];
  let word = '';
  let quote = '';
  let started = false;
  for (let i = 0; i < text.length; i++) {
    const char = text.charAt(i);
    if (char === '\\' && i + 1 < text.length) {
      const next = text.charAt(++i);
      const code = /^(?:x([0-9a-fA-F]{2})|([0-7]{3})|u([0-9a-fA-F]{4}))/.exec(text.slice(i));
      if (code) {
        word += String.fromCharCode(Number.parseInt(code[1] ?? code[2] ?? code[3] ?? '', code[2] ? 8 : 16));
        i += code[0].length - 1;
      } else word += entryOf(ESCAPES, next) ?? `\\${next}`;
      started = true;
    } else if (quote !== '') {
      if (char === quote) quote = '';
      else word += char;
    } else if ((char === '"' || char === "'") && !started) {
      quote = char;
      started = true;
    } else if (/\s/.test(char)) {
      if (started) words.push(word);
      word = '';
      started = false;
    } else {
      if (char === '"' || char === "'") quote = char;
      else word += char;
      started = true;
    }
  }
  if (started) words.push(word);
  return words;
}
