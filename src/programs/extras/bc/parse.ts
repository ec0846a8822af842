export type Node =
  | { readonly kind: 'number'; readonly text: string }
  | { readonly kind: 'name'; readonly name: string; readonly index: Node | null }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Node[] }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Node; readonly right: Node }
  | { readonly kind: 'negate' | 'not'; readonly of: Node }
  | { readonly kind: 'assign'; readonly operator: string; readonly target: Node; readonly value: Node }
  | { readonly kind: 'step'; readonly target: Node; readonly by: 1 | -1; readonly isPrefix: boolean };

export type Command =
  | { readonly kind: 'value'; readonly of: Node; readonly prints: boolean }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'print'; readonly parts: readonly (string | Node)[] }
  | { readonly kind: 'block'; readonly body: readonly Command[] }
  | { readonly kind: 'if'; readonly test: Node; readonly yes: Command; readonly no: Command | null }
  | {
      readonly kind: 'loop';
      readonly start: Node | null;
      readonly test: Node | null;
      readonly step: Node | null;
      readonly body: Command;
    }
  | { readonly kind: 'break' | 'continue' | 'quit' }
  | { readonly kind: 'return'; readonly value: Node | null }
  | {
      readonly kind: 'define';
      readonly name: string;
      readonly parameters: readonly string[];
      readonly locals: readonly string[];
      readonly body: Command;
    };

/** `incomplete`: more lines may complete it. */
export class BcSyntaxError extends Error {
  constructor(
    readonly incomplete: boolean,
    /** It is seen with the end of the line, which counts as the next one. */
    readonly atLineEnd = false,
  ) {
    super('syntax error');
  }
}

const TOKEN =
  /\s*(?:\/\*[\s\S]*?\*\/|#[^\n]*|\\\n)*[ \t]*(?:([\dA-F]*\.?[\dA-F]+|[\dA-F]+\.)|([a-z][a-z\d_]*)|"([^"]*)"|(\+\+|--|&&|\|\||[-+*/%^=<>!]=|[-+*/%^=<>!(){}[\],;.]|\n))/y;
const KEYWORDS = new Set('if else while for break continue quit halt return define auto print'.split(' '));

interface Token {
  readonly kind: 'number' | 'name' | 'keyword' | 'text' | 'operator' | 'end';
  readonly text: string;
}

function tokensOf(source: string): Token[] {
  const tokens: Token[] = [];
  const plain = source
    .replace(/\/\*[\s\S]*?\*\//g, ' ')
    .replace(/#[^\n]*/g, '')
    .replace(/\\\n/g, '');
  const token = new RegExp(TOKEN.source.replace('\\s*(?:\\/\\*[\\s\\S]*?\\*\\/|#[^\\n]*|\\\\\\n)*', ''), 'y');
  for (let at = 0; at < plain.length; at = token.lastIndex) {
    if (/^[ \t]*$/.test(plain.slice(at))) break;
    token.lastIndex = at;
    const match = token.exec(plain);
    if (!match) throw new BcSyntaxError(false);
    const [, number, name, text, operator] = match;
    if (number !== undefined) tokens.push({ kind: 'number', text: number });
    else if (name !== undefined) tokens.push({ kind: KEYWORDS.has(name) ? 'keyword' : 'name', text: name });
    else if (text !== undefined) tokens.push({ kind: 'text', text });
    else tokens.push({ kind: 'operator', text: operator ?? '' });
  }
  return [...tokens, { kind: 'end', text: '' }];
}

const LEVELS: readonly (readonly string[])[] = [
  ['||'],
  ['&&'],
  [],
  ['<', '<=', '>', '>=', '==', '!='],
  [],
  ['+', '-'],
  ['*', '/', '%'],
];

/** Reads commands from lines. Throws BcSyntaxError. */
export function parseBc(source: string): Command[] {
  return new Parser(tokensOf(source)).all();
}

class Parser {
  #at = 0;
  constructor(readonly tokens: readonly Token[]) {}

  get #token(): Token {
    return this.tokens[this.#at] as Token;
  }

  #is(...texts: string[]): boolean {
    const { kind, text } = this.#token;
    return (kind === 'operator' || kind === 'keyword') && texts.includes(text);
  }

  #isKind(kind: Token['kind']): boolean {
    return this.#token.kind === kind;
  }

  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#at++;
    return true;
  }

  #fail(): never {
    throw new BcSyntaxError(this.#isKind('end'), this.#is('\n'));
  }

  #expect(text: string): void {
    if (!this.#take(text)) this.#fail();
  }

  #lines(): void {
    while (this.#is('\n')) this.#at++;
  }

  all(): Command[] {
    const found: Command[] = [];
    for (;;) {
      while (this.#is('\n', ';')) this.#at++;
      if (this.#isKind('end')) return found;
      found.push(this.#command());
      if (!this.#is('\n', ';') && !this.#isKind('end')) throw new BcSyntaxError(false);
    }
  }

  #command(): Command {
    if (this.#isKind('text')) return { kind: 'text', text: this.#next() };
    if (this.#take('{')) {
      const body: Command[] = [];
      for (;;) {
        while (this.#is('\n', ';')) this.#at++;
        if (this.#take('}')) return { kind: 'block', body };
        body.push(this.#command());
        if (!this.#is('\n', ';', '}')) this.#fail();
      }
    }
    if (!this.#isKind('keyword')) {
      const of = this.#expression();
      return { kind: 'value', of, prints: of.kind !== 'assign' };
    }
    const word = this.#next();
    switch (word) {
      case 'if': {
        const test = this.#test();
        this.#lines();
        const yes = this.#command();
        const back = this.#at;
        this.#lines();
        if (this.#take('else')) {
          this.#lines();
          return { kind: 'if', test, yes, no: this.#command() };
        }
        this.#at = back;
        return { kind: 'if', test, yes, no: null };
      }
      case 'while': {
        const test = this.#test();
        this.#lines();
        return { kind: 'loop', start: null, test, step: null, body: this.#command() };
      }
      case 'for': {
        this.#expect('(');
        const part = (end: string) => {
          const value = this.#is(end) ? null : this.#expression();
          this.#expect(end);
          return value;
        };
        const [start, test, step] = [part(';'), part(';'), part(')')];
        this.#lines();
        return { kind: 'loop', start, test, step, body: this.#command() };
      }
      case 'break':
      case 'continue':
        return { kind: word };
      case 'quit':
      case 'halt':
        return { kind: 'quit' };
      case 'return': {
        const ends = this.#is('\n', ';', '}') || this.#isKind('end');
        return { kind: 'return', value: ends ? null : this.#expression() };
      }
      case 'print': {
        const parts: (string | Node)[] = [];
        do parts.push(this.#isKind('text') ? this.#next() : this.#expression());
        while (this.#take(','));
        return { kind: 'print', parts };
      }
      case 'define':
        return this.#definition();
      default:
        throw new BcSyntaxError(false);
    }
  }

  #next(): string {
    const { text } = this.#token;
    this.#at++;
    return text;
  }

  #test(): Node {
    this.#expect('(');
    const test = this.#expression();
    this.#expect(')');
    return test;
  }

  #names(): string[] {
    const names: string[] = [];
    while (this.#isKind('name')) {
      const name = this.#next();
      names.push(this.#take('[') ? `${name}[]` : name);
      if (names.at(-1)?.endsWith(']')) this.#expect(']');
      if (!this.#take(',')) break;
    }
    return names;
  }

  #definition(): Command {
    if (!this.#isKind('name')) this.#fail();
    const name = this.#next();
    this.#expect('(');
    const parameters = this.#names();
    this.#expect(')');
    this.#lines();
    if (!this.#is('{')) this.#fail();
    const start = this.#at;
    this.#at++;
    while (this.#is('\n', ';')) this.#at++;
    let locals: string[] = [];
    if (this.#take('auto')) locals = this.#names();
    else this.#at = start + 1;
    // What follows is a block whose opening brace was passed already.
    const body: Command[] = [];
    for (;;) {
      while (this.#is('\n', ';')) this.#at++;
      if (this.#take('}')) return { kind: 'define', name, parameters, locals, body: { kind: 'block', body } };
      body.push(this.#command());
      if (!this.#is('\n', ';', '}')) this.#fail();
    }
  }

  #expression(level = 0): Node {
    // Levels that are empty stand for operators with one side: `!`, and assignments.
    if (level === 2) {
      if (this.#take('!')) return { kind: 'not', of: this.#expression(2) };
      return this.#expression(3);
    }
    if (level === 4) {
      const left = this.#expression(5);
      const { kind, text } = this.#token;
      const assigns = kind === 'operator' && /^[-+*/%^]?=$/.test(text) && left.kind === 'name';
      if (!assigns) return left;
      this.#at++;
      return { kind: 'assign', operator: text.slice(0, -1), target: left, value: this.#expression(4) };
    }
    const operators = LEVELS[level];
    if (!operators) return this.#power();
    let left = this.#expression(level + 1);
    while (this.#is(...operators)) {
      const operator = this.#next();
      left = { kind: 'binary', operator, left, right: this.#expression(level + 1) };
    }
    return left;
  }

  #power(): Node {
    if (this.#take('-')) return { kind: 'negate', of: this.#power() };
    const left = this.#primary();
    return this.#take('^') ? { kind: 'binary', operator: '^', left, right: this.#power() } : left;
  }

  #primary(): Node {
    if (this.#isKind('number')) return { kind: 'number', text: this.#next() };
    if (this.#take('(')) {
      const inner = this.#expression();
      this.#expect(')');
      // Parentheses make an assignment a value that is printed.
      return { kind: 'binary', operator: '+', left: inner, right: { kind: 'number', text: '0' } };
    }
    if (this.#is('++', '--')) {
      const by = this.#next() === '++' ? 1 : -1;
      return { kind: 'step', target: this.#primary(), by, isPrefix: true };
    }
    if (this.#take('.')) return { kind: 'name', name: 'last', index: null };
    if (!this.#isKind('name')) this.#fail();
    const name = this.#next();
    if (this.#take('(')) {
      const args: Node[] = [];
      while (!this.#is(')')) {
        args.push(this.#expression());
        if (!this.#take(',')) break;
      }
      this.#expect(')');
      return { kind: 'call', name, args };
    }
    let index: Node | null = null;
    if (this.#take('[')) {
      index = this.#expression();
      this.#expect(']');
    }
    const target: Node = { kind: 'name', name, index };
    if (!this.#is('++', '--')) return target;
    return { kind: 'step', target, by: this.#next() === '++' ? 1 : -1, isPrefix: false };
  }
}
