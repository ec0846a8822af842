import { entryOf } from '../../../kernel/records';
import type { Process } from '../../../shell/process';
import { BOOL, EXCEPTIONS, exceptionClass, OBJECT, raise, TYPES, typeOf } from './classes';
import { openFile } from './files';
import { formatted } from './format';
import type { Interpreter } from './interpreter';
import { sorted } from './methods';
import {
  Bytes,
  Class,
  Dict,
  ELLIPSIS,
  Func,
  first,
  hashed,
  Instance,
  Iterator,
  identityOf,
  List,
  Method,
  Module,
  type Named,
  Native,
  type NativeCall,
  NOT_IMPLEMENTED,
  PySet,
  type Runner,
  Tuple,
  type Value,
  Wrapped,
} from './values';

function wholeFrom(value: Value, base: Value | undefined): bigint {
  if (typeof value === 'bigint') return value;
  if (typeof value === 'boolean') return BigInt(value);
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) {
      const what = Number.isNaN(value) ? 'float NaN' : 'float infinity';
      return raise(Number.isNaN(value) ? 'ValueError' : 'OverflowError', `cannot convert ${what} to integer`);
    }
    return BigInt(Math.trunc(value));
  }
  const text = value instanceof Bytes ? value.text : value;
  if (typeof text !== 'string') {
    const wanted = "int() argument must be a string, a bytes-like object or a number, not '";
    return raise('TypeError', `${wanted}${typeOf(value).name}'`);
  }
  const radix = base === undefined ? 10 : Number(base);
  const trimmed = text.trim().toLowerCase().replaceAll('_', '');
  const [, sign = '', digits = ''] =
    /^([-+]?)(?:0[xob])?(.*)$/.exec(radix === 10 ? trimmed.replace(/^([-+]?)0+(?=\d)/, '$1') : trimmed) ?? [];
  const allowed = '0123456789abcdefghijklmnopqrstuvwxyz'.slice(0, radix || 10);
  const isRight =
    digits !== '' &&
    [...digits].every((digit) => allowed.includes(digit)) &&
    (radix !== 10 || !/^[-+]?0[xob]/.test(trimmed));
  if (!isRight) return raise('ValueError', `invalid literal for int() with base ${radix}: '${text}'`);
  let whole = 0n;
  for (const digit of digits) whole = whole * BigInt(radix || 10) + BigInt(allowed.indexOf(digit));
  return sign === '-' ? -whole : whole;
}

function floatFrom(value: Value): number {
  if (typeof value !== 'string') {
    if (typeof value === 'object') {
      return raise('TypeError', `float() argument must be a string or a number, not '${typeOf(value).name}'`);
    }
    return Number(value);
  }
  const text = value.trim().toLowerCase().replaceAll('_', '');
  const named = entryOf(
    { inf: Infinity, '+inf': Infinity, infinity: Infinity, '-inf': -Infinity, nan: Number.NaN },
    text,
  );
  if (named !== undefined) return named;
  if (!/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/.test(text)) {
    return raise('ValueError', `could not convert string to float: ${value === '' ? "''" : `'${value}'`}`);
  }
  return Number(text);
}

/** Half-way cases go to the even neighbour, as the value really is. */
function rounded(value: number, places: number): number {
  const exact = value * 10 ** places;
  if (!Number.isFinite(exact)) return value;
  if (exact === 0) return exact;
  const floor = Math.floor(exact);
  if (exact - floor === 0.5) return (floor % 2 === 0 ? floor : floor + 1) / 10 ** places;
  return places > 0 && places < 20 ? Number(value.toFixed(places)) : Math.round(exact) / 10 ** places;
}

function range(args: readonly Value[]): Class | List | Instance {
  for (const arg of args) {
    if (typeof arg !== 'bigint' && typeof arg !== 'boolean') {
      raise('TypeError', `'${typeOf(arg).name}' object cannot be interpreted as an integer`);
    }
  }
  const numbers = args.map((arg) => BigInt(arg as bigint));
  const [from = 0n, to = 0n, step = 1n] = numbers.length === 1 ? [0n, ...numbers] : numbers;
  if (step === 0n) raise('ValueError', 'range() arg 3 must not be zero');
  const made = new Instance(RANGE);
  for (const [name, value] of Object.entries({ start: from, stop: to, step })) made.attributes.set(name, value);
  return made;
}

const RANGE = new Class('range', [OBJECT], new Map());

function lengthOf(self: Value | undefined): bigint {
  const { from, to, step } = boundsOf(self);
  const span = step > 0n ? to - from : from - to;
  const by = step > 0n ? step : -step;
  return span <= 0n ? 0n : (span + by - 1n) / by;
}

function boundsOf(self: Value | undefined): { from: bigint; to: bigint; step: bigint } {
  const { attributes } = self as Instance;
  const [from, to, step] = ['start', 'stop', 'step'].map((name) => attributes.get(name) as bigint) as [
    bigint,
    bigint,
    bigint,
  ];
  return { from, to, step };
}

const RANGE_METHODS: Readonly<Record<string, NativeCall>> = {
  __iter__: ([self]) => {
    const { from, to, step } = boundsOf(self);
    let at = from;
    return new Iterator(() => {
      if (step > 0n ? at >= to : at <= to) return undefined;
      at += step;
      return at - step;
    }, 'range_iterator');
  },
  __len__: ([self]) => lengthOf(self),
  __getitem__: async ([self, index = null], _, runner) => {
    if (typeof index !== 'bigint') return runner.item(new List(await runner.list(self as Value)), index);
    const { from, step } = boundsOf(self);
    const length = lengthOf(self);
    const at = index < 0n ? index + length : index;
    return at < 0n || at >= length ? raise('IndexError', 'range object index out of range') : from + at * step;
  },
  __contains__: ([self, item]) => {
    const { from, to, step } = boundsOf(self);
    if (typeof item !== 'bigint') return false;
    return (step > 0n ? item >= from && item < to : item <= from && item > to) && (item - from) % step === 0n;
  },
  __eq__: ([self, other]) => {
    if (!(other instanceof Instance) || other.type !== RANGE) return false;
    const [a, b] = [boundsOf(self), boundsOf(other)];
    return a.from === b.from && a.to === b.to && a.step === b.step;
  },
  __repr__: ([self]) => {
    const { from, to, step } = boundsOf(self);
    return `range(${from}, ${to}${step === 1n ? '' : `, ${step}`})`;
  },
};
for (const [name, call] of Object.entries(RANGE_METHODS)) RANGE.attributes.set(name, new Native(name, call));

const listOf = async (value: Value | undefined, runner: Runner) => (value === undefined ? [] : runner.list(value));

/** Types whose values are made here, by name. */
const MAKERS: Readonly<Record<string, readonly [Class, NativeCall]>> = {
  int: [
    TYPES.int,
    async ([value = 0n, base], named, runner) => {
      const own = runner.special(value, '__int__');
      return own === undefined ? wholeFrom(value, base ?? named.get('base')) : runner.call(own);
    },
  ],
  float: [
    TYPES.float,
    async ([value = 0], _, runner) => {
      const own = runner.special(value, '__float__');
      return own === undefined ? floatFrom(value) : runner.call(own);
    },
  ],
  bool: [BOOL, ([value = false], _, runner) => runner.isTrue(value)],
  str: [
    TYPES.str,
    async ([value = '', encoding], _, runner) => {
      if (!(value instanceof Bytes) || encoding === undefined) return runner.text(value);
      return runner.call(await runner.attribute(value, 'decode'));
    },
  ],
  bytes: [
    TYPES.bytes,
    async ([value], _, runner) => {
      if (value === undefined) return new Bytes('');
      if (typeof value === 'bigint') return new Bytes('\0'.repeat(Number(value)));
      if (typeof value === 'string') return runner.call(await runner.attribute(value, 'encode'));
      if (value instanceof Bytes) return value;
      return new Bytes((await listOf(value, runner)).map((byte) => String.fromCharCode(Number(byte))).join(''));
    },
  ],
  list: [TYPES.list, async ([value], _, runner) => new List(await listOf(value, runner))],
  tuple: [TYPES.tuple, async ([value], _, runner) => new Tuple(await listOf(value, runner))],
  set: [TYPES.set, async ([value], _, runner) => new PySet(await listOf(value, runner))],
  frozenset: [TYPES.frozenset, async ([value], _, runner) => new PySet(await listOf(value, runner), true)],
  dict: [
    TYPES.dict,
    async (args, named, runner) => {
      const dict = new Dict();
      await runner.call(await runner.attribute(dict, 'update'), args, named);
      return dict;
    },
  ],
  type: [
    TYPES.type,
    ([value = null, bases, names]) => {
      if (bases === undefined) return typeOf(value);
      const attributes = new Map([...(names as Dict).entries.values()].map(([key, own]) => [String(key), own]));
      return new Class(String(value), (bases as Tuple).items as Class[], attributes, null, '__main__');
    },
  ],
  range: [RANGE, (args) => range(args)],
  property: [TYPES.property, ([inner = null]) => new Wrapped('property', inner)],
  staticmethod: [TYPES.staticmethod, ([inner = null]) => new Wrapped('staticmethod', inner)],
  classmethod: [TYPES.classmethod, ([inner = null]) => new Wrapped('classmethod', inner)],
};
for (const [type, make] of Object.values(MAKERS)) Object.assign(type, { make });

/** The names that are known everywhere. */
export function builtins(process: Process, python: () => Interpreter): Map<string, Value> {
  const all = new Map<string, Value>([
    ...[...EXCEPTIONS],
    ['IOError', exceptionClass('OSError')],
    ['EnvironmentError', exceptionClass('OSError')],
    ['Ellipsis', ELLIPSIS],
    ['NotImplemented', NOT_IMPLEMENTED],
    ['object', OBJECT],
    ['__name__', '__main__'],
    ['__debug__', true],
  ]);
  for (const [name, [type]] of Object.entries(MAKERS)) all.set(name, type);
  for (const [name, call] of Object.entries({ ...functions(python), ...streams(process, python) }))
    all.set(name, new Native(name, call));
  return all;
}

function functions(python: () => Interpreter): Readonly<Record<string, NativeCall>> {
  const extreme =
    (sign: '<' | '>', name: string): NativeCall =>
    async (args, named) => {
      const items = args.length === 1 ? await python().list(args[0] as Value) : args;
      const key = named.get('key') ?? null;
      let best: { item: Value; key: Value } | null = null;
      for (const item of items) {
        const own = key === null ? item : await python().call(key, [item]);
        if (!best || (await python().compare(sign, own, best.key))) best = { item, key: own };
      }
      const answer = best ? best.item : named.get('default');
      return answer === undefined ? raise('ValueError', `${name}() arg is an empty sequence`) : answer;
    };
  const radix =
    (base: number, sign: string): NativeCall =>
    ([value]) => {
      if (typeof value !== 'bigint' && typeof value !== 'boolean') {
        return raise('TypeError', `'${typeOf(value ?? null).name}' object cannot be interpreted as an integer`);
      }
      const text = BigInt(value).toString(base);
      return text.startsWith('-') ? `-0${sign}${text.slice(1)}` : `0${sign}${text}`;
    };
  const lazily =
    (type: string, begin: (next: (() => Promise<Value | undefined>)[]) => () => Promise<Value | undefined>) =>
    async (sources: readonly Value[]) => {
      const nexts: (() => Promise<Value | undefined>)[] = [];
      for (const source of sources) nexts.push(await python().iterate(source));
      return new Iterator(begin(nexts), type);
    };
  const together = async (nexts: readonly (() => Promise<Value | undefined>)[]) => {
    const items: Value[] = [];
    for (const next of nexts) {
      const item = await next();
      if (item === undefined) return undefined;
      items.push(item);
    }
    return items;
  };
  const isSubclass = (type: Value | undefined, others: Value | undefined): boolean =>
    others instanceof Tuple
      ? others.items.some((each) => isSubclass(type, each))
      : (type as Class).isA(others as Class);
  return {
    len: async ([value = null]) => BigInt(await python().length(value)),
    repr: ([value = null]) => python().repr(value),
    ascii: ([value = null]) => python().repr(value),
    format: ([value = null, spec = '']) => formatted(python(), value, String(spec)),
    isinstance: ([value = null, type = null]) => python().isInstance(value, type),
    issubclass: ([type, other]) => isSubclass(type, other),
    callable: ([value = null]) =>
      value instanceof Func ||
      value instanceof Native ||
      value instanceof Method ||
      value instanceof Class ||
      python().special(value, '__call__') !== undefined,
    hasattr: async ([value = null, name]) => (await python().attributeIfThere(value, String(name))) !== undefined,
    getattr: async ([value = null, name, otherwise]) => {
      const found = first(await python().attributeIfThere(value, String(name)), otherwise);
      return found === undefined ? python().attribute(value, String(name)) : found;
    },
    setattr: async ([target = null, name, value = null]) => {
      await python().setAttribute(target, String(name), value);
      return null;
    },
    id: ([value]) =>
      BigInt(typeof value === 'object' && value !== null ? 0x7f3a1c000000 + identityOf(value) * 0x70 : 0x7f3a1b000000),
    hash: ([value = null]) => {
      let hash = 7n;
      for (const character of hashed(value))
        hash = (hash * 1000003n + BigInt(character.charCodeAt(0))) % 2305843009213693951n;
      return typeof value === 'bigint' ? value : hash;
    },
    abs: async ([value = null]) => {
      if (typeof value === 'bigint') return value < 0n ? -value : value;
      const own = python().special(value, '__abs__');
      if (own !== undefined) return python().call(own);
      if (typeof value === 'number' || typeof value === 'boolean') return Math.abs(Number(value));
      return raise('TypeError', `bad operand type for abs(): '${typeOf(value).name}'`);
    },
    round: ([value = null, places]) => {
      if (typeof value === 'bigint') return value;
      return places === undefined || places === null
        ? BigInt(rounded(Number(value), 0))
        : rounded(Number(value), Number(places));
    },
    pow: async ([a = null, b = null, modulus]) => {
      if (modulus === undefined) return python().operate('**', a, b);
      let [result, base, exponent] = [1n, (a as bigint) % (modulus as bigint), b as bigint];
      for (; exponent > 0n; exponent >>= 1n) {
        if (exponent & 1n) result = (result * base) % (modulus as bigint);
        base = (base * base) % (modulus as bigint);
      }
      return result;
    },
    divmod: async ([a = null, b = null]) =>
      new Tuple([await python().operate('//', a, b), await python().operate('%', a, b)]),
    sum: async ([items = null, start], named) => {
      let sum: Value = start ?? named.get('start') ?? 0n;
      for (const item of await python().list(items)) sum = await python().operate('+', sum, item);
      return sum;
    },
    min: extreme('<', 'min'),
    max: extreme('>', 'max'),
    any: async ([items = null]) => {
      for (const item of await python().list(items)) if (await python().isTrue(item)) return true;
      return false;
    },
    all: async ([items = null]) => {
      for (const item of await python().list(items)) if (!(await python().isTrue(item))) return false;
      return true;
    },
    sorted: async ([items = null], named) => new List(await sorted(python(), await python().list(items), named)),
    reversed: async ([items = null]) => {
      const all = (await python().list(items)).reverse();
      return new Iterator(() => all.shift(), 'list_reverseiterator');
    },
    enumerate: async ([items = null, from], named) => {
      const next = await python().iterate(items);
      let at = BigInt(Number(from ?? named.get('start') ?? 0n));
      return new Iterator(async () => {
        const item = await next();
        return item === undefined ? undefined : new Tuple([at++, item]);
      }, 'enumerate');
    },
    zip: (args) =>
      lazily('zip', (nexts) => async () => {
        const items = nexts.length === 0 ? undefined : await together(nexts);
        return items && new Tuple(items);
      })(args),
    map: ([call = null, ...sources]) =>
      lazily('map', (nexts) => async () => {
        const items = await together(nexts);
        return items && python().call(call, items);
      })(sources),
    filter: ([test = null, source = null]) =>
      lazily('filter', ([next]) => async () => {
        for (let item = await next?.(); item !== undefined; item = await next?.()) {
          if (await python().isTrue(test === null ? item : await python().call(test, [item]))) return item;
        }
        return undefined;
      })([source ?? null]),
    iter: async ([source = null]) =>
      source instanceof Iterator ? source : new Iterator(await python().iterate(source)),
    next: async ([source = null, otherwise]) => {
      const next = source instanceof Iterator ? source.next : python().special(source, '__next__');
      if (next === undefined) raise('TypeError', `'${typeOf(source).name}' object is not an iterator`);
      const item =
        typeof next === 'function' ? await next(null) : await python().untilStop(() => python().call(next as Value));
      const answer = first(item, otherwise);
      return answer === undefined ? raise('StopIteration') : answer;
    },
    chr: ([code]) => String.fromCodePoint(Number(code)),
    ord: ([text]) => {
      const character = text instanceof Bytes ? text.text : String(text);
      if ([...character].length !== 1)
        raise('TypeError', `ord() expected a character, but string of length ${character.length} found`);
      return BigInt(character.codePointAt(0) as number);
    },
    hex: radix(16, 'x'),
    oct: radix(8, 'o'),
    bin: radix(2, 'b'),
    vars: ([value]) => new Dict([...((value as Instance | Module).attributes ?? [])]),
    dir: async ([value = null]) => {
      const names = new Set<string>();
      if (value instanceof Instance || value instanceof Module)
        for (const name of value.attributes.keys()) names.add(name);
      for (const type of (value instanceof Class ? value : typeOf(value)).order)
        for (const name of type.attributes.keys()) names.add(name);
      return new List([...names].sort());
    },
  };
}

/** Functions that need the process. */
function streams(process: Process, python: () => Interpreter): Readonly<Record<string, NativeCall>> {
  const quit: NativeCall = ([code = null]) => raise('SystemExit', code);
  return {
    print: async (args, named) => {
      const texts: string[] = [];
      for (const arg of args) texts.push(await python().text(arg));
      const text = texts.join(String(named.get('sep') ?? ' ')) + String(named.get('end') ?? '\n');
      const file = named.get('file') ?? null;
      if (file === null) await process.stdout.write(text);
      else await python().call(await python().attribute(file, 'write'), [text]);
      return null;
    },
    input: async ([prompt]) => {
      if (prompt !== undefined) await process.stdout.write(await python().text(prompt));
      return (await process.stdin.readLine()) ?? raise('EOFError', 'EOF when reading a line');
    },
    open: (args: readonly Value[], named: Named) => openFile(process, python(), args, named),
    exit: quit,
    quit,
  };
}
