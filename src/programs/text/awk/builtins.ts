import { entryOf } from '../../../kernel/records';
import { strftime } from '../../../machine/strftime';
import { ITEM } from '../../../shell/memory';
import { matchesIn } from '../../../shell/posix-regex';
import type { Expression, Target } from './ast';
import { AwkFatalError } from './files';
import { formatValues } from './format';
import { AwkRandom } from './random';
import { splitText } from './record';
import { type AwkState, type Steps, wait } from './state';
import { type AwkArray, compare, Input, toNumber, toText, type Value } from './value';

const functions: Readonly<Record<string, (value: number) => number>> = {
  cos: Math.cos,
  exp: Math.exp,
  int: (value) => Math.trunc(value) + 0,
  log: Math.log,
  sin: Math.sin,
  sqrt: Math.sqrt,
};

const bits: Readonly<Record<string, (a: bigint, b: bigint) => bigint>> = {
  and: (a, b) => a & b,
  or: (a, b) => a | b,
  xor: (a, b) => a ^ b,
  lshift: (a, b) => a << b,
  rshift: (a, b) => a >> b,
};

function arrayOf(awk: AwkState, expression: Expression | undefined): AwkArray {
  if (expression?.kind !== 'variable') throw new AwkFatalError('attempt to use scalar as an array');
  return awk.array(expression);
}

/** Calls a function that awk brings along. */
export function* callBuiltin(awk: AwkState, name: string, args: readonly Expression[]): Steps<Value> {
  const value = function* (at: number): Steps<Value> {
    return args[at] ? yield* awk.evaluate(args[at] as Expression) : undefined;
  };
  const text = function* (at: number): Steps<string> {
    return toText(yield* value(at), awk.format);
  };
  const number = function* (at: number): Steps<number> {
    return toNumber(yield* value(at));
  };
  const calculation = entryOf(functions, name);
  if (calculation) return calculation(yield* number(0));
  const combination = entryOf(bits, name);
  if (combination) {
    let result = BigInt(Math.trunc(yield* number(0)));
    for (let i = 1; i < args.length; i++) result = combination(result, BigInt(Math.trunc(yield* number(i))));
    return Number(result);
  }
  switch (name) {
    case 'length': {
      const [arg] = args;
      if (!arg) return [...awk.record.text].length;
      if (arg.kind === 'variable') {
        const isArray = awk.isArray(arg);
        if (isArray) return awk.array(arg).size;
      }
      return [...(yield* text(0))].length;
    }
    case 'substr': {
      const characters = [...(yield* text(0))];
      const start = Math.max(1, Math.trunc(yield* number(1)));
      const length = args[2] ? Math.trunc(yield* number(2)) : Number.POSITIVE_INFINITY;
      return characters.slice(start - 1, start - 1 + Math.max(0, length)).join('');
    }
    case 'index': {
      const whole = yield* text(0);
      const at = whole.indexOf(yield* text(1));
      return at < 0 ? 0 : [...whole.slice(0, at)].length + 1;
    }
    case 'tolower':
      return (yield* text(0)).toLowerCase();
    case 'toupper':
      return (yield* text(0)).toUpperCase();
    case 'sprintf': {
      const values: Value[] = [];
      for (let i = 1; i < args.length; i++) values.push(yield* value(i));
      return formatValues(yield* text(0), values, awk.format);
    }
    case 'split':
      return yield* split(awk, args, yield* text(0));
    case 'patsplit': {
      const array = arrayOf(awk, args[1]);
      const found = [
        ...matchesIn(yield* awk.pattern(args[2] ?? { kind: 'string', value: awk.text('FPAT') }, 'g'), yield* text(0)),
      ];
      array.clear();
      awk.heap.allocate(4 * ITEM * found.length);
      for (const [i, [match]] of found.entries()) array.set(String(i + 1), new Input(match));
      return found.length;
    }
    case 'sub':
    case 'gsub':
      return yield* substitute(awk, args, name === 'gsub');
    case 'gensub':
      return yield* gensub(awk, args);
    case 'match':
      return yield* match(awk, args, yield* text(0));
    case 'atan2':
      return Math.atan2(yield* number(0), yield* number(1));
    case 'compl':
      return Number(BigInt.asUintN(53, ~BigInt(Math.trunc(yield* number(0)))));
    case 'rand':
      return awk.random.fraction();
    case 'srand': {
      const before = awk.previousSeed;
      awk.previousSeed = args[0] ? yield* number(0) : Math.floor(awk.now / 1000);
      awk.random = new AwkRandom(awk.previousSeed);
      return before;
    }
    case 'systime':
      return Math.floor(awk.now / 1000);
    case 'strftime': {
      const format = args[0] ? yield* text(0) : '%a %b %e %H:%M:%S %Z %Y';
      return strftime(format, args[1] ? (yield* number(1)) * 1000 : awk.now);
    }
    case 'mktime': {
      const [year = 0, month = 1, day = 1, hour = 0, minute = 0, second = 0] = (yield* text(0))
        .trim()
        .split(/\s+/)
        .map(Number);
      return Date.UTC(year, month - 1, day, hour, minute, second) / 1000;
    }
    case 'strtonum': {
      const given = yield* value(0);
      const digits = toText(given).trim();
      if (/^[-+]?0x[\da-f]+/i.test(digits)) return Number.parseInt(digits, 16);
      return /^0[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : toNumber(given);
    }
    case 'system':
      return yield* wait(awk.files.system(yield* text(0)));
    case 'close':
      return yield* wait(awk.files.close(yield* text(0)));
    case 'fflush':
      yield awk.files.flush();
      return 0;
    case 'asort':
    case 'asorti':
      return sortArray(awk, args, name === 'asorti');
    case 'isarray':
      return args[0]?.kind === 'variable' && awk.isArray(args[0]) ? 1 : 0;
    case 'typeof': {
      if (args[0]?.kind === 'variable' && awk.isArray(args[0])) return 'array';
      const given = yield* value(0);
      if (given === undefined) return 'untyped';
      if (typeof given === 'object') return given.number === null ? 'string' : 'strnum';
      return typeof given;
    }
    default:
      throw new AwkFatalError(`function \`${name}' not defined`);
  }
}

function* split(awk: AwkState, args: readonly Expression[], text: string): Steps<Value> {
  const array = arrayOf(awk, args[1]);
  const [, , by, seps] = args;
  // A regular expression of one character is one all the same.
  const separator =
    by === undefined ? awk.text('FS') : by.kind === 'regex' ? by.source : toText(yield* awk.evaluate(by), awk.format);
  const isPattern = by?.kind === 'regex' && separator.length === 1;
  const parts = splitText(text, isPattern ? `(${separator})` : separator, awk.ignoreCase);
  array.clear();
  awk.heap.allocate(4 * ITEM * parts.length + text.length);
  for (const [i, part] of parts.entries()) array.set(String(i + 1), new Input(part));
  if (seps) {
    const found = arrayOf(awk, seps);
    found.clear();
    let at = 0;
    parts.slice(0, -1).forEach((part, i) => {
      const start = text.indexOf(part, at) + part.length;
      at = text.indexOf(parts[i + 1] as string, start);
      found.set(String(i + 1), text.slice(start, at));
    });
  }
  return parts.length;
}

/** `&` in a replacement is the match, `\\&` an ampersand. */
function replacement(text: string, found: string): string {
  return text.replace(/\\\\&|\\&|&/g, (mark) => (mark === '&' ? found : mark === '\\&' ? '&' : `\\${found}`));
}

function* substitute(awk: AwkState, args: readonly Expression[], isGlobal: boolean): Steps<Value> {
  const [pattern, , given] = args;
  const target = (given ?? { kind: 'field', index: { kind: 'number', value: 0 } }) as Target;
  const regex = yield* awk.pattern(pattern as Expression, 'g');
  const text = toText(yield* awk.evaluate(args[1] as Expression), awk.format);
  const whole = toText(yield* awk.evaluate(target), awk.format);
  let out = '';
  let at = 0;
  let count = 0;
  for (const match of matchesIn(regex, whole)) {
    out += whole.slice(at, match.index) + replacement(text, match[0]);
    at = match.index + match[0].length;
    count++;
    if (!isGlobal) break;
  }
  if (count > 0 && ['variable', 'element', 'field'].includes(target.kind))
    yield* awk.assignTo(target, out + whole.slice(at));
  return count;
}

function* gensub(awk: AwkState, args: readonly Expression[]): Steps<Value> {
  const regex = yield* awk.pattern(args[0] as Expression, 'g');
  const text = toText(yield* awk.evaluate(args[1] as Expression), awk.format);
  const how = toText(yield* awk.evaluate(args[2] as Expression), awk.format);
  const whole = args[3] ? toText(yield* awk.evaluate(args[3]), awk.format) : awk.record.text;
  const isGlobal = /^g/i.test(how);
  const wanted = Math.max(1, Number(how) || 1);
  let out = '';
  let at = 0;
  let count = 0;
  for (const match of matchesIn(regex, whole)) {
    if (!isGlobal && ++count !== wanted) continue;
    const made = text.replace(/\\([\d&\\])|&/g, (_, mark: string | undefined) =>
      mark === undefined ? match[0] : /\d/.test(mark) ? (match[Number(mark)] ?? '') : mark,
    );
    out += whole.slice(at, match.index) + made;
    at = match.index + match[0].length;
    if (!isGlobal) break;
  }
  return out + whole.slice(at);
}

function* match(awk: AwkState, args: readonly Expression[], text: string): Steps<Value> {
  const found = (yield* awk.pattern(args[1] as Expression)).exec(text);
  const start = found ? [...text.slice(0, found.index)].length + 1 : 0;
  awk.setGlobal('RSTART', start);
  awk.setGlobal('RLENGTH', found ? [...found[0]].length : -1);
  if (args[2]) {
    const array = arrayOf(awk, args[2]);
    array.clear();
    found?.forEach((group, i) => {
      if (group !== undefined) array.set(String(i), new Input(group));
    });
  }
  return start;
}

function sortArray(awk: AwkState, args: readonly Expression[], byKey: boolean): number {
  const source = arrayOf(awk, args[0]);
  const values: Value[] = byKey ? [...source.keys()] : [...source.values()];
  // Numbers come before texts.
  const rank = (value: Value) =>
    typeof value === 'string' || (value instanceof Input && value.number === null) ? 1 : 0;
  values.sort((a, b) => rank(a) - rank(b) || compare(a, b, awk.format));
  const target = args[1] ? arrayOf(awk, args[1]) : source;
  target.clear();
  awk.heap.allocate(2 * ITEM * values.length);
  for (const [i, value] of values.entries()) target.set(String(i + 1), value);
  return values.length;
}
