import type { Argument, Block, Definition, Hole, Loop, Node, Parameter } from './ast';
import { tokenize } from './lexer';
import { formatStart, holeEnd, unescaped } from './quotes';
import { TokenReader } from './token-reader';

/** Operators between two values, from the weakest to the strongest. */
const LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['^'],
  ['&'],
  ['<<', '>>'],
  ['+', '-'],
  ['*', '/', '//', '%', '@'],
];
const COMPARISONS: readonly string[] = ['<', '>', '==', '!=', '<=', '>='];

export class ExpressionParser extends TokenReader {
  /** Whether a `yield` stands in the function that is being read. */
  #yields = false;

  /** One, or a tuple without brackets. */
  protected expressions(): Node {
    const first = this.#starred();
    if (!this.is(',')) return first;
    const items = [first];
    while (this.take(',')) {
      const { kind, text } = this.token;
      if (kind === 'newline' || (kind === 'operator' && /^[=:)\]};]$/.test(text))) break;
      items.push(this.#starred());
    }
    return { kind: 'tuple', items };
  }

  #starred(): Node {
    return this.take('*') ? { kind: 'star', value: this.#operation(0) } : this.expression();
  }

  protected targets(): Node {
    const one = (): Node => (this.take('*') ? { kind: 'star', value: this.postfix() } : this.postfix());
    const first = one();
    if (!this.is(',')) return first;
    const items = [first];
    while (this.take(',') && !this.is('in')) items.push(one());
    return { kind: 'tuple', items };
  }

  protected expression(): Node {
    if (this.take('yield')) {
      this.#yields = true;
      const isFrom = this.take('from');
      const isBare = this.token.kind === 'newline' || this.is(')') || this.is(';');
      return { kind: 'yield', isFrom, value: isBare ? null : this.expressions() };
    }
    if (this.take('lambda')) {
      const parameters = this.parameters(':', false);
      this.expect(':');
      const { line } = this.token;
      const body = (): Block => [{ kind: 'return', line, value: this.expression() }];
      return { kind: 'lambda', definition: this.function('<lambda>', parameters, body) };
    }
    const value = this.#either();
    if (value.kind === 'name' && this.take(':=')) return { kind: 'assign', name: value.name, value: this.expression() };
    if (!this.take('if')) return value;
    const test = this.#either();
    this.expect('else');
    return { kind: 'if', test, yes: value, no: this.expression() };
  }

  #either(): Node {
    let left = this.#both();
    while (this.take('or')) left = { kind: 'or', left, right: this.#both() };
    return left;
  }

  #both(): Node {
    let left = this.#negation();
    while (this.take('and')) left = { kind: 'and', left, right: this.#negation() };
    return left;
  }

  #negation(): Node {
    if (this.take('not')) return { kind: 'unary', operator: 'not', value: this.#negation() };
    const left = this.#operation(0);
    const rest: [string, Node][] = [];
    for (;;) {
      const { kind, text } = this.token;
      let operator: string | null = null;
      if (kind === 'operator' && COMPARISONS.includes(text)) operator = text;
      else if (this.is('in') || this.is('is')) operator = text;
      else if (this.is('not') && this.tokens[this.at + 1]?.text === 'in') {
        this.at++;
        operator = 'not in';
      }
      if (operator === null) break;
      this.at++;
      if (operator === 'is' && this.take('not')) operator = 'is not';
      rest.push([operator, this.#operation(0)]);
    }
    return rest.length === 0 ? left : { kind: 'compare', left, rest };
  }

  #operation(level: number): Node {
    const operators = LEVELS[level];
    if (!operators) return this.#signed();
    let left = this.#operation(level + 1);
    while (this.token.kind === 'operator' && operators.includes(this.token.text)) {
      const operator = this.token.text;
      this.at++;
      left = { kind: 'binary', operator, left, right: this.#operation(level + 1) };
    }
    return left;
  }

  #signed(): Node {
    for (const operator of ['-', '+', '~']) {
      if (this.take(operator)) return { kind: 'unary', operator, value: this.#signed() };
    }
    const left = this.postfix();
    return this.take('**') ? { kind: 'binary', operator: '**', left, right: this.#signed() } : left;
  }

  protected postfix(): Node {
    let value = this.#atom();
    for (;;) {
      if (this.take('(')) value = { kind: 'call', callee: value, args: this.arguments() };
      else if (this.take('.')) value = { kind: 'attribute', value, name: this.name() };
      else if (this.take('[')) {
        value = { kind: 'item', value, index: this.#index() };
        this.expect(']');
      } else return value;
    }
  }

  #index(): Node {
    const items: Node[] = [];
    do {
      if (this.is(']')) break;
      const from = this.is(':') ? null : this.expression();
      if (!this.take(':')) {
        items.push(from as Node);
        continue;
      }
      const isEnd = () => this.is(']') || this.is(':') || this.is(',');
      const to = isEnd() ? null : this.expression();
      const step = this.take(':') && !isEnd() ? this.expression() : null;
      items.push({ kind: 'slice', from, to, step });
    } while (this.take(','));
    return items.length === 1 ? (items[0] as Node) : { kind: 'tuple', items };
  }

  /** Up to the closing bracket. */
  protected arguments(): Argument[] {
    const all: Argument[] = [];
    while (!this.take(')')) {
      if (this.take('**')) all.push({ name: '**', value: this.expression() });
      else if (this.take('*')) all.push({ name: '*', value: this.expression() });
      else if (this.token.kind === 'name' && this.tokens[this.at + 1]?.text === '=') {
        const name = this.name();
        this.expect('=');
        all.push({ name, value: this.expression() });
      } else {
        const value = this.expression();
        const isGenerator = this.is('for');
        all.push({ name: null, value: isGenerator ? this.#comprehension('generator', value, null) : value });
      }
      if (!this.take(',') && !this.is(')')) this.fail();
    }
    return all;
  }

  #comprehension(type: 'list' | 'set' | 'dict' | 'generator', item: Node, value: Node | null): Node {
    const loops: Loop[] = [];
    while (this.take('for')) {
      const target = this.targets();
      this.expect('in');
      const source = this.#either();
      const tests: Node[] = [];
      while (this.take('if')) tests.push(this.#either());
      loops.push({ target, source, tests });
    }
    return { kind: 'comprehension', type, item, value, loops };
  }

  #atom(): Node {
    const { kind, text } = this.token;
    if (kind === 'string') return this.#strings();
    if (kind === 'number') {
      this.at++;
      const digits = text.replaceAll('_', '');
      if (/^\d+$|^0[xXoObB]/.test(digits)) {
        if (/^0\d*[1-9]/.test(digits)) {
          this.at--;
          this.fail('leading zeros in decimal integer literals are not permitted; use an 0o prefix for octal integers');
        }
        return { kind: 'constant', value: BigInt(digits) };
      }
      return { kind: 'constant', value: Number(digits) };
    }
    if (kind === 'name') {
      if (text === 'None' || text === 'True' || text === 'False') {
        this.at++;
        return { kind: 'constant', value: text === 'None' ? null : text === 'True' };
      }
      return { kind: 'name', name: this.name() };
    }
    if (this.take('...')) return { kind: 'ellipsis' };
    if (this.take('(')) {
      if (this.take(')')) return { kind: 'tuple', items: [] };
      const value = this.expressions();
      const whole = this.is('for') ? this.#comprehension('generator', value, null) : value;
      this.expect(')');
      return whole;
    }
    if (this.take('[')) return this.#items(']', 'list');
    if (this.take('{')) return this.#braces();
    this.fail();
  }

  #items(end: string, kind: 'list' | 'set', first?: Node): Node {
    const items = first ? [first] : [];
    if (first) this.take(',');
    while (!this.take(end)) {
      const item = this.#starred();
      if (items.length === 0 && this.is('for')) {
        const all = this.#comprehension(kind, item, null);
        this.expect(end);
        return all;
      }
      items.push(item);
      if (!this.take(',') && !this.is(end)) this.fail();
    }
    return { kind, items };
  }

  #braces(): Node {
    const entries: [Node | null, Node][] = [];
    while (!this.take('}')) {
      if (this.take('**')) entries.push([null, this.expression()]);
      else {
        const key = this.#starred();
        if (entries.length === 0 && !this.is(':')) {
          if (!this.is('for')) return this.#items('}', 'set', key);
          const all = this.#comprehension('set', key, null);
          this.expect('}');
          return all;
        }
        this.expect(':');
        const value = this.expression();
        if (entries.length === 0 && this.is('for')) {
          const all = this.#comprehension('dict', key, value);
          this.expect('}');
          return all;
        }
        entries.push([key, value]);
      }
      if (!this.take(',') && !this.is('}')) this.fail();
    }
    return { kind: 'dict', entries };
  }

  /** Strings beside each other are one. */
  #strings(): Node {
    const parts: (string | Hole)[] = [];
    let isBytes = false;
    let isTemplate = false;
    for (; this.token.kind === 'string'; this.at++) {
      const { text, prefix = '' } = this.token;
      const isRaw = prefix.includes('r');
      isBytes ||= prefix.includes('b');
      if (prefix.includes('f')) {
        isTemplate = true;
        parts.push(...this.#template(text, isRaw));
      } else parts.push(isRaw ? text : unescaped(text, isBytes));
    }
    if (!isTemplate) return { kind: 'constant', value: parts.join(''), ...(isBytes ? { isBytes } : {}) };
    return { kind: 'template', parts };
  }

  #template(text: string, isRaw: boolean): (string | Hole)[] {
    const parts: (string | Hole)[] = [];
    let plain = '';
    const close = () => {
      if (plain !== '') parts.push(isRaw ? plain : unescaped(plain, false));
      plain = '';
    };
    for (let at = 0; at < text.length; at++) {
      const two = text.slice(at, at + 2);
      if (two === '{{' || two === '}}') {
        plain += two.charAt(0);
        at++;
      } else if (text[at] === '}') this.fail("f-string: single '}' is not allowed");
      else if (text[at] !== '{') plain += text[at];
      else {
        close();
        const end = holeEnd(text, at + 1);
        if (end < 0) this.fail("f-string: expecting '}'");
        const inner = text.slice(at + 1, end);
        const cut = formatStart(inner);
        let source = cut < 0 ? inner : inner.slice(0, cut);
        const format = cut < 0 ? '' : inner.slice(cut + 1);
        const conversion = /!([rsa])$/.exec(source)?.[1] ?? '';
        if (conversion) source = source.slice(0, -2);
        let shown = conversion;
        if (/[^=!<>]=\s*$/.test(source)) {
          parts.push(source);
          source = source.replace(/=\s*$/, '');
          shown ||= format === '' ? 'r' : '';
        }
        if (source.trim() === '') this.fail('f-string: empty expression not allowed');
        const nested = new ExpressionParser(tokenize(`(${source})`));
        parts.push({ value: nested.expressions(), conversion: shown, format: this.#template(format, isRaw) });
        at = end;
      }
    }
    close();
    return parts;
  }

  protected function(name: string, parameters: Parameter[], body: () => Block): Definition {
    const outer = this.#yields;
    this.#yields = false;
    const statements = body();
    const isGenerator = this.#yields;
    this.#yields = outer;
    return { name, parameters, body: statements, isGenerator };
  }

  protected parameters(end: string, typed: boolean): Parameter[] {
    const all: Parameter[] = [];
    let kind: Parameter['kind'] = 'plain';
    while (!this.is(end)) {
      if (this.take('**')) all.push({ name: this.name(), kind: '**', start: null });
      else if (this.take('*')) {
        kind = 'keyword';
        if (!this.is(',')) all.push({ name: this.name(), kind: '*', start: null });
      } else if (!this.take('/')) {
        const name = this.name();
        if (typed && this.take(':')) this.expression();
        all.push({ name, kind, start: this.take('=') ? this.expression() : null });
      }
      if (typed && this.take(':')) this.expression();
      if (!this.take(',')) break;
    }
    return all;
  }
}
