import { entryOf } from '../../../kernel/records';
import type { Block, Node, Statement } from './ast';
import { KEYWORDS, tokenize } from './lexer';
import { ExpressionParser } from './parse-expression';

export function parsePython(source: string): Block {
  return new StatementParser(tokenize(source)).file();
}

class StatementParser extends ExpressionParser {
  file(): Block {
    const all: Statement[] = [];
    while (this.token.kind !== 'end') {
      if (this.token.kind === 'indent') this.fail('unexpected indent', 'IndentationError');
      all.push(...this.#statement());
    }
    return all;
  }

  #block(): Block {
    this.expect(':');
    if (!this.skip('newline')) return this.#simpleLine();
    if (!this.skip('indent')) this.fail('expected an indented block', 'IndentationError');
    const all: Statement[] = [];
    while (this.token.kind !== 'dedent') {
      if (this.token.kind === 'indent') this.fail('unexpected indent', 'IndentationError');
      all.push(...this.#statement());
    }
    this.at++;
    return all;
  }

  #statement(): Statement[] {
    const { line } = this.token;
    if (this.is('@')) {
      const decorators: Node[] = [];
      while (this.take('@')) {
        decorators.push(this.expression());
        this.at++;
      }
      return [this.#definition(decorators)];
    }
    if (this.is('def') || this.is('class')) return [this.#definition([])];
    if (this.take('if')) return [this.#branch(line)];
    if (this.take('while')) {
      const test = this.expression();
      return [{ kind: 'while', line, test, body: this.#block(), no: this.#otherwise() }];
    }
    if (this.take('for')) {
      const target = this.targets();
      this.expect('in');
      const source = this.expressions();
      return [{ kind: 'for', line, target, source, body: this.#block(), no: this.#otherwise() }];
    }
    if (this.take('try')) return [this.#attempt(line)];
    if (this.take('with')) {
      const items: [Node, Node | null][] = [];
      do {
        const value = this.expression();
        items.push([value, this.take('as') ? this.postfix() : null]);
      } while (this.take(','));
      return [{ kind: 'with', line, items, body: this.#block() }];
    }
    return this.#simpleLine();
  }

  #otherwise(): Block {
    return this.take('else') ? this.#block() : [];
  }

  #branch(line: number): Statement {
    const test = this.expression();
    const yes = this.#block();
    const next = this.token.line;
    return { kind: 'if', line, test, yes, no: this.take('elif') ? [this.#branch(next)] : this.#otherwise() };
  }

  #attempt(line: number): Statement {
    const body = this.#block();
    const handlers: { type: Node | null; name: string | null; body: Block }[] = [];
    while (this.take('except')) {
      const type = this.is(':') ? null : this.expressions();
      const name = this.take('as') ? this.name() : null;
      handlers.push({ type, name, body: this.#block() });
    }
    const no = this.#otherwise();
    const last = this.take('finally') ? this.#block() : [];
    if (handlers.length === 0 && last.length === 0) this.fail();
    return { kind: 'try', line, body, handlers, no, last };
  }

  #definition(decorators: readonly Node[]): Statement {
    const { line } = this.token;
    if (this.take('class')) {
      const name = this.name();
      const bases = this.take('(') ? this.arguments() : [];
      return { kind: 'class', line, name, bases, body: this.#block(), decorators };
    }
    this.expect('def');
    const name = this.name();
    this.expect('(');
    const parameters = this.parameters(')', true);
    this.expect(')');
    if (this.take('->')) this.expression();
    return { kind: 'function', line, definition: this.function(name, parameters, () => this.#block()), decorators };
  }

  #simpleLine(): Statement[] {
    const all: Statement[] = [];
    do {
      if (this.token.kind === 'newline') break;
      all.push(this.#simple());
    } while (this.take(';'));
    if (this.token.kind !== 'newline') this.fail();
    this.at++;
    return all;
  }

  #simple(): Statement {
    const { line, kind, text } = this.token;
    const isEnd = () => this.token.kind === 'newline' || this.is(';');
    if (kind === 'name' && KEYWORDS.has(text)) {
      this.at++;
      switch (text) {
        case 'pass':
        case 'break':
        case 'continue':
          return { kind: text, line };
        case 'return':
          return { kind: 'return', line, value: isEnd() ? null : this.expressions() };
        case 'raise': {
          const value = isEnd() ? null : this.expression();
          return { kind: 'raise', line, value, cause: this.take('from') ? this.expression() : null };
        }
        case 'global':
        case 'nonlocal': {
          const names = [this.name()];
          while (this.take(',')) names.push(this.name());
          return { kind: text, line, names };
        }
        case 'del': {
          const targets = this.expressions();
          return { kind: 'delete', line, targets: targets.kind === 'tuple' ? targets.items : [targets] };
        }
        case 'assert': {
          const test = this.expression();
          return { kind: 'assert', line, test, message: this.take(',') ? this.expression() : null };
        }
        case 'import': {
          const names: [string, string | null][] = [];
          do names.push([this.#path(), this.take('as') ? this.name() : null]);
          while (this.take(','));
          return { kind: 'import', line, names };
        }
        case 'from':
          return this.#imported(line);
      }
      this.at--;
    }
    const first = this.expressions();
    if (this.take(':')) {
      this.expression();
      if (!this.take('=')) return { kind: 'pass', line };
      return { kind: 'assignment', line, targets: [first], value: this.expressions() };
    }
    const operator = this.token.text;
    if (this.token.kind === 'operator' && /^(\*\*|\/\/|>>|<<|[-+*/%@&|^])=$/.test(operator)) {
      this.at++;
      return { kind: 'change', line, target: first, operator: operator.slice(0, -1), value: this.expressions() };
    }
    if (!this.is('=')) {
      // What Python 2 allowed, and slides still show.
      if (first.kind === 'name' && first.name === 'print' && this.token.kind !== 'newline' && !this.is(';')) {
        this.fail("Missing parentheses in call to 'print'. Did you mean print(...)?");
      }
      return { kind: 'expression', line, value: first };
    }
    const targets: Node[] = [];
    let value = first;
    while (this.take('=')) {
      if (/^(constant|call|binary|compare|template)$/.test(value.kind)) {
        const what = entryOf(
          { constant: 'literal', call: 'function call', template: 'f-string expression' },
          value.kind as string,
        );
        this.fail(`cannot assign to ${what ?? (value.kind === 'compare' ? 'comparison' : 'operator')}`);
      }
      targets.push(value);
      value = this.expressions();
    }
    return { kind: 'assignment', line, targets, value };
  }

  #path(): string {
    let path = this.name();
    while (this.take('.')) path += `.${this.name()}`;
    return path;
  }

  #imported(line: number): Statement {
    const module = this.#path();
    this.expect('import');
    const closes = this.take('(');
    const names: [string, string | null][] = [];
    do {
      if (closes && this.is(')')) break;
      if (this.take('*')) names.push(['*', null]);
      else names.push([this.name(), this.take('as') ? this.name() : null]);
    } while (this.take(','));
    if (closes) this.expect(')');
    return { kind: 'from', line, module, names };
  }
}
