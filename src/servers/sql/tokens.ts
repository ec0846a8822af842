import { memoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { fault } from './errors';

export type Dialect = 'mysql' | 'postgres';

export interface Token {
  /** `name`: in quotes. `group`: what stands in parentheses. */
  readonly kind: 'word' | 'name' | 'string' | 'number' | 'symbol' | 'group';
  /** Without quotes and escapes. PostgreSQL's words are in lower case. */
  readonly text: string;
  /** What the grammar knows it by: a word in capitals, or the symbol. */
  readonly key: string;
  readonly at: number;
  end: number;
  readonly inner: Token[];
}

/** The pieces that a client and a server tell apart. `open`: a quote or a comment that doesn't end. */
export interface Piece {
  readonly kind: Exclude<Token['kind'], 'group'> | 'blank' | 'open';
  readonly text: string;
  readonly at: number;
}

const COMMON = String.raw`(?<number>0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)|(?<word>[\w\x80-\uffff][\w$\x80-\uffff]*)|(?<symbol><=>|->>?|[<>!:]=|<[<>]|>>|\|\||&&|::|@@|.)`;
const PIECES = {
  // What stands in /*!40101 … */ is for the server; in /*M!999999 … */ for none that exists.
  mysql: String.raw`(?<blank>\s+|(?:#|--(?=\s|$))[^\n]*|/\*!\d*|\*/(?!\*)|/\*.*?\*/)|(?<string>'[^'\\]*(?:(?:\\.|'')[^'\\]*)*'|"[^"\\]*(?:(?:\\.|"")[^"\\]*)*")|(?<name>(?:\x60[^\x60]*\x60)+)|(?<open>(?:['"\x60]|/\*).*)|${COMMON}`,
  postgres: String.raw`(?<blank>\s+|--[^\n]*|/\*.*?\*/)|(?<string>e'[^'\\]*(?:(?:\\.|'')[^'\\]*)*'|(?:'[^']*')+|\$\$.*?\$\$)|(?<name>(?:"[^"]*")+)|(?<open>(?:['"]|/\*|\$\$).*)|${COMMON}`,
};
const KINDS = ['blank', 'string', 'name', 'open', 'number', 'word', 'symbol'] as const;
const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  b: '\b',
  0: '\0',
  Z: '\x1a',
  '%': '\\%',
  _: '\\_',
};
const MOST_DEPTH = 64;

export function* piecesOf(sql: string, dialect: Dialect): Generator<Piece> {
  for (const { 0: text, index, groups } of sql.matchAll(new RegExp(PIECES[dialect], 'gis')))
    yield { kind: KINDS.find((kind) => groups?.[kind] !== undefined) ?? 'symbol', text, at: index };
}

export const unescaped = (text: string) =>
  text.replace(/\\(.)/gs, (_, letter: string) => entryOf(ESCAPES, letter) ?? letter);

function meaningOf({ kind, text }: Piece, dialect: Dialect): string {
  if (kind !== 'string' && kind !== 'name') return dialect === 'postgres' ? text.toLowerCase() : text;
  if (text.startsWith('$')) return text.slice(2, -2);
  const quote = text.slice(-1);
  const inner = text.slice(text.indexOf(quote) + 1, -1);
  if (kind === 'name' || (dialect === 'postgres' && text.startsWith(quote)))
    return inner.replaceAll(quote + quote, quote);
  return inner.replace(/\\.|''|""/gs, (pair) => (pair === quote + quote ? quote : unescaped(pair)));
}

/** The parts of a list between its commas. */
export function commaParts(tokens: readonly Token[]): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens)
    if (token.key === ',') parts.push([]);
    else parts.at(-1)?.push(token);
  return parts;
}

export const flattened = (tokens: readonly Token[]): Token[] =>
  tokens.flatMap((token) => [token, ...flattened(token.inner)]);
export const isName = (token?: Token) => token?.kind === 'word' || token?.kind === 'name';
export const quoted = (text: string, quote = "'") => quote + text.replaceAll(quote, quote + quote) + quote;

export interface TableName {
  /** MySQL's database, PostgreSQL's schema. */
  readonly schema?: string | undefined;
  readonly name: string;
  readonly at?: number | undefined;
}

const splitPhrases = memoize(
  (phrases: string) => phrases.split('|').map((phrase) => ({ phrase, keys: phrase.split(' ') })),
  1000,
);

/** Reads a statement from left to right. What doesn't fit is a fault of syntax there. */
export class Cursor {
  index = 0;

  constructor(
    readonly sql: string,
    readonly tokens: readonly Token[],
  ) {}

  static of(sql: string, dialect: Dialect): Cursor {
    const tokens: Token[] = [];
    const open: Token[] = [];
    for (const piece of piecesOf(sql, dialect)) {
      const { kind, text, at } = piece;
      if (kind === 'blank') continue;
      if (kind === 'open' || open.length > MOST_DEPTH) fault('syntax', text, { at });
      if (text === ')') {
        (open.pop() ?? fault('syntax', text, { at })).end = at + 1;
        continue;
      }
      const key = kind === 'word' || kind === 'symbol' ? text.toUpperCase() : '';
      const token: Token = {
        kind: key === '(' ? 'group' : kind,
        text: meaningOf(piece, dialect),
        key,
        at,
        end: at + text.length,
        inner: [],
      };
      (open.at(-1)?.inner ?? tokens).push(token);
      if (key === '(') open.push(token);
    }
    if (open.length > 0) fault('syntax', '', { at: sql.length });
    if (tokens.at(-1)?.key === ';') tokens.pop();
    return new Cursor(sql, tokens);
  }

  get token(): Token | undefined {
    return this.tokens[this.index];
  }

  /** The first of these phrases that comes next: `IF NOT EXISTS|OR REPLACE`. */
  sees(phrases: string): string | undefined {
    const isNext = (key: string, at: number) => this.tokens[this.index + at]?.key === key;
    return splitPhrases(phrases).find(({ keys }) => keys.every(isNext))?.phrase;
  }

  take(phrases: string): string | undefined {
    const phrase = this.sees(phrases);
    this.index += phrase?.split(' ').length ?? 0;
    return phrase;
  }

  expect(phrases: string): string {
    return this.take(phrases) ?? this.fail();
  }

  next(...kinds: Token['kind'][]): Token {
    const { token } = this;
    if (!token || (kinds.length > 0 && !kinds.includes(token.kind))) this.fail();
    this.index++;
    return token;
  }

  name(): string {
    if (this.token?.text === '') this.fail();
    return this.next('word', 'name').text;
  }

  /** A name, a string or a number. */
  value(): string {
    return this.next('word', 'name', 'string', 'number').text;
  }

  tableName(): TableName {
    const at = this.token?.at;
    const first = this.name();
    return this.take('.') ? { schema: first, name: this.name(), at } : { name: first, at };
  }

  list<T>(read: (cursor: Cursor) => T): T[] {
    const items = [read(this)];
    while (this.take(',')) items.push(read(this));
    return items;
  }

  /** A list in parentheses. */
  group<T>(read: (cursor: Cursor) => T): T[] {
    const { inner, end } = this.next('group');
    const cursor = new Cursor(this.sql, [
      ...inner,
      { kind: 'symbol', text: ')', key: ')', at: end - 1, end, inner: [] },
    ]);
    const items = cursor.list(read);
    cursor.expect(')');
    return items;
  }

  /** After a `CASE`: the tokens up to and including its `END`. */
  caseBody(): readonly Token[] {
    const from = this.index;
    for (let depth = 1; depth > 0;) {
      if (depth > MOST_DEPTH) this.fail();
      const { key } = this.next();
      if (key === 'CASE') depth++;
      else if (key === 'END') depth--;
      // What follows a dot is a column's name.
      else if (key === '.') this.next();
    }
    return this.tokens.slice(from, this.index);
  }

  /** The text of at least one token, up to one of these phrases or the end. */
  until(phrases = ';'): string {
    const { at } = this.next();
    while (this.token && !this.sees(phrases)) this.index++;
    return this.sql.slice(at, this.tokens[this.index - 1]?.end);
  }

  end(): void {
    if (this.token) this.fail();
  }

  fail(): never {
    return syntaxFault(this.sql, this.token?.at ?? this.sql.replace(/;$/, '').length);
  }
}

export function syntaxFault(sql: string, at: number): never {
  const [piece] = piecesOf(sql.slice(at), 'postgres');
  return fault('syntax', piece?.text, { at });
}
