import { entryOf } from '../../../kernel/records';
import { escapes } from './json';
export type Ast =
  | { readonly kind: 'identity' | 'recurse' }
  | { readonly kind: 'literal'; readonly value: null | boolean | number }
  /** Texts and, between them, what is put into them; `format` is applied to that. */
  | { readonly kind: 'string'; readonly parts: readonly (string | Ast)[]; readonly format: string | null }
  | { readonly kind: 'format'; readonly name: string }
  | { readonly kind: 'index'; readonly of: Ast; readonly key: Ast }
  | { readonly kind: 'slice'; readonly of: Ast; readonly from: Ast | null; readonly to: Ast | null }
  | { readonly kind: 'iterate'; readonly of: Ast }
  | { readonly kind: 'variable'; readonly name: string; readonly at: number }
  | { readonly kind: 'array'; readonly of: Ast | null }
  | { readonly kind: 'object'; readonly members: readonly { readonly key: Ast; readonly value: Ast }[] }
  | { readonly kind: 'negate'; readonly of: Ast }
  | { readonly kind: 'pipe' | 'comma'; readonly left: Ast; readonly right: Ast }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Ast; readonly right: Ast }
  | { readonly kind: 'if'; readonly test: Ast; readonly yes: Ast; readonly no: Ast }
  | { readonly kind: 'try'; readonly body: Ast; readonly handler: Ast | null }
  | {
      readonly kind: 'reduce';
      readonly source: Ast;
      readonly pattern: Pattern;
      readonly start: Ast;
      readonly update: Ast;
    }
  | {
      readonly kind: 'foreach';
      readonly source: Ast;
      readonly pattern: Pattern;
      readonly start: Ast;
      readonly update: Ast;
      readonly extract: Ast | null;
    }
  | { readonly kind: 'as'; readonly source: Ast; readonly patterns: readonly Pattern[]; readonly body: Ast }
  | { readonly kind: 'def'; readonly definition: Definition; readonly rest: Ast }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Ast[]; readonly at: number }
  | { readonly kind: 'label' | 'break'; readonly name: string; readonly body: Ast | null };

export type Pattern =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'array'; readonly items: readonly Pattern[] }
  | {
      readonly kind: 'object';
      readonly members: readonly { readonly key: Ast; readonly name: string | null; readonly value: Pattern | null }[];
    };

export interface Definition {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Ast;
}

/** A program that jq refuses: its message stands before the program's text. */
export class JqSyntaxError extends Error {
  constructor(
    message: string,
    readonly at = 0,
    /** Where an `if` begins that may lack its end. */
    readonly open: number | null = null,
  ) {
    super(message);
  }
}

interface Token {
  readonly kind: 'name' | 'field' | 'variable' | 'number' | 'string' | 'format' | 'operator' | 'keyword' | 'end';
  readonly text: string;
  readonly parts?: readonly (string | Ast)[];
  /** Where it begins. */
  readonly at: number;
}

const KEYWORDS = new Set(
  'def if then elif else end as reduce foreach try catch label import include and or not __loc__'.split(' '),
);
KEYWORDS.delete('not');
const OPERATOR = /^(?:\?\/\/|\/\/=|\/\/|\|=|\+=|-=|\*=|\/=|%=|==|!=|<=|>=|\.\.|[.[\](){}|,:;=<>+\-*/%?$])/;

function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < source.length;) {
    const rest = source.slice(at);
    const skipped = /^(?:\s+|#[^\n]*)+/.exec(rest)?.[0];
    if (skipped) {
      at += skipped.length;
      continue;
    }
    if (rest.startsWith('"')) {
      const { parts, length } = stringParts(rest);
      tokens.push({ kind: 'string', text: '"', parts, at });
      at += length;
      continue;
    }
    const found =
      match('field', /^\.([A-Za-z_]\w*)/, rest) ??
      match('variable', /^\$((?:[A-Za-z_]\w*::)*[A-Za-z_]\w*)/, rest) ??
      match('format', /^@([A-Za-z0-9]+)/, rest) ??
      match('number', /^((?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?)/, rest) ??
      match('name', /^((?:[A-Za-z_]\w*::)*[A-Za-z_]\w*)/, rest);
    if (found) {
      const isKeyword = found.kind === 'name' && KEYWORDS.has(found.text);
      tokens.push({ kind: isKeyword ? 'keyword' : found.kind, text: found.text, at });
      at += found.length;
      continue;
    }
    const operator = OPERATOR.exec(rest)?.[0];
    if (operator === undefined) throw new JqSyntaxError('syntax error, unexpected INVALID_CHARACTER', at);
    tokens.push({ kind: 'operator', text: operator, at });
    at += operator.length;
  }
  return [...tokens, { kind: 'end', text: '', at: tokens.at(-1)?.at ?? 0 }];
}

function match(
  kind: Token['kind'],
  pattern: RegExp,
  text: string,
): { kind: Token['kind']; text: string; length: number } | null {
  const found = pattern.exec(text);
  return found ? { kind, text: found[1] as string, length: found[0].length } : null;
}

function stringParts(source: string): { parts: (string | Ast)[]; length: number } {
  const parts: (string | Ast)[] = [];
  let text = '';
  for (let i = 1; i < source.length; i++) {
    const character = source.charAt(i);
    if (character === '"') return { parts: [...parts, text], length: i + 1 };
    if (character !== '\\') {
      text += character;
      continue;
    }
    const next = source.charAt(++i);
    if (next === '(') {
      let depth = 1;
      let end = i + 1;
      for (; depth > 0; end++) {
        const inner = source.charAt(end);
        if (inner === '')
          throw new JqSyntaxError(
            'syntax error, unexpected $end, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END',
          );
        if (inner === '"') end += stringParts(source.slice(end)).length - 1;
        else if (inner === '(') depth++;
        else if (inner === ')') depth--;
      }
      parts.push(text, parseJq(source.slice(i + 1, end - 1)));
      text = '';
      i = end - 1;
    } else if (next === 'u') {
      text += String.fromCharCode(Number.parseInt(source.slice(i + 1, i + 5), 16));
      i += 4;
    } else if (entryOf(escapes, next) === undefined)
      throw new JqSyntaxError('syntax error, unexpected INVALID_CHARACTER');
    else text += entryOf(escapes, next);
  }
  throw new JqSyntaxError(
    'syntax error, unexpected $end, expecting QQSTRING_TEXT or QQSTRING_INTERP_START or QQSTRING_END',
  );
}

/** Reads a program. Throws JqSyntaxError. */
export function parseJq(source: string): Ast {
  const parser = new Parser(tokensOf(source));
  return parser.program();
}

const NAMES: Readonly<Record<string, string>> = {
  field: 'FIELD',
  name: 'IDENT',
  number: 'LITERAL',
  string: 'QQSTRING_START',
  format: 'FORMAT',
  end: '$end',
};

/** Binary operators, the loosest first. */
const LEVELS: readonly { readonly operators: readonly string[]; readonly side: 'left' | 'right' | 'none' }[] = [
  { operators: ['//'], side: 'right' },
  { operators: ['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='], side: 'none' },
  { operators: ['or'], side: 'left' },
  { operators: ['and'], side: 'left' },
  { operators: ['==', '!=', '<', '<=', '>', '>='], side: 'none' },
  { operators: ['+', '-'], side: 'left' },
  { operators: ['*', '/', '%'], side: 'left' },
];

class Parser {
  #at = 0;
  /** Where the present `if`s begin. */
  readonly #open: number[] = [];
  constructor(readonly tokens: readonly Token[]) {}

  get #token(): Token {
    return this.tokens[this.#at] as Token;
  }

  #fail(): never {
    const { kind, text } = this.#token;
    const name = kind === 'operator' ? `'${text}'` : kind === 'keyword' ? text : (NAMES[kind] ?? text);
    throw new JqSyntaxError(`syntax error, unexpected ${name}`, this.#token.at, this.#open.at(-1) ?? null);
  }

  #isKind(kind: Token['kind']): boolean {
    return this.#token.kind === kind;
  }

  #is(text: string): boolean {
    const { kind } = this.#token;
    return (kind === 'operator' || kind === 'keyword') && this.#token.text === text;
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  get #startOfLast(): number {
    return this.tokens[this.#at - 1]?.at ?? 0;
  }

  #expect(text: string): void {
    if (!this.#take(text)) this.#fail();
  }

  #next(kind: Token['kind']): string {
    const token = this.#token;
    if (token.kind !== kind) this.#fail();
    this.#at++;
    return token.text;
  }

  program(): Ast {
    if (this.#isKind('end')) return { kind: 'identity' };
    const ast = this.pipe();
    if (!this.#isKind('end')) this.#fail();
    return ast;
  }

  /** Definitions alone, each behind the other. */
  #definition(): Definition {
    this.#expect('def');
    const name = this.#next('name');
    const parameters: string[] = [];
    if (this.#take('(')) {
      do {
        parameters.push(this.#isKind('variable') ? `$${this.#next('variable')}` : this.#next('name'));
      } while (this.#take(';'));
      this.#expect(')');
    }
    this.#expect(':');
    const body = this.pipe();
    this.#expect(';');
    return { name, parameters, body };
  }

  pipe(): Ast {
    if (this.#is('def')) return { kind: 'def', definition: this.#definition(), rest: this.pipe() };
    if (this.#take('label')) {
      const name = this.#next('variable');
      this.#expect('|');
      return { kind: 'label', name, body: this.pipe() };
    }
    const left = this.#comma();
    if (this.#take('as')) {
      const patterns = [this.#pattern()];
      while (this.#take('?//')) patterns.push(this.#pattern());
      this.#expect('|');
      return { kind: 'as', source: left, patterns, body: this.pipe() };
    }
    return this.#take('|') ? { kind: 'pipe', left, right: this.pipe() } : left;
  }

  #comma(): Ast {
    let left = this.#level(0);
    while (this.#take(',')) left = { kind: 'comma', left, right: this.#level(0) };
    return left;
  }

  #level(level: number): Ast {
    const own = LEVELS[level];
    if (!own) return this.#term();
    let left = this.#level(level + 1);
    for (;;) {
      const operator = own.operators.find((text) => this.#is(text));
      if (operator === undefined) return left;
      this.#at++;
      const right = this.#level(own.side === 'right' ? level : level + 1);
      left = { kind: 'binary', operator, left, right };
      if (own.side !== 'left') return left;
    }
  }

  #pattern(): Pattern {
    if (this.#isKind('variable')) return { kind: 'name', name: this.#next('variable') };
    if (this.#take('[')) {
      const items: Pattern[] = [];
      do items.push(this.#pattern());
      while (this.#take(','));
      this.#expect(']');
      return { kind: 'array', items };
    }
    this.#expect('{');
    const members: { key: Ast; name: string | null; value: Pattern | null }[] = [];
    do {
      let name: string | null = null;
      let key: Ast;
      if (this.#isKind('variable')) {
        name = this.#next('variable');
        key = { kind: 'string', parts: [name], format: null };
      } else key = this.#key();
      members.push({ key, name, value: this.#take(':') ? this.#pattern() : null });
    } while (this.#take(','));
    this.#expect('}');
    return { kind: 'object', members };
  }

  #key(): Ast {
    const { kind, text } = this.#token;
    if (kind === 'name' || kind === 'keyword') {
      this.#at++;
      return { kind: 'string', parts: [text], format: null };
    }
    if (kind === 'string' || kind === 'format') return this.#string();
    this.#expect('(');
    const key = this.pipe();
    this.#expect(')');
    return key;
  }

  #string(): Ast {
    const format = this.#isKind('format') ? this.#next('format') : null;
    if (format !== null && !this.#isKind('string')) return { kind: 'format', name: format };
    const { parts = [] } = this.#token;
    this.#next('string');
    return { kind: 'string', parts, format };
  }

  #term(): Ast {
    let term = this.#primary();
    for (;;) {
      const { kind, text } = this.#token;
      if (kind === 'field') {
        this.#at++;
        term = { kind: 'index', of: term, key: { kind: 'string', parts: [text], format: null } };
      } else if (this.#is('.') && this.tokens[this.#at + 1]?.kind === 'string') {
        this.#at++;
        term = { kind: 'index', of: term, key: this.#string() };
      } else if (this.#take('?')) term = { kind: 'try', body: term, handler: null };
      else if (this.#take('[')) term = this.#subscript(term);
      else return term;
    }
  }

  #subscript(of: Ast): Ast {
    if (this.#take(']')) return { kind: 'iterate', of };
    if (this.#take(':')) {
      const to = this.pipe();
      this.#expect(']');
      return { kind: 'slice', of, from: null, to };
    }
    const key = this.pipe();
    if (!this.#take(':')) {
      this.#expect(']');
      return { kind: 'index', of, key };
    }
    const to = this.#is(']') ? null : this.pipe();
    this.#expect(']');
    return { kind: 'slice', of, from: key, to };
  }

  #primary(): Ast {
    const { kind, text } = this.#token;
    switch (kind) {
      case 'number':
        this.#at++;
        return { kind: 'literal', value: Number(text) };
      case 'string':
      case 'format':
        return this.#string();
      case 'field':
        this.#at++;
        return { kind: 'index', of: { kind: 'identity' }, key: { kind: 'string', parts: [text], format: null } };
      case 'variable':
        this.#at++;
        return { kind: 'variable', name: text, at: this.#startOfLast };
      case 'name':
        return this.#call();
      case 'keyword':
        return this.#keyword(text);
      default:
        break;
    }
    if (this.#take('..')) return { kind: 'recurse' };
    if (this.#take('.')) {
      if (this.#isKind('string')) return { kind: 'index', of: { kind: 'identity' }, key: this.#string() };
      return { kind: 'identity' };
    }
    if (this.#take('-')) return { kind: 'negate', of: this.#term() };
    if (this.#take('(')) {
      const inner = this.pipe();
      this.#expect(')');
      return inner;
    }
    if (this.#take('[')) {
      if (this.#take(']')) return { kind: 'array', of: null };
      const inner = this.pipe();
      this.#expect(']');
      return { kind: 'array', of: inner };
    }
    if (this.#take('{')) return this.#object();
    this.#fail();
  }

  #call(): Ast {
    const { at } = this.#token;
    const name = this.#next('name');
    if (name === 'true' || name === 'false') return { kind: 'literal', value: name === 'true' };
    if (name === 'null') return { kind: 'literal', value: null };
    if (name === 'break' && this.#isKind('variable'))
      return { kind: 'break', name: this.#next('variable'), body: null };
    const args: Ast[] = [];
    if (this.#take('(')) {
      do args.push(this.pipe());
      while (this.#take(';'));
      this.#expect(')');
    }
    return { kind: 'call', name, args, at };
  }

  #keyword(text: string): Ast {
    if (text === 'def') return this.pipe();
    this.#at++;
    switch (text) {
      case 'if': {
        this.#open.push((this.tokens[this.#at - 1] as Token).at);
        const condition = this.#condition();
        this.#open.pop();
        return condition;
      }
      case 'try': {
        const body = this.#term();
        return {
          kind: 'try',
          body,
          handler: this.#take('catch') ? this.#term() : { kind: 'call', name: 'empty', args: [], at: 0 },
        };
      }
      case 'reduce':
      case 'foreach': {
        const source = this.#term();
        this.#expect('as');
        const pattern = this.#pattern();
        this.#expect('(');
        const start = this.pipe();
        this.#expect(';');
        const update = this.pipe();
        const extract = text === 'foreach' && this.#take(';') ? this.pipe() : null;
        this.#expect(')');
        return text === 'reduce'
          ? { kind: 'reduce', source, pattern, start, update }
          : { kind: 'foreach', source, pattern, start, update, extract };
      }
      default:
        this.#at--;
        this.#fail();
    }
  }

  #condition(): Ast {
    const test = this.pipe();
    this.#expect('then');
    const yes = this.pipe();
    if (this.#take('elif')) return { kind: 'if', test, yes, no: this.#condition() };
    if (!this.#take('else')) this.#fail();
    const no = this.pipe();
    this.#expect('end');
    return { kind: 'if', test, yes, no };
  }

  #object(): Ast {
    const members: { key: Ast; value: Ast }[] = [];
    while (!this.#take('}')) {
      if (members.length > 0) this.#expect(',');
      if (this.#isKind('variable')) {
        const name = this.#next('variable');
        members.push({
          key: { kind: 'string', parts: [name], format: null },
          value: { kind: 'variable', name, at: this.#startOfLast },
        });
        continue;
      }
      const key = this.#key();
      if (!this.#take(':')) {
        members.push({ key, value: { kind: 'index', of: { kind: 'identity' }, key } });
        continue;
      }
      // A value is a term, or several joined by `|`.
      let value = this.#value();
      while (this.#take('|')) value = { kind: 'pipe', left: value, right: this.#value() };
      members.push({ key, value });
    }
    return { kind: 'object', members };
  }

  #value(): Ast {
    return this.#level(2);
  }
}
