import { Heap, holding, sizeOf } from '../../../shell/memory';
import { posixRegex, RegexError } from '../../../shell/posix-regex';
import { unixNow } from '../../system/coreutils/common';
import type { AwkFunction, AwkProgram, Expression, Rule, Statement, Target, Variable } from './ast';
import { callBuiltin } from './builtins';
import { AwkFatalError, type AwkFiles } from './files';
import { calculate, operate } from './operators';
import type { AwkRandom } from './random';
import { AwkRecord, type RecordReader, type Separators } from './record';
import { type AwkState, apart, type Cell, type Steps, wait } from './state';
import {
  type AwkArray,
  compare,
  Input,
  isTrue,
  sizeOfValue,
  subscriptsOf,
  toNumber,
  toText,
  type Value,
} from './value';

type Signal = 'break' | 'continue' | 'next' | 'nextfile' | 'exit' | 'return' | null;

/** `next` or `exit` out of a function. */
class Jump extends Error {
  constructor(readonly signal: Signal) {
    super('jump');
  }
}

/** Most calls within calls. */
const DEPTH_LIMIT = 20_000;

export class Interpreter implements AwkState {
  readonly globals = new Map<string, Cell>();
  readonly record = new AwkRecord(() => this.text('OFS'));
  readonly files: AwkFiles;
  #locals: Cell[] = [];
  /** The locals of the functions that wait for this one. */
  #callers: Cell[][] = [];
  readonly heap: Heap;
  #returned: Value;
  #status = 0;
  #line = 1;
  #isInRecord = false;
  #by: Separators['by'] = 'fs';
  #separators: Separators | null = null;
  readonly #ranges = new Set<Rule>();
  #main: RecordReader | null = null;
  #argument = 1;
  #readsNothing = true;
  previousSeed = 0;

  constructor(
    readonly program: AwkProgram,
    files: AwkFiles,
    public random: AwkRandom,
    /** Takes `name=value`; gives whether it was one. */
    readonly assign: (interpreter: Interpreter, word: string) => boolean,
    readonly open: (interpreter: Interpreter, name: string) => Promise<RecordReader | null>,
  ) {
    this.files = files;
    this.heap = new Heap(files.process, () => [this.globals, this.#callers, this.#locals]);
    const initial: Record<string, Value> = {
      CONVFMT: '%.6g',
      OFMT: '%.6g',
      FS: ' ',
      OFS: ' ',
      RS: '\n',
      ORS: '\n',
      SUBSEP: '\x1c',
      NR: 0,
      FNR: 0,
      RSTART: 0,
      RLENGTH: -1,
      FILENAME: '',
      RT: '',
      FPAT: '[^[:space:]]+',
      FIELDWIDTHS: '',
    };
    for (const [name, value] of Object.entries(initial)) this.globals.set(name, { value });
  }

  // Variables

  global(name: string): Cell {
    let cell = this.globals.get(name);
    if (!cell) {
      cell = { value: undefined };
      this.globals.set(name, cell);
    }
    return cell;
  }

  #cell(variable: Variable): Cell {
    return variable.slot < 0 ? this.global(variable.name) : (this.#locals[variable.slot] as Cell);
  }

  get format(): string {
    return toText(this.global('CONVFMT').value);
  }

  text(name: string): string {
    return toText(this.global(name).value);
  }

  get ignoreCase(): boolean {
    const cell = this.globals.get('IGNORECASE');
    return cell !== undefined && isTrue(cell.value);
  }

  /** Where an error happened, as gawk says it. */
  get place(): string {
    const record = this.#isInRecord ? `(FILENAME=${this.text('FILENAME') || '-'} FNR=${this.text('FNR')}) ` : '';
    return `cmd. line:${this.#line}: ${record}fatal: `;
  }

  array(variable: Variable): AwkArray {
    let cell = this.#cell(variable);
    while (cell.origin && !cell.array) cell = cell.origin;
    if (!cell.array) {
      if (cell.value !== undefined) throw new AwkFatalError(`attempt to use scalar \`${variable.name}' as an array`);
      cell.array = new Map();
    }
    return cell.array;
  }

  isArray(variable: Variable): boolean {
    let cell = this.#cell(variable);
    while (cell.origin && !cell.array) cell = cell.origin;
    return cell.array !== undefined;
  }

  /** Unix time in ms. */
  get now(): number {
    return unixNow(this.files.process);
  }

  #read(variable: Variable): Value {
    const cell = this.#cell(variable);
    if (cell.array) throw new AwkFatalError(`attempt to use array \`${variable.name}' in a scalar context`);
    if (variable.slot < 0 && variable.name === 'NF') return this.record.count;
    return cell.value;
  }

  setGlobal(name: string, value: Value): void {
    const cell = this.global(name);
    if (cell.array) throw new AwkFatalError(`attempt to use array \`${name}' in a scalar context`);
    if (name === 'NF') {
      const count = toNumber(value);
      if (count < 0) throw new AwkFatalError('NF set to negative value');
      this.record.count = count;
    } else cell.value = this.#replacing(cell.value, value);
    if (/^(?:[FR]S|F[IP]|IG)/.test(name)) this.#separators = null;
    if (name === 'FS') this.#by = 'fs';
    if (name === 'FIELDWIDTHS') this.#by = 'widths';
    if (name === 'FPAT') this.#by = 'pattern';
  }

  *#subscript(subscripts: readonly Expression[]): Steps<string> {
    const parts: string[] = [];
    for (const subscript of subscripts) parts.push(toText(yield* this.evaluate(subscript), this.format));
    return parts.length === 1 ? (parts[0] as string) : parts.join(this.text('SUBSEP'));
  }

  /** What a target stands for now: its parts are evaluated once, then it can be read and written. */
  *#place(target: Target): Steps<{ read: () => Value; write: (value: Value) => void }> {
    if (target.kind === 'variable') {
      return {
        read: () => this.#read(target),
        write: (value) => {
          if (target.slot < 0) this.setGlobal(target.name, value);
          else {
            const cell = this.#cell(target);
            if (cell.array) throw new AwkFatalError(`attempt to use array \`${target.name}' in a scalar context`);
            cell.value = this.#replacing(cell.value, value);
          }
        },
      };
    }
    if (target.kind === 'field') {
      const index = yield* this.#fieldIndex(target.index);
      return {
        read: () => this.record.field(index),
        write: (value) => {
          const text = toText(value, this.format);
          if (index === 0) this.record.set(text, this.separators);
          else this.record.setField(index, value, text);
        },
      };
    }
    const key = yield* this.#subscript(target.subscripts);
    const array = this.array(target.array);
    const read = () => this.#element(array, key);
    return { read, write: (value) => array.set(key, this.#replacing(read(), value)) };
  }

  /** Asking for an element makes it. */
  #element(array: AwkArray, key: string): Value {
    const value = array.get(key);
    if (value === undefined && !array.has(key)) {
      this.heap.allocate(sizeOf(key) + sizeOf(value));
      array.set(key, undefined);
    }
    return value;
  }

  /** Returns `value` if replacing `old` with it stays within the memory limit. */
  #replacing(old: Value, value: Value): Value {
    this.heap.allocate(Math.max(0, holding(sizeOfValue(value)) - sizeOfValue(old)));
    return value;
  }

  *assignTo(target: Target, value: Value): Steps<void> {
    const place = yield* this.#place(target);
    place.write(value);
  }

  *#fieldIndex(expression: Expression): Steps<number> {
    const index = Math.trunc(toNumber(yield* this.evaluate(expression)));
    if (index < 0) throw new AwkFatalError(`attempt to access field ${index}`);
    return index;
  }

  /** How records are taken apart: asked for with each of them, and seldom changed. */
  get separators(): Separators {
    this.#separators ??= {
      rs: this.text('RS'),
      fs: this.text('FS'),
      widths: this.text('FIELDWIDTHS'),
      pattern: this.text('FPAT'),
      by: this.#by,
      isParagraph: this.text('RS') === '',
      ignoreCase: this.ignoreCase,
    };
    return this.#separators;
  }

  // Expressions

  *evaluate(expression: Expression): Steps<Value> {
    switch (expression.kind) {
      case 'number':
      case 'string':
        return expression.value;
      case 'variable':
        return this.#read(expression);
      case 'field':
        if (expression.index.kind === 'number') return this.record.field(expression.index.value);
        return this.record.field(yield* this.#fieldIndex(expression.index));
      case 'element': {
        const key = yield* this.#subscript(expression.subscripts);
        return this.#element(this.array(expression.array), key);
      }
      case 'group':
        return yield* this.evaluate(expression.inner);
      case 'regex':
        return this.regex(expression.source).test(this.record.text) ? 1 : 0;
      case 'binary':
        return operate(
          expression.operator,
          yield* this.evaluate(expression.left),
          yield* this.evaluate(expression.right),
          this.format,
        );
      case 'and':
        return isTrue(yield* this.evaluate(expression.left)) && isTrue(yield* this.evaluate(expression.right)) ? 1 : 0;
      case 'or':
        return isTrue(yield* this.evaluate(expression.left)) || isTrue(yield* this.evaluate(expression.right)) ? 1 : 0;
      case 'choice':
        return yield* this.evaluate(isTrue(yield* this.evaluate(expression.test)) ? expression.yes : expression.no);
      case 'unary': {
        const operand = yield* this.evaluate(expression.operand);
        if (expression.operator === '!') return isTrue(operand) ? 0 : 1;
        return expression.operator === '-' ? -toNumber(operand) : toNumber(operand);
      }
      case 'match': {
        const text = toText(yield* this.evaluate(expression.left), this.format);
        return (yield* this.pattern(expression.right)).test(text) === expression.negated ? 0 : 1;
      }
      case 'in': {
        const key = yield* this.#subscript(expression.subscripts);
        return this.array(expression.array).has(key) ? 1 : 0;
      }
      case 'assign': {
        // The value comes first: `$3 = $0 = "x"` changes the record before the field.
        const value = yield* this.evaluate(expression.value);
        const place = yield* this.#place(expression.target);
        const plain = typeof value === 'object' ? new Input(value.text) : value;
        const result =
          expression.operator === '='
            ? plain
            : calculate(expression.operator.slice(0, -1), toNumber(place.read()), toNumber(value));
        place.write(result);
        return result;
      }
      case 'step': {
        const place = yield* this.#place(expression.target);
        const before = toNumber(place.read());
        place.write(before + expression.by);
        return expression.isPrefix ? before + expression.by : before;
      }
      case 'call':
        if (expression.isBuiltin) return yield* callBuiltin(this, expression.name, expression.args);
        return yield* this.#call(expression.name, expression.args);
      case 'getline':
        return yield* this.#getline(expression);
    }
  }

  regex(source: string, flags = ''): RegExp {
    try {
      return posixRegex(source, { extended: true, escapes: 'awk', ignoreCase: this.ignoreCase }, flags);
    } catch (error) {
      if (!(error instanceof RegexError)) throw error;
      throw new AwkFatalError(`invalid regexp: ${error.message}: /${source}/`);
    }
  }

  /** A regular expression as an argument: one that stands there, or the text that an expression gives. */
  *pattern(expression: Expression, flags = ''): Steps<RegExp> {
    if (expression.kind === 'regex') return this.regex(expression.source, flags);
    return this.regex(toText(yield* this.evaluate(expression), this.format), flags);
  }

  *#call(name: string, args: readonly Expression[]): Steps<Value> {
    const called = this.program.functions.get(name) as AwkFunction | undefined;
    if (!called) throw new AwkFatalError(`function \`${name}' not defined`);
    if (args.length > called.parameters.length)
      throw new AwkFatalError(`function \`${name}' called with more arguments than declared`);
    const locals: Cell[] = [];
    for (const arg of args) {
      const cell = arg.kind === 'variable' && !(arg.slot < 0 && arg.name === 'NF') ? this.#cell(arg) : null;
      // Arrays are handed over themselves; what is nothing yet may become one.
      if (cell && (cell.array || cell.value === undefined)) {
        let origin = cell;
        while (origin.origin && !origin.array) origin = origin.origin;
        locals.push(origin.array ? { value: undefined, array: origin.array } : { value: undefined, origin });
      } else locals.push({ value: this.#replacing(undefined, yield* this.evaluate(arg)) });
    }
    while (locals.length < called.parameters.length) locals.push({ value: undefined });
    if (this.#callers.push(this.#locals) > DEPTH_LIMIT)
      throw new AwkFatalError(`function \`${name}': too many calls within calls`);
    this.#locals = locals;
    this.#returned = undefined;
    const signal = yield* apart(this.#body(called.body));
    this.#locals = this.#callers.pop() ?? [];
    if (signal !== null && signal !== 'return') throw new Jump(signal);
    const value = this.#returned;
    this.#returned = undefined;
    return value;
  }

  *#getline(expression: Extract<Expression, { kind: 'getline' }>): Steps<Value> {
    const { from, source, target } = expression;
    let record: string | null;
    if (from === 'main') {
      record = yield* this.#nextRecord();
    } else {
      const name = toText(yield* this.evaluate(source as Expression), this.format);
      const reader = yield* wait(from === 'file' ? this.files.reader(name) : this.files.commandReader(name));
      if (!reader) return -1;
      record = yield* wait(reader.next(this.text('RS'), this.ignoreCase));
      if (record !== null && from === 'command') this.#count('NR');
    }
    if (record === null) return 0;
    if (target) yield* this.assignTo(target, new Input(record));
    else this.record.set(record, this.separators);
    return 1;
  }

  #count(name: 'NR' | 'FNR'): void {
    const cell = this.global(name);
    cell.value = toNumber(cell.value) + 1;
  }

  // Statements

  *execute(statement: Statement): Steps<Signal> {
    this.#line = statement.line;
    switch (statement.kind) {
      case 'block':
        for (const each of statement.body) {
          const signal = yield* this.execute(each);
          if (signal !== null) return signal;
        }
        return null;
      case 'expression':
        yield* this.evaluate(statement.value);
        return null;
      case 'print':
        yield* this.#print(statement);
        return null;
      case 'if':
        if (isTrue(yield* this.evaluate(statement.test))) return yield* this.execute(statement.yes);
        return statement.no ? yield* this.execute(statement.no) : null;
      case 'while':
        for (let first = !statement.isFirst; first || isTrue(yield* this.evaluate(statement.test)); first = false) {
          const signal = yield* this.#body(statement.body);
          if (signal === 'break') break;
          if (signal !== null) return signal;
        }
        return null;
      case 'for':
        if (statement.start) yield* this.execute(statement.start);
        while (!statement.test || isTrue(yield* this.evaluate(statement.test))) {
          const signal = yield* this.#body(statement.body);
          if (signal === 'break') break;
          if (signal !== null) return signal;
          if (statement.step) yield* this.execute(statement.step);
        }
        return null;
      case 'each':
        for (const key of subscriptsOf(this.array(statement.array))) {
          yield* this.assignTo(statement.key, new Input(key));
          const signal = yield* this.#body(statement.body);
          if (signal === 'break') break;
          if (signal !== null) return signal;
        }
        return null;
      case 'switch': {
        const value = yield* this.evaluate(statement.value);
        let at = -1;
        for (const [i, { value: wanted }] of statement.cases.entries()) {
          if (at < 0 && wanted && (yield* this.#isCase(value, wanted))) at = i;
        }
        if (at < 0) at = statement.cases.findIndex((each) => each.value === null);
        for (const { body } of at < 0 ? [] : statement.cases.slice(at)) {
          const signal = yield* this.execute({ kind: 'block', body, line: statement.line });
          if (signal === 'break') return null;
          if (signal !== null) return signal;
        }
        return null;
      }
      case 'delete': {
        const array = this.array(statement.array);
        if (statement.subscripts) array.delete(yield* this.#subscript(statement.subscripts));
        else array.clear();
        return null;
      }
      case 'exit':
        if (statement.value) this.#status = toNumber(yield* this.evaluate(statement.value)) & 0xff;
        return 'exit';
      case 'return':
        this.#returned = statement.value ? yield* this.evaluate(statement.value) : undefined;
        return 'return';
      default:
        return statement.kind;
    }
  }

  #loops = 0;

  /** The body of a loop or a function. One that never ends lets others run, and time pass. */
  *#body(body: Statement): Steps<Signal> {
    if (++this.#loops % 1_000 === 0) yield this.files.process.compute(2_000);
    const signal = yield* this.execute(body);
    return signal === 'continue' ? null : signal;
  }

  *#isCase(value: Value, wanted: Expression): Steps<boolean> {
    if (wanted.kind === 'regex') return this.regex(wanted.source).test(toText(value, this.format));
    return compare(value, yield* this.evaluate(wanted), this.format) === 0;
  }

  *#print(statement: Extract<Statement, { kind: 'print' }>): Steps<void> {
    const { args, redirection } = statement;
    let text: string;
    if (statement.isFormatted) text = toText(yield* callBuiltin(this, 'sprintf', args), this.format);
    else if (args.length === 0) text = this.record.text + this.text('ORS');
    else {
      const format = this.text('OFMT');
      const parts: string[] = [];
      for (const arg of args) parts.push(toText(yield* this.evaluate(arg), format));
      text = (parts.length === 1 ? (parts[0] as string) : parts.join(this.text('OFS'))) + this.text('ORS');
    }
    if (redirection) {
      const name = toText(yield* this.evaluate(redirection.target), this.format);
      yield this.files.write(redirection.operator, name, text);
    } else if (this.files.out.add(text)) yield this.files.out.flush();
  }

  // Rules

  /** The next record of the files that were named, or of standard input. */
  *#nextRecord(): Steps<string | null> {
    for (;;) {
      this.#main ??= yield* this.#nextFile();
      if (!this.#main) return null;
      const { rs, ignoreCase } = this.separators;
      const record = this.#main.ready(rs) ?? (yield* wait(this.#main.next(rs, ignoreCase)));
      if (record !== null) {
        this.global('RT').value = this.#main.terminator;
        this.#count('NR');
        this.#count('FNR');
        return record;
      }
      yield* this.#special('ENDFILE');
      this.#main = null;
    }
  }

  *#nextFile(): Steps<RecordReader | null> {
    const argv = this.global('ARGV').array as AwkArray;
    while (this.#argument < toNumber(this.global('ARGC').value)) {
      const word = toText(argv.get(String(this.#argument++)));
      if (word === '' || this.assign(this, word)) continue;
      this.#readsNothing = false;
      const reader = yield* wait(this.open(this, word));
      if (!reader) continue;
      this.global('FILENAME').value = word;
      this.global('FNR').value = 0;
      yield* this.#special('BEGINFILE');
      return reader;
    }
    if (!this.#readsNothing) return null;
    this.#readsNothing = false;
    return this.files.stdin;
  }

  *#special(when: Rule['when']): Steps<Signal> {
    for (const rule of this.program.rules) {
      if (rule.when !== when || !rule.body) continue;
      const signal = yield* this.execute(rule.body);
      if (signal === 'exit') return signal;
    }
    return null;
  }

  /** Runs the whole program. Gives its exit status. */
  *run(): Steps<number> {
    const { rules } = this.program;
    let signal = yield* this.#guarded(this.#special('BEGIN'));
    const reads = rules.some(({ when }) => when !== 'BEGIN');
    this.#isInRecord = true;
    while (signal !== 'exit' && reads) {
      const record = yield* this.#nextRecord();
      if (record === null) break;
      this.record.set(record, this.separators);
      signal = yield* this.#guarded(this.#rules());
      if (signal === 'nextfile') this.#main = null;
    }
    this.#isInRecord = false;
    yield* this.#guarded(this.#special('END'));
    return this.#status;
  }

  *#guarded(steps: Steps<Signal>): Steps<Signal> {
    try {
      return yield* steps;
    } catch (error) {
      if (!(error instanceof Jump)) throw error;
      this.#locals = [];
      this.#callers = [];
      return error.signal;
    }
  }

  *#rules(): Steps<Signal> {
    for (const rule of this.program.rules) {
      if (rule.when !== 'record' || !(yield* this.#applies(rule))) continue;
      if (!rule.body) {
        if (this.files.out.add(this.record.text + this.text('ORS'))) yield this.files.out.flush();
        continue;
      }
      const signal = yield* this.execute(rule.body);
      if (signal !== null) return signal;
    }
    return null;
  }

  *#applies(rule: Rule): Steps<boolean> {
    if (!rule.from) return true;
    if (!rule.to) return isTrue(yield* this.evaluate(rule.from));
    if (!this.#ranges.has(rule)) {
      if (!isTrue(yield* this.evaluate(rule.from))) return false;
      this.#ranges.add(rule);
    }
    if (isTrue(yield* this.evaluate(rule.to))) this.#ranges.delete(rule);
    return true;
  }
}
