import { entryOf } from '../../kernel/records';
import { parentPath } from '../../machine/files';
import type { Script } from './script';
import { Tokens } from './tokens';
import {
  isArray,
  isObject,
  joined,
  number,
  OPERATORS,
  type PhpArray,
  PhpError,
  text,
  truth,
  typeName,
  type Value,
} from './value';

/** Expressions are read straight into functions. */
export interface Expression {
  (script: Script): Value;
  /** Of what can be assigned to. */
  readonly set?: (script: Script, value: Value) => void;
}

/** From the loosest to the tightest. */
const LEVELS = ['or', 'and', '?', '??', '||', '&&', '== != === !==', '< <= > >=', '.', '+ -', '* / %'].map((level) =>
  level.split(' '),
);
const levelOf = (operator: string) => LEVELS.findIndex((level) => level.includes(operator));

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', $: '$', '"': '"', '\\': '\\' };
const LITERALS = new Map(Object.entries({ true: true, false: false, null: null }));
const CASTS = new Map(Object.entries({ int: 'intval', float: 'floatval', string: 'strval', bool: 'boolval' }));

export function expression(tokens: Tokens, loosest = 0): Expression {
  let left = unary(tokens);
  for (let level = levelOf(tokens.word); level >= loosest; level = levelOf(tokens.word)) {
    const operator = tokens.take().toLowerCase();
    left = operator === '?' ? choice(tokens, left) : binary(operator, left, expression(tokens, level + 1));
  }
  return left;
}

function choice(tokens: Tokens, condition: Expression): Expression {
  const yes = tokens.word === ':' ? null : expression(tokens);
  tokens.expect(':');
  const no = expression(tokens, levelOf('??'));
  return (script) => {
    const value = condition(script);
    if (!truth(value)) return no(script);
    return yes ? yes(script) : value;
  };
}

function binary(operator: string, left: Expression, right: Expression): Expression {
  const operate = entryOf(OPERATORS, operator);
  if (operate) return (script) => operate(left(script), right(script));
  if (operator === '??') return (script) => script.silently(left) ?? right(script);
  if (operator === '&&' || operator === 'and') return (script) => truth(left(script)) && truth(right(script));
  return (script) => truth(left(script)) || truth(right(script));
}

function unary(tokens: Tokens): Expression {
  const { word } = tokens;
  if (!tokens.accept('!', '-', '+', '@', '++', '--')) return assigned(tokens, postfix(tokens, primary(tokens)));
  const operand = unary(tokens);
  if (word === '!') return (script) => !truth(operand(script));
  if (word === '@') return (script) => script.silently(operand);
  if (word.length === 1) return binary(word, () => 0, operand);
  return assignment(
    operand,
    binary(word.charAt(0), operand, () => 1),
  );
}

const assignment =
  (target: Expression, source: Expression): Expression =>
  (script) => {
    const value = source(script);
    target.set?.(script, value);
    return value;
  };

function assigned(tokens: Tokens, target: Expression): Expression {
  const sign = tokens.word.charAt(0);
  if (!target.set) return target;
  if (tokens.accept('++', '--')) {
    const by = sign === '+' ? 1 : -1;
    return binary(
      '-',
      assignment(
        target,
        binary('+', target, () => by),
      ),
      () => by,
    );
  }
  if (!tokens.accept('=', '.=', '+=', '-=', '*=', '/=')) return target;
  const source = expression(tokens, levelOf('?'));
  return assignment(target, sign === '=' ? source : binary(sign, target, source));
}

function postfix(tokens: Tokens, base: Expression): Expression {
  if (tokens.accept('->')) return postfix(tokens, member(tokens, base));
  if (!tokens.accept('[')) return base;
  const key = tokens.word === ']' ? null : expression(tokens);
  tokens.expect(']', '"]"');
  return postfix(tokens, element(base, key));
}

/** What is missing reads as null, with a warning. */
function present(script: Script, value: Value | undefined, warning: string): Value {
  if (value === undefined) script.warn(warning);
  return value ?? null;
}

const nextKey = (array: PhpArray) =>
  String([...array.keys()].reduce((next, key) => Math.max(next, Number(key) + 1 || 0), 0));

function element(base: Expression, key: Expression | null): Expression {
  const get = (script: Script) => {
    const [array, at] = [base(script), key?.(script)];
    if (typeof array === 'string') return array.at(number(at)) ?? null;
    if (!isArray(array))
      return present(script, undefined, `Trying to access array offset on value of type ${typeName(array)}`);
    return present(script, array.get(text(at)), `Undefined array key ${JSON.stringify(at)}`);
  };
  const set = (script: Script, value: Value) => {
    const before = script.silently(base);
    const array = new Map(isArray(before) ? before : []);
    script.spend(array.size / 10);
    base.set?.(script, array.set(key ? text(key(script)) : nextKey(array), value));
  };
  return Object.assign(get, { set });
}

function member(tokens: Tokens, base: Expression): Expression {
  const name = tokens.take('identifier');
  const args = argumentsOf(tokens);
  return (script) => {
    const object = base(script);
    if (!isObject(object)) {
      if (args) throw new PhpError(`Uncaught Error: Call to a member function ${name}() on ${typeName(object)}`);
      return present(script, undefined, `Attempt to read property "${name}" on ${typeName(object)}`);
    }
    if (!args) return present(script, object.properties.get(name), `Undefined property: ${object.name}::$${name}`);
    const method = object.methods.get(name);
    if (!method) throw new PhpError(`Uncaught Error: Call to undefined method ${object.name}::${name}()`);
    return method(...args.map((each) => each(script)));
  };
}

const argumentsOf = (tokens: Tokens) => (tokens.accept('(') ? tokens.list(')', () => expression(tokens)) : null);

const call =
  (name: string, args: readonly Expression[]): Expression =>
  (script) =>
    script.call(
      name,
      args.map((each) => each(script)),
    );

function variable(name: string): Expression {
  const scope = (script: Script) => (script.superglobals.has(name) ? script.superglobals : script.variables);
  const get = (script: Script) => present(script, scope(script).get(name), `Undefined variable ${name}`);
  return Object.assign(get, { set: (script: Script, value: Value) => scope(script).set(name, value) });
}

const literal =
  (value: Value): Expression =>
  () =>
    value;

function primary(tokens: Tokens): Expression {
  const { kind, line } = tokens.next;
  if (kind === 'variable') return variable(tokens.take());
  if (kind === 'integer') return literal(Number(tokens.take()));
  if (kind === 'single-quoted string') return literal(tokens.take().replace(/\\(['\\])/g, '$1'));
  if (kind === 'double-quoted string') return interpolated(tokens.take(), line);
  if (kind === 'identifier') return named(tokens);
  if (tokens.accept('[')) return array(tokens, ']');
  tokens.expect('(');
  const cast = CASTS.get(tokens.word);
  const inner = cast ? literal(tokens.take()) : expression(tokens);
  tokens.expect(')');
  return cast ? call(cast, [unary(tokens)]) : inner;
}

function interpolated(source: string, line: number): Expression {
  const parts = source.split(/(\\.|\{\$[^}]*\}|\$[a-z_]\w*(?:\[\$?\w+\]|->\w+)?)/i).map((part, at) => {
    if (at % 2 === 0) return literal(part);
    if (part.startsWith('\\')) return literal(entryOf(ESCAPES, part.charAt(1)) ?? part);
    const code = part.startsWith('{') ? part.slice(1, -1) : part.replace(/\[(\w+)\]/, "['$1']");
    return expression(new Tokens(`<?php ${code}`, line));
  });
  return (script) => joined(parts.map((part) => text(part(script))));
}

function array(tokens: Tokens, close: string): Expression {
  const entries = tokens.list(close, () => {
    const first = expression(tokens);
    return tokens.accept('=>') ? { key: first, value: expression(tokens) } : { key: null, value: first };
  });
  return (script) => {
    const made = new Map<string, Value>();
    for (const { key, value } of entries) made.set(key ? text(key(script)) : nextKey(made), value(script));
    return made;
  };
}

function named(tokens: Tokens): Expression {
  const { word } = tokens;
  const name = tokens.take();
  if (LITERALS.has(word)) return literal(LITERALS.get(word) ?? null);
  if (/^(print|(require|include)(_once)?)$/.test(word)) return call(word, [expression(tokens, levelOf('?'))]);
  if (word === 'array' && tokens.accept('(')) return array(tokens, ')');
  if (word === 'new') return instance(tokens.take('identifier'), argumentsOf(tokens) ?? []);
  const args = argumentsOf(tokens);
  if (word === 'exit' || word === 'die') return call('exit', args ?? []);
  if (!args) return (script) => constant(script, name);
  if (word === 'isset') return (script) => args.every((each) => script.silently(each) !== null);
  if (word === 'empty') return (script) => args.every((each) => !truth(script.silently(each)));
  return call(name, args);
}

/** An extension brings a class as the function `new NAME`. */
const instance =
  (name: string, args: readonly Expression[]): Expression =>
  (script) => {
    if (!script.functions.has(`new ${name.toLowerCase()}`))
      throw new PhpError(`Uncaught Error: Class "${name}" not found`);
    return call(`new ${name}`, args)(script);
  };

function constant(script: Script, name: string): Value {
  if (name === '__FILE__') return script.file;
  if (name === '__DIR__') return parentPath(script.file);
  const value = script.constants.get(name);
  if (value === undefined) throw new PhpError(`Uncaught Error: Undefined constant "${name}"`);
  return value;
}
