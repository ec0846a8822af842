import { decodeRawBytes, rawByte } from '../../../machine/bytes';

/** A program that awk refuses; the message is whole. */
export class AwkSyntaxError extends Error {}

export interface Token {
  readonly kind: 'number' | 'string' | 'regex' | 'name' | 'keyword' | 'builtin' | 'operator' | 'newline' | 'end';
  readonly text: string;
  readonly at: number;
  readonly end: number;
}

const keywords = new Set(
  'BEGIN END BEGINFILE ENDFILE function func if else while for do break continue next nextfile exit return delete in getline print printf switch case default'.split(
    ' ',
  ),
);

/** Functions that are there, with how many arguments they take. */
export const builtins: Readonly<Record<string, readonly [least: number, most: number]>> = {
  and: [2, 99],
  asort: [1, 3],
  asorti: [1, 3],
  atan2: [2, 2],
  close: [1, 2],
  compl: [1, 1],
  cos: [1, 1],
  exp: [1, 1],
  fflush: [0, 1],
  gensub: [3, 4],
  gsub: [2, 3],
  index: [2, 2],
  int: [1, 1],
  isarray: [1, 1],
  length: [0, 1],
  log: [1, 1],
  lshift: [2, 2],
  match: [2, 3],
  mktime: [1, 2],
  or: [2, 99],
  patsplit: [2, 4],
  rand: [0, 0],
  rshift: [2, 2],
  sin: [1, 1],
  split: [2, 4],
  sprintf: [1, 99],
  sqrt: [1, 1],
  srand: [0, 1],
  strftime: [0, 3],
  strtonum: [1, 1],
  sub: [2, 3],
  substr: [2, 3],
  system: [1, 1],
  systime: [0, 0],
  tolower: [1, 1],
  toupper: [1, 1],
  typeof: [1, 1],
  xor: [2, 99],
};

const OPERATORS =
  /^(?:\*\*=|\*\*|\+\+|--|&&|\|\||\+=|-=|\*=|\/=|%=|\^=|==|<=|>=|!=|!~|>>|\|&|[{}()[\];,+\-*/%^!<>|?:~$=])/;
const escapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '"': '"',
  '\\': '\\',
  '/': '/',
};

/** Text with its escapes read, as string literals and `-v` have them. */
export function unescapeString(text: string): string {
  const bytes = text.replace(
    /\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|(\n)|([\s\S]))/g,
    (_, octal, hexadecimal, newline, other) => {
      if (octal !== undefined) return rawByte(Number.parseInt(octal, 8));
      if (hexadecimal !== undefined) return rawByte(Number.parseInt(hexadecimal, 16));
      return newline !== undefined ? '' : (escapes[other] ?? (other === '&' ? '\\&' : other));
    },
  );
  return decodeRawBytes(bytes);
}

/** Reads the program's text a token at a time; the parser says where a regular expression may stand. */
export class Lexer {
  constructor(
    readonly text: string,
    /** `cmd. line`, or the file's name. */
    readonly origin: string,
  ) {}

  lineAt(at: number): number {
    return this.text.slice(0, at).split('\n').length;
  }

  /** A mistake shown below the line in which it is. */
  error(at: number, message: string): AwkSyntaxError {
    // Of a file that isn't finished the end is shown, not a line.
    if (at >= this.text.trimEnd().length && this.origin !== 'cmd. line') {
      const last = `awk: ${this.origin}:${this.lineAt(this.text.trimEnd().length)}: `;
      const missing = 'source files / command-line arguments must contain complete functions or rules';
      return new AwkSyntaxError(`${last}(END OF FILE)\n${last}^ ${missing}`);
    }
    const start = this.text.lastIndexOf('\n', at - 1) + 1;
    const end = this.text.indexOf('\n', start);
    const place = `awk: ${this.origin}:${this.lineAt(at)}: `;
    const line = this.text.slice(start, end < 0 ? undefined : end);
    const blanks = this.text.slice(start, at).replace(/[^\t]/g, ' ');
    return new AwkSyntaxError(`${place}${line}\n${place}${blanks}^ ${message}`);
  }

  /** A mistake that isn't one of grammar. */
  problem(at: number, message: string): AwkSyntaxError {
    return new AwkSyntaxError(`awk: ${this.origin}:${this.lineAt(at)}: error: ${message}`);
  }

  /** The token that begins at or behind a place. */
  read(from: number): Token {
    const skipped = /^(?:[ \t\r]|\\\r?\n|#[^\n]*)*/.exec(this.text.slice(from))?.[0].length ?? 0;
    const at = from + skipped;
    const rest = this.text.slice(at, at + 4096);
    const token = (kind: Token['kind'], length: number, text = rest.slice(0, length)): Token => ({
      kind,
      text,
      at,
      end: at + length,
    });
    if (rest === '') return token('end', 0);
    if (rest.startsWith('\n')) return token('newline', 1);
    const number = /^(?:0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/.exec(rest);
    if (number) return token('number', number[0].length);
    const word = /^[A-Za-z_]\w*/.exec(rest)?.[0];
    if (word !== undefined) {
      const kind = keywords.has(word) ? 'keyword' : Object.hasOwn(builtins, word) ? 'builtin' : 'name';
      return token(kind, word.length);
    }
    if (rest.startsWith('"')) return this.#string(at);
    const operator = OPERATORS.exec(rest)?.[0];
    if (operator === undefined) throw this.error(at, `invalid char '${rest.charAt(0)}' in expression`);
    return token('operator', operator.length);
  }

  #string(at: number): Token {
    const match = /^"((?:[^"\\\n]|\\[\s\S])*)"/.exec(this.text.slice(at));
    if (!match) throw this.error(at, 'unterminated string');
    return { kind: 'string', text: unescapeString(match[1] as string), at, end: at + match[0].length };
  }

  /** The regular expression whose first slash stands at a place. */
  regex(at: number): Token {
    const match = /^\/((?:[^/\\\n[]|\\[^\n]|\[\^?\]?(?:\[:[a-z]*:\]|\\[^\n]|[^\]\\\n])*\])*)\//.exec(
      this.text.slice(at),
    );
    if (!match) throw this.error(at + 1, 'unterminated regexp');
    return { kind: 'regex', text: (match[1] as string).replaceAll('\\/', '/'), at, end: at + match[0].length };
  }
}
