import { entryOf } from '../../../kernel/records';
import { posixRegex, RegexError } from '../../../shell/posix-regex';
import type { AwkFunction, AwkProgram, Expression, Rule, Statement, Target, Variable } from './ast';
import { builtins, Lexer, type Token } from './lexer';

/** Reads a program. Throws AwkSyntaxError. */
export function parseProgram(text: string, origin = 'cmd. line'): AwkProgram {
  return new Parser(new Lexer(text, origin)).program();
}

interface Limits {
  /** `>` ends the expression: it is a redirection. */
  readonly noGreater?: boolean;
}

const SPECIAL: readonly string[] = ['BEGIN', 'END', 'BEGINFILE', 'ENDFILE'];
const ASSIGNMENTS = /^(?:=|\+=|-=|\*=|\/=|%=|\^=|\*\*=)$/;

class Parser {
  #token: Token;
  #parameters: readonly string[] = [];

  constructor(readonly lexer: Lexer) {
    this.#token = lexer.read(0);
  }

  program(): AwkProgram {
    const rules: Rule[] = [];
    const functions = new Map<string, AwkFunction>();
    this.#terminators();
    while (this.#token.kind !== 'end') {
      if (this.#isWord('function') || this.#isWord('func')) {
        const made = this.#function();
        functions.set(made.name, made);
      } else rules.push(this.#rule());
      this.#terminators();
    }
    return { rules, functions };
  }

  // Tokens

  #advance(): Token {
    const token = this.#token;
    this.#token = this.lexer.read(token.end);
    return token;
  }

  #is(operator: string): boolean {
    return this.#token.kind === 'operator' && this.#token.text === operator;
  }

  #isWord(keyword: string): boolean {
    return this.#token.kind === 'keyword' && this.#token.text === keyword;
  }

  #take(operator: string): boolean {
    if (!this.#is(operator)) return false;
    this.#advance();
    return true;
  }

  #expect(operator: string): void {
    if (!this.#take(operator)) this.#fail();
  }

  #fail(): never {
    const { kind, at } = this.#token;
    throw this.lexer.error(
      at,
      kind === 'end' || kind === 'newline' ? 'unexpected newline or end of string' : 'syntax error',
    );
  }

  #newlines(): void {
    while (this.#token.kind === 'newline') this.#advance();
  }

  #terminators(): void {
    while (this.#token.kind === 'newline' || this.#is(';')) this.#advance();
  }

  get #line(): number {
    return this.lexer.lineAt(this.#token.at);
  }

  // Rules

  #function(): AwkFunction {
    this.#advance();
    if (this.#token.kind !== 'name') this.#fail();
    const name = this.#advance().text;
    this.#expect('(');
    const parameters: string[] = [];
    while (this.#token.kind === 'name') {
      parameters.push(this.#advance().text);
      if (!this.#take(',')) break;
      this.#newlines();
    }
    this.#expect(')');
    this.#newlines();
    this.#parameters = parameters;
    const body = this.#block();
    this.#parameters = [];
    return { name, parameters, body };
  }

  #rule(): Rule {
    const { text, kind } = this.#token;
    if (kind === 'keyword' && SPECIAL.includes(text)) {
      this.#advance();
      if (!this.#is('{')) this.#fail();
      return { when: text as Rule['when'], from: null, to: null, body: this.#block() };
    }
    const from = this.#is('{') ? null : this.#expression();
    let to: Expression | null = null;
    if (from && this.#take(',')) {
      this.#newlines();
      to = this.#expression();
    }
    const body = this.#is('{') ? this.#block() : null;
    if (!body && this.#token.kind !== 'end' && this.#token.kind !== 'newline' && !this.#is(';')) this.#fail();
    return { when: 'record', from, to, body };
  }

  // Statements

  #block(): Statement {
    const line = this.#line;
    this.#expect('{');
    const body = this.#statements(() => this.#is('}'));
    this.#advance();
    return { kind: 'block', body, line };
  }

  #statements(isEnd: () => boolean): Statement[] {
    const body: Statement[] = [];
    this.#terminators();
    while (!isEnd()) {
      if (this.#token.kind === 'end') this.#fail();
      body.push(this.#statement());
      this.#terminators();
    }
    return body;
  }

  /** What ends a simple statement; `}` and `else` are left for whoever comes next. */
  #finish(): void {
    if (this.#token.kind === 'newline' || this.#is(';')) this.#advance();
    else if (!this.#is('}') && !this.#isWord('else')) this.#fail();
  }

  #body(): Statement {
    this.#newlines();
    if (this.#is(';')) {
      const line = this.#line;
      this.#advance();
      return { kind: 'block', body: [], line };
    }
    return this.#statement();
  }

  #statement(): Statement {
    const line = this.#line;
    if (this.#is('{')) return this.#block();
    if (this.#token.kind !== 'keyword') return this.#finished(this.#simple());
    switch (this.#token.text) {
      case 'if': {
        this.#advance();
        const test = this.#test();
        const yes = this.#body();
        const back = this.#token;
        this.#terminators();
        if (!this.#isWord('else')) {
          this.#token = back;
          return { kind: 'if', test, yes, no: null, line };
        }
        this.#advance();
        return { kind: 'if', test, yes, no: this.#body(), line };
      }
      case 'while': {
        this.#advance();
        const test = this.#test();
        return { kind: 'while', test, body: this.#body(), isFirst: true, line };
      }
      case 'do': {
        this.#advance();
        const body = this.#body();
        this.#terminators();
        if (!this.#isWord('while')) this.#fail();
        this.#advance();
        const test = this.#test();
        return this.#finished({ kind: 'while', test, body, isFirst: false, line });
      }
      case 'for':
        this.#advance();
        return this.#for(line);
      case 'switch':
        this.#advance();
        return this.#switch(line);
      default:
        return this.#finished(this.#simple());
    }
  }

  #finished(statement: Statement): Statement {
    this.#finish();
    return statement;
  }

  #test(): Expression {
    this.#expect('(');
    const test = this.#expression();
    this.#expect(')');
    return test;
  }

  #for(line: number): Statement {
    this.#expect('(');
    const back = this.#token;
    if (this.#token.kind === 'name') {
      const key = this.#variable(this.#advance().text);
      if (this.#isWord('in')) {
        this.#advance();
        if (this.#token.kind === 'name') {
          const array = this.#variable(this.#advance().text);
          if (this.#take(')')) return { kind: 'each', key, array, body: this.#body(), line };
        }
      }
      this.#token = back;
    }
    const start = this.#is(';') ? null : this.#simple();
    this.#expect(';');
    this.#newlines();
    const test = this.#is(';') ? null : this.#expression();
    this.#expect(';');
    this.#newlines();
    const step = this.#is(')') ? null : this.#simple();
    this.#expect(')');
    return { kind: 'for', start, test, step, body: this.#body(), line };
  }

  #switch(line: number): Statement {
    const value = this.#test();
    this.#newlines();
    this.#expect('{');
    this.#newlines();
    const cases: { value: Expression | null; body: readonly Statement[] }[] = [];
    while (!this.#take('}')) {
      const isDefault = this.#isWord('default');
      if (!isDefault && !this.#isWord('case')) this.#fail();
      this.#advance();
      const wanted = isDefault ? null : this.#unary();
      this.#expect(':');
      const body = this.#statements(() => this.#is('}') || this.#isWord('case') || this.#isWord('default'));
      cases.push({ value: wanted, body });
    }
    return { kind: 'switch', value, cases, line };
  }

  #simple(): Statement {
    const line = this.#line;
    const { kind, text } = this.#token;
    if (kind !== 'keyword' || text === 'getline') return { kind: 'expression', value: this.#expression(), line };
    switch (text) {
      case 'print':
      case 'printf':
        this.#advance();
        return this.#print(text === 'printf', line);
      case 'delete': {
        this.#advance();
        const name = this.#advance();
        if (name.kind !== 'name') this.#fail();
        const array = this.#variable(name.text);
        return { kind: 'delete', array, subscripts: this.#take('[') ? this.#subscripts() : null, line };
      }
      case 'next':
      case 'nextfile':
      case 'break':
      case 'continue':
        this.#advance();
        return { kind: text, line };
      case 'exit':
      case 'return': {
        this.#advance();
        const ends = this.#token.kind === 'newline' || this.#token.kind === 'end' || this.#is(';') || this.#is('}');
        return { kind: text, value: ends ? null : this.#expression(), line };
      }
      default:
        this.#fail();
    }
  }

  #print(isFormatted: boolean, line: number): Statement {
    const ends = () =>
      this.#token.kind === 'newline' ||
      this.#token.kind === 'end' ||
      ['>', '>>', '|', ';', '}'].some((text) => this.#is(text));
    let args: Expression[] | null = null;
    if (this.#is('(')) {
      const back = this.#token;
      this.#advance();
      args = this.#list(')');
      // `print (1)(2)` and `print (1) + 2` go on: the parentheses belonged to the first argument.
      if (!this.#take(')')) this.#fail();
      if (!ends()) {
        this.#token = back;
        args = null;
      }
    }
    args ??= ends() ? [] : this.#list(null, { noGreater: true });
    if (isFormatted && args.length === 0) this.#fail();
    const operator = (['>', '>>', '|'] as const).find((text) => this.#is(text));
    if (operator === undefined) return { kind: 'print', isFormatted, args, redirection: null, line };
    this.#advance();
    const target = this.#concatenation();
    return { kind: 'print', isFormatted, args, redirection: { operator, target }, line };
  }

  #list(close: string | null, limits: Limits = {}): Expression[] {
    const list: Expression[] = [];
    this.#newlines();
    if (close !== null && this.#is(close)) return list;
    do {
      this.#newlines();
      list.push(this.#expression(limits));
      if (close !== null) this.#newlines();
    } while (this.#take(','));
    return list;
  }

  // Expressions, from the loosest operator to the tightest

  #expression(limits: Limits = {}): Expression {
    const left = this.#choice(limits);
    if (this.#token.kind !== 'operator' || !ASSIGNMENTS.test(this.#token.text) || !isTarget(left)) return left;
    const operator = this.#advance().text;
    this.#newlines();
    return { kind: 'assign', operator, target: left, value: this.#expression(limits) };
  }

  #choice(limits: Limits): Expression {
    const test = this.#or(limits);
    if (!this.#is('?')) return test;
    this.#advance();
    this.#newlines();
    const yes = this.#expression(limits);
    this.#newlines();
    this.#expect(':');
    this.#newlines();
    return { kind: 'choice', test, yes, no: this.#expression(limits) };
  }

  #or(limits: Limits): Expression {
    let left = this.#and(limits);
    while (this.#take('||')) {
      this.#newlines();
      left = { kind: 'or', left, right: this.#and(limits) };
    }
    return left;
  }

  #and(limits: Limits): Expression {
    let left = this.#in(limits);
    while (this.#take('&&')) {
      this.#newlines();
      left = { kind: 'and', left, right: this.#in(limits) };
    }
    return left;
  }

  #in(limits: Limits): Expression {
    let left = this.#match(limits);
    while (this.#isWord('in')) {
      this.#advance();
      left = { kind: 'in', subscripts: [left], array: this.#arrayName() };
    }
    return left;
  }

  #arrayName(): Variable {
    if (this.#token.kind !== 'name') this.#fail();
    return this.#variable(this.#advance().text);
  }

  #match(limits: Limits): Expression {
    let left = this.#comparison(limits);
    while (this.#is('~') || this.#is('!~')) {
      const negated = this.#advance().text === '!~';
      const right = this.#comparison(limits);
      // `! x ~ y` asks whether x doesn't match.
      left =
        left.kind === 'unary' && left.operator === '!'
          ? { ...left, operand: { kind: 'match', negated, left: left.operand, right } }
          : { kind: 'match', negated, left, right };
    }
    return left;
  }

  #comparison(limits: Limits): Expression {
    const left = this.#concatenation();
    const { kind, text } = this.#token;
    if (kind !== 'operator' || !/^(?:<|<=|==|!=|>|>=)$/.test(text) || (text === '>' && limits.noGreater)) return left;
    this.#advance();
    return { kind: 'binary', operator: text, left, right: this.#concatenation() };
  }

  #concatenation(): Expression {
    let left = this.#additive();
    for (;;) {
      if (this.#is('|') || this.#is('|&')) {
        const next = this.lexer.read(this.#token.end);
        if (next.text !== 'getline') return left;
        this.#advance();
        this.#advance();
        left = { kind: 'getline', from: 'command', source: left, target: this.#getlineTarget() };
      } else if (this.#startsOperand()) left = { kind: 'binary', operator: ' ', left, right: this.#additive() };
      else return left;
    }
  }

  #startsOperand(): boolean {
    const { kind, text } = this.#token;
    if (kind === 'operator') return ['$', '(', '++', '--', '-', '+'].includes(text);
    return kind === 'number' || kind === 'string' || kind === 'name' || kind === 'builtin';
  }

  #additive(): Expression {
    let left = this.#multiplicative();
    while (this.#is('+') || this.#is('-')) {
      const operator = this.#advance().text;
      left = { kind: 'binary', operator, left, right: this.#multiplicative() };
    }
    return left;
  }

  #multiplicative(): Expression {
    let left = this.#unary();
    while (this.#is('*') || this.#is('/') || this.#is('%')) {
      const { text: operator, at } = this.#advance();
      const right = this.#unary();
      if (operator !== '*' && right.kind === 'number' && right.value === 0)
        throw this.lexer.problem(at, `division by zero attempted${operator === '%' ? " in `%'" : ''}`);
      left = { kind: 'binary', operator, left, right };
    }
    return left;
  }

  #unary(): Expression {
    const operator = (['!', '-', '+'] as const).find((text) => this.#is(text));
    if (operator === undefined) return this.#power();
    this.#advance();
    return { kind: 'unary', operator, operand: this.#unary() };
  }

  #power(): Expression {
    const left = this.#postfix();
    if (!this.#is('^') && !this.#is('**')) return left;
    this.#advance();
    // The right side may have a sign, and binds to the right.
    const right = this.#is('-') || this.#is('+') || this.#is('!') ? this.#unary() : this.#power();
    return { kind: 'binary', operator: '^', left, right };
  }

  #postfix(): Expression {
    const by = this.#is('++') ? 1 : this.#is('--') ? -1 : null;
    if (by !== null) {
      this.#advance();
      const target = this.#primary();
      if (!isTarget(target)) this.#fail();
      return { kind: 'step', target, by, isPrefix: true };
    }
    const value = this.#primary();
    if (!isTarget(value) || (!this.#is('++') && !this.#is('--'))) return value;
    return { kind: 'step', target: value, by: this.#advance().text === '++' ? 1 : -1, isPrefix: false };
  }

  #primary(): Expression {
    const token = this.#token;
    if (this.#is('/') || this.#is('/=')) {
      const regex = this.lexer.regex(token.at);
      try {
        posixRegex(regex.text, { extended: true, escapes: 'awk' });
      } catch (error) {
        if (!(error instanceof RegexError)) throw error;
        throw this.lexer.problem(token.at, `${error.message}: /${regex.text}/`);
      }
      this.#token = this.lexer.read(regex.end);
      return { kind: 'regex', source: regex.text };
    }
    switch (token.kind) {
      case 'number':
        this.#advance();
        return {
          kind: 'number',
          value: /^0[0-7]+$/.test(token.text) ? Number.parseInt(token.text, 8) : Number(token.text),
        };
      case 'string':
        this.#advance();
        return { kind: 'string', value: token.text };
      case 'name':
        return this.#named();
      case 'builtin':
        return this.#builtin();
      case 'keyword':
        if (token.text !== 'getline') this.#fail();
        this.#advance();
        return this.#getline();
      default:
        break;
    }
    if (this.#take('$')) {
      const by = this.#is('++') || this.#is('--') || this.#is('-') ? this.#unary() : this.#primary();
      return { kind: 'field', index: by };
    }
    if (!this.#take('(')) this.#fail();
    const inner = this.#list(')');
    if (inner.length === 0) this.#fail();
    this.#expect(')');
    if (inner.length === 1) return { kind: 'group', inner: inner[0] as Expression };
    if (!this.#isWord('in')) this.#fail();
    this.#advance();
    return { kind: 'in', subscripts: inner, array: this.#arrayName() };
  }

  #variable(name: string): Variable {
    return { kind: 'variable', name, slot: this.#parameters.indexOf(name) };
  }

  #subscripts(): Expression[] {
    const subscripts = this.#list(']');
    this.#expect(']');
    return subscripts;
  }

  #named(): Expression {
    const { text, end } = this.#advance();
    if (this.#is('(') && this.#token.at === end) {
      this.#advance();
      const args = this.#list(')');
      this.#expect(')');
      return { kind: 'call', name: text, args, isBuiltin: false };
    }
    const variable = this.#variable(text);
    return this.#take('[') ? { kind: 'element', array: variable, subscripts: this.#subscripts() } : variable;
  }

  #builtin(): Expression {
    const { text } = this.#advance();
    const [least, most] = entryOf(builtins, text) as readonly [number, number];
    if (!this.#is('(')) {
      if (text === 'length') return { kind: 'call', name: text, args: [], isBuiltin: true };
      this.#fail();
    }
    this.#advance();
    const args = this.#list(')');
    if (args.length < least || args.length > most)
      throw this.lexer.error(this.#token.at, `${args.length} is invalid as number of arguments for ${text}`);
    this.#expect(')');
    return { kind: 'call', name: text, args, isBuiltin: true };
  }

  #getlineTarget(): Target | null {
    const { kind } = this.#token;
    if (kind !== 'name' && !this.#is('$')) return null;
    const target = this.#primary();
    if (!isTarget(target)) this.#fail();
    return target;
  }

  #getline(): Expression {
    const target = this.#getlineTarget();
    if (!this.#take('<')) return { kind: 'getline', from: 'main', source: null, target };
    return { kind: 'getline', from: 'file', source: this.#postfix(), target };
  }
}

function isTarget(expression: Expression): expression is Target {
  return expression.kind === 'variable' || expression.kind === 'element' || expression.kind === 'field';
}
