import { entryOf } from '../../../kernel/records';
import { holdingItems } from '../../../shell/memory';
import { calculate, isNumber, placesOf } from './arithmetic';
import { exceptionClass, raise, typeOf } from './classes';
import { floatText, percent, quotedText } from './format';
import type { Memory } from './memory';
import { methodsOf } from './methods';
import { operateOnCollections } from './operators';
import {
  Bytes,
  Class,
  Dict,
  Func,
  hashed,
  Instance,
  Iterator,
  identityOf,
  List,
  Method,
  Module,
  type Named,
  Native,
  NOT_IMPLEMENTED,
  PySet,
  Raised,
  type Scope,
  Slice,
  Special,
  Tuple,
  UnhashableError,
  type Value,
  Wrapped,
} from './values';

/** Steps after which other processes get their turn, and a millisecond has passed. */
const STEPS = 20_000;

const NONE: Named = new Map();

const BINARY: Readonly<Record<string, string>> = {
  '+': 'add',
  '-': 'sub',
  '*': 'mul',
  '/': 'truediv',
  '//': 'floordiv',
  '%': 'mod',
  '**': 'pow',
  '&': 'and',
  '|': 'or',
  '^': 'xor',
  '<<': 'lshift',
  '>>': 'rshift',
  '@': 'matmul',
};
const ORDER: Readonly<Record<string, string>> = { '<': 'lt', '>': 'gt', '<=': 'le', '>=': 'ge' };
const MIRRORED: Readonly<Record<string, string>> = { '<': '>', '>': '<', '<=': '>=', '>=': '<=' };

export function address(value: object): string {
  return `0x7f${(0x3a1c0000 + identityOf(value) * 0x70).toString(16).padStart(10, '0')}`;
}

/** What values can do, whoever made them: calls, attributes, texts, comparisons, arithmetic. */
export abstract class Objects {
  #steps = 0;

  constructor(
    readonly memory: Memory,
    /** Lets others run. */
    readonly rest: () => Promise<void>,
  ) {}

  /** Counts a step; gives whether it is time to rest. */
  protected step(scope?: Scope): boolean {
    this.memory.step(scope);
    return ++this.#steps % STEPS === 0;
  }

  protected abstract callFunction(fn: Func, args: readonly Value[], named: Named): Promise<Value>;

  // Calls and attributes.

  async call(callee: Value, args: readonly Value[] = [], named: Named = NONE): Promise<Value> {
    if (callee instanceof Func) return this.callFunction(callee, args, named);
    if (callee instanceof Method) return this.call(callee.call, [callee.self, ...args], named);
    if (callee instanceof Native) return this.#native(() => callee.call(args, named, this));
    if (callee instanceof Class) return this.#make(callee, args, named);
    if (callee instanceof Wrapped && callee.kind !== 'property') return this.call(callee.inner, args, named);
    const method = callee instanceof Instance ? callee.type.find('__call__') : undefined;
    if (method !== undefined) return this.call(method, [callee, ...args], named);
    return raise('TypeError', `'${typeOf(callee).name}' object is not callable`);
  }

  async #native(run: () => Promise<Value> | Value): Promise<Value> {
    try {
      return this.memory.made(await run());
    } catch (error) {
      if (error instanceof UnhashableError) raise('TypeError', `unhashable type: '${typeOf(error.value).name}'`);
      throw error;
    }
  }

  async #make(type: Class, args: readonly Value[], named: Named): Promise<Value> {
    const make = type.order.find((each) => each.make !== null)?.make;
    const start = type.find('__init__');
    if (make && !start) return this.#native(() => make(args, named, this));
    const made = new Instance(type);
    if (type.isA(exceptionClass('BaseException'))) made.attributes.set('args', new Tuple(args));
    else if (start === undefined && args.length + named.size > 0)
      raise('TypeError', `${type.name}() takes no arguments`);
    if (start !== undefined) await this.call(start, [made, ...args], named);
    return made;
  }

  /** The method of a value's class by its special name. */
  special(value: Value, name: string): Value | undefined {
    if (!(value instanceof Instance)) return undefined;
    const found = value.type.find(name);
    if (found !== undefined) return new Method(value, found);
    // What is built in has functions of its own.
    const own = value.attributes.get(name);
    return own instanceof Native ? own : undefined;
  }

  async attribute(value: Value, name: string): Promise<Value> {
    const found = await this.attributeIfThere(value, name);
    if (found !== undefined) return found;
    const type = typeOf(value).name;
    if (value instanceof Module) raise('AttributeError', `module '${value.name}' has no attribute '${name}'`);
    if (value instanceof Class) raise('AttributeError', `type object '${value.name}' has no attribute '${name}'`);
    return raise('AttributeError', `'${type}' object has no attribute '${name}'`);
  }

  async attributeIfThere(value: Value, name: string): Promise<Value | undefined> {
    if (name === '__class__') return typeOf(value);
    if (value instanceof Module) return value.attributes.get(name);
    if (value instanceof Class) {
      if (name === '__name__' || name === '__qualname__') return value.name;
      if (name === '__module__') return value.module;
      if (name === '__mro__') return new Tuple(value.order);
      const found = value.find(name);
      if (found instanceof Wrapped && found.kind !== 'property') {
        return found.kind === 'classmethod' ? new Method(value, found.inner) : found.inner;
      }
      if (found !== undefined) return found;
      const method = entryOf(methodsOf(this, value), name);
      return method && new Native(name, ([self = null, ...args], named) => method(self, args, named));
    }
    if (value instanceof Func) {
      if (name === '__name__' || name === '__qualname__')
        return value.attributes.get('__name__') ?? value.definition.name;
      if (name === '__doc__') return value.attributes.get(name) ?? docOf(value);
      return value.attributes.get(name);
    }
    if (value instanceof Native && name === '__name__') return value.name;
    if (value instanceof Instance) {
      const own = value.attributes.get(name);
      const found = value.type.find(name);
      if (found instanceof Wrapped && found.kind === 'property') return this.call(found.inner, [value]);
      if (own !== undefined) return own;
      if (name === '__dict__') return new Dict([...value.attributes]);
      if (found instanceof Wrapped) {
        return found.kind === 'classmethod' ? new Method(value.type, found.inner) : found.inner;
      }
      if (found instanceof Func || found instanceof Native) return new Method(value, found);
      if (found !== undefined) return found;
      const fallback = value.type.find('__getattr__');
      if (fallback !== undefined) return this.call(fallback, [value, name]);
    }
    if (value instanceof Wrapped && value.kind === 'property' && name === 'setter') {
      return new Native('setter', ([setter = null]) => {
        const copy = new Wrapped('property', value.inner);
        copy.setter = setter;
        return copy;
      });
    }
    if (value instanceof Tuple && value.type) {
      const fields = value.type.find('_fields');
      const at = fields instanceof Tuple ? fields.items.indexOf(name) : -1;
      if (at >= 0) return value.items[at] as Value;
      const found = value.type.find(name);
      if (found !== undefined) return found instanceof Func ? new Method(value, found) : found;
    }
    const method = entryOf(methodsOf(this, typeOf(value)), name);
    return method && new Native(name, (args, named) => method(value, args, named));
  }

  async setAttribute(target: Value, name: string, value: Value): Promise<void> {
    if (target instanceof Instance) {
      const found = target.type.find(name);
      if (found instanceof Wrapped && found.kind === 'property') {
        if (found.setter === null) raise('AttributeError', "can't set attribute");
        await this.call(found.setter, [target, value]);
      } else target.attributes.set(name, value);
    } else if (target instanceof Class || target instanceof Module || target instanceof Func) {
      target.attributes.set(name, value);
    } else raise('AttributeError', `'${typeOf(target).name}' object has no attribute '${name}'`);
  }

  // Going through.

  /** What gives the items one after the other; undefined at the end. */
  async iterate(value: Value): Promise<() => Promise<Value | undefined>> {
    const over = (items: Iterable<Value>) => {
      const all = items[Symbol.iterator]();
      return async () => {
        const { done, value: item } = all.next();
        return done ? undefined : item;
      };
    };
    if (value instanceof List) {
      let at = 0;
      return async () => value.items[at++];
    }
    if (typeof value === 'string') return over(value);
    if (value instanceof Tuple) return over(value.items);
    if (value instanceof Dict) return over([...value.entries.values()].map(([key]) => key));
    if (value instanceof PySet) return over([...value.entries.values()]);
    if (value instanceof Bytes) return over([...value.text].map((byte) => BigInt(byte.charCodeAt(0))));
    if (value instanceof Iterator)
      return async () => {
        if (this.step()) await this.rest();
        return value.next(null);
      };
    const begin = this.special(value, '__iter__');
    if (begin !== undefined) {
      const iterator = await this.call(begin);
      if (!(iterator instanceof Instance)) return this.iterate(iterator);
      const next = this.special(iterator, '__next__');
      if (next === undefined) raise('TypeError', `iter() returned non-iterator of type '${typeOf(iterator).name}'`);
      return async () => this.untilStop(() => this.call(next as Value));
    }
    const item = this.special(value, '__getitem__');
    if (item === undefined) raise('TypeError', `'${typeOf(value).name}' object is not iterable`);
    let at = 0n;
    return async () => {
      try {
        return await this.call(item as Value, [at++]);
      } catch (error) {
        if (error instanceof Raised && error.value.type.isA(exceptionClass('IndexError'))) return undefined;
        throw error;
      }
    };
  }

  async untilStop(run: () => Promise<Value>): Promise<Value | undefined> {
    try {
      return await run();
    } catch (error) {
      if (error instanceof Raised && error.value.type.isA(exceptionClass('StopIteration'))) return undefined;
      throw error;
    }
  }

  async list(value: Value): Promise<Value[]> {
    if (value instanceof List) return this.memory.made(new List([...value.items])).items;
    const next = await this.iterate(value);
    const all: Value[] = [];
    return this.memory.keeping(all, async () => {
      for (let item = await next(); item !== undefined; item = await next()) holdingItems(all.push(item));
      return all;
    });
  }

  async length(value: Value): Promise<number> {
    if (typeof value === 'string') return /[\ud800-\udfff]/.test(value) ? [...value].length : value.length;
    if (value instanceof List || value instanceof Tuple) return value.items.length;
    if (value instanceof Dict || value instanceof PySet) return value.entries.size;
    if (value instanceof Bytes) return value.text.length;
    const own = this.special(value, '__len__');
    if (own === undefined) raise('TypeError', `object of type '${typeOf(value).name}' has no len()`);
    return Number(await this.call(own as Value));
  }

  async isTrue(value: Value): Promise<boolean> {
    if (typeof value !== 'object') return Boolean(value);
    if (value === null) return false;
    if (value instanceof Instance) {
      const own = this.special(value, '__bool__');
      if (own !== undefined) return this.isTrue(await this.call(own));
      return this.special(value, '__len__') === undefined || (await this.length(value)) > 0;
    }
    const counts = value instanceof List || value instanceof Tuple || value instanceof Dict || value instanceof PySet;
    return counts || value instanceof Bytes ? (await this.length(value)) > 0 : true;
  }

  // Texts.

  async text(value: Value): Promise<string> {
    if (typeof value === 'string') return value;
    if (value instanceof Instance) {
      const own = this.special(value, '__str__');
      if (own !== undefined) return this.text(await this.call(own));
      const args = value.attributes.get('args');
      if (value.type.isA(exceptionClass('BaseException')) && args instanceof Tuple) {
        if (value.type.isA(exceptionClass('OSError')) && args.items.length >= 2) {
          const [code = null, why = null, file] = args.items;
          const where = file === undefined ? '' : `: ${await this.repr(file)}`;
          return `[Errno ${await this.text(code)}] ${await this.text(why)}${where}`;
        }
        if (args.items.length === 0) return '';
        const [only = null] = args.items;
        const isKey = value.type.isA(exceptionClass('KeyError'));
        if (args.items.length === 1) return isKey ? this.repr(only) : this.text(only);
        return this.repr(args);
      }
    }
    return this.repr(value);
  }

  async repr(value: Value): Promise<string> {
    switch (typeof value) {
      case 'string':
        return quotedText(value);
      case 'boolean':
        return value ? 'True' : 'False';
      case 'bigint':
        return String(value);
      case 'number':
        return floatText(value);
    }
    if (value === null) return 'None';
    const each = async (items: Iterable<Value>) => {
      const all: string[] = [];
      for (const item of items) all.push(item === value ? '...' : await this.repr(item));
      return all.join(', ');
    };
    if (value instanceof List) return `[${await each(value.items)}]`;
    if (value instanceof Tuple) {
      const fields = value.type?.find('_fields');
      if (fields instanceof Tuple) {
        const texts: string[] = [];
        for (const [at, field] of fields.items.entries())
          texts.push(`${field}=${await this.repr(value.items[at] as Value)}`);
        return `${value.type?.name}(${texts.join(', ')})`;
      }
      return value.items.length === 1 ? `(${await each(value.items)},)` : `(${await each(value.items)})`;
    }
    if (value instanceof Dict) {
      const all: string[] = [];
      for (const [key, item] of value.entries.values()) all.push(`${await this.repr(key)}: ${await this.repr(item)}`);
      const text = `{${all.join(', ')}}`;
      if (value.type?.name === 'defaultdict') return `defaultdict(${await this.repr(value.factory)}, ${text})`;
      return value.type ? `${value.type.name}(${all.length > 0 ? text : ''})` : text;
    }
    if (value instanceof PySet) {
      const items = await each(value.entries.values());
      if (value.isFrozen) return `frozenset(${items === '' ? '' : `{${items}}`})`;
      return items === '' ? 'set()' : `{${items}}`;
    }
    if (value instanceof Bytes) {
      const text = value.text.replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
      return `b${quotedText(text).replace(/\\\\x(?=[89a-f][\da-f])/g, '\\x')}`;
    }
    if (value instanceof Special) return value.name;
    if (value instanceof Class)
      return `<class '${value.module === 'builtins' ? '' : `${value.module}.`}${value.name}'>`;
    if (value instanceof Module) return `<module '${value.name}'>`;
    if (value instanceof Func) return `<function ${value.definition.name} at ${address(value)}>`;
    if (value instanceof Native) return `<built-in function ${value.name}>`;
    if (value instanceof Method)
      return `<bound method ${await this.text(await this.attribute(value.call, '__name__'))} of ${await this.repr(value.self)}>`;
    if (value instanceof Slice) return `slice(${await each([value.from, value.to, value.step])})`;
    if (!(value instanceof Instance)) return `<${typeOf(value).name} object at ${address(value)}>`;
    const own = this.special(value, '__repr__');
    if (own !== undefined) return this.text(await this.call(own));
    const args = value.attributes.get('args');
    if (value.type.isA(exceptionClass('BaseException')) && args instanceof Tuple) {
      return `${value.type.name}(${await each(args.items)})`;
    }
    return `<${value.type.module}.${value.type.name} object at ${address(value)}>`;
  }

  // Comparisons.

  async isEqual(a: Value, b: Value): Promise<boolean> {
    if (a === b) return true;
    if (isNumber(a) && isNumber(b))
      return Number(a) === Number(b) && (typeof a === 'number' || typeof b === 'number' || BigInt(a) === BigInt(b));
    if (a instanceof Instance || b instanceof Instance) {
      for (const [one, other] of [
        [a, b],
        [b, a],
      ] as const) {
        const own = this.special(one, '__eq__');
        const answer = own === undefined ? NOT_IMPLEMENTED : await this.call(own, [other]);
        if (answer !== NOT_IMPLEMENTED) return this.isTrue(answer);
      }
      return false;
    }
    if ((a instanceof List && b instanceof List) || (a instanceof Tuple && b instanceof Tuple)) {
      if (a.items.length !== b.items.length) return false;
      for (const [at, item] of a.items.entries()) if (!(await this.isEqual(item, b.items[at] as Value))) return false;
      return true;
    }
    if (a instanceof Dict && b instanceof Dict) {
      if (a.entries.size !== b.entries.size) return false;
      for (const [hash, [, item]] of a.entries) {
        const other = b.entries.get(hash);
        if (!other || !(await this.isEqual(item, other[1]))) return false;
      }
      return true;
    }
    if (a instanceof PySet && b instanceof PySet) {
      return a.entries.size === b.entries.size && [...a.entries.keys()].every((hash) => b.entries.has(hash));
    }
    return a instanceof Bytes && b instanceof Bytes && a.text === b.text;
  }

  async compare(operator: string, a: Value, b: Value): Promise<boolean> {
    switch (operator) {
      case '==':
        return this.isEqual(a, b);
      case '!=':
        return !(await this.isEqual(a, b));
      case 'is':
        return a === b;
      case 'is not':
        return a !== b;
      case 'in':
        return this.contains(b, a);
      case 'not in':
        return !(await this.contains(b, a));
    }
    const decide = (order: number) =>
      operator === '<' ? order < 0 : operator === '>' ? order > 0 : operator === '<=' ? order <= 0 : order >= 0;
    if (isNumber(a) && isNumber(b))
      return a < b ? decide(-1) : a > b ? decide(1) : Number(a) === Number(b) && decide(0);
    if (typeof a === 'string' && typeof b === 'string') return decide(a < b ? -1 : a > b ? 1 : 0);
    if (a instanceof Bytes && b instanceof Bytes) return decide(a.text < b.text ? -1 : a.text > b.text ? 1 : 0);
    if ((a instanceof List && b instanceof List) || (a instanceof Tuple && b instanceof Tuple)) {
      for (const [at, item] of a.items.entries()) {
        const other = b.items[at];
        if (other === undefined) return decide(1);
        if (!(await this.isEqual(item, other))) return this.compare(operator, item, other);
      }
      return decide(a.items.length - b.items.length);
    }
    if (a instanceof PySet && b instanceof PySet) {
      const [small, large] = operator.startsWith('<') ? [a, b] : [b, a];
      const isWithin = [...small.entries.keys()].every((hash) => large.entries.has(hash));
      return isWithin && (operator.endsWith('=') || small.entries.size < large.entries.size);
    }
    for (const [one, other, how] of [
      [a, b, operator],
      [b, a, entryOf(MIRRORED, operator) as string],
    ] as const) {
      const own = this.special(one, `__${entryOf(ORDER, how)}__`);
      const answer = own === undefined ? NOT_IMPLEMENTED : await this.call(own, [other]);
      if (answer !== NOT_IMPLEMENTED) return this.isTrue(answer);
    }
    return raise(
      'TypeError',
      `'${operator}' not supported between instances of '${typeOf(a).name}' and '${typeOf(b).name}'`,
    );
  }

  async contains(container: Value, item: Value): Promise<boolean> {
    if (typeof container === 'string') {
      if (typeof item !== 'string')
        raise('TypeError', `'in <string>' requires string as left operand, not ${typeOf(item).name}`);
      return container.includes(item as string);
    }
    if (container instanceof Dict || container instanceof PySet) return container.entries.has(hashed(item));
    if (container instanceof Bytes) {
      return container.text.includes(item instanceof Bytes ? item.text : String.fromCharCode(Number(item)));
    }
    const own = this.special(container, '__contains__');
    if (own !== undefined) return this.isTrue(await this.call(own, [item]));
    if (!(container instanceof Instance || typeof container === 'object') || container === null) {
      raise('TypeError', `argument of type '${typeOf(container).name}' is not iterable`);
    }
    const next = await this.iterate(container);
    for (let each = await next(); each !== undefined; each = await next())
      if (await this.isEqual(each, item)) return true;
    return false;
  }

  // Arithmetic.

  async operate(operator: string, a: Value, b: Value): Promise<Value> {
    if (isNumber(a) && isNumber(b)) return calculate(operator, a, b);
    const name = entryOf(BINARY, operator) as string;
    if (a instanceof Instance || b instanceof Instance) {
      for (const [one, other, title] of [
        [a, b, `__${name}__`],
        [b, a, `__r${name}__`],
      ] as const) {
        const own = this.special(one, title);
        const answer = own === undefined ? NOT_IMPLEMENTED : await this.call(own, [other]);
        if (answer !== NOT_IMPLEMENTED) return answer;
      }
    }
    if (operator === '%' && typeof a === 'string') return percent(this, a, b);
    return operateOnCollections(operator, a, b);
  }

  // Items.

  async item(value: Value, index: Value): Promise<Value> {
    if (value instanceof Dict) {
      const found = value.get(index);
      if (found !== undefined) return found;
      if (value.factory !== null) {
        const made = await this.call(value.factory);
        value.set(index, made);
        return made;
      }
      if (value.type?.name === 'Counter') return 0n;
      return raise('KeyError', index);
    }
    const own = this.special(value, '__getitem__');
    if (own !== undefined) return this.call(own, [index]);
    if (value instanceof Class) return value;
    const characters = typeof value === 'string' ? (/[\ud800-\udfff]/.test(value) ? [...value] : value) : null;
    const items =
      characters ??
      (value instanceof List || value instanceof Tuple ? value.items : value instanceof Bytes ? value.text : null);
    if (items === null) return raise('TypeError', `'${typeOf(value).name}' object is not subscriptable`);
    if (index instanceof Slice) {
      const places = placesOf(index, items.length);
      if (typeof items === 'string' || characters !== null) {
        const text = places.map((at) => items[at]).join('');
        return this.memory.made(value instanceof Bytes ? new Bytes(text) : text);
      }
      const chosen = places.map((at) => items[at] as Value);
      return this.memory.made(value instanceof List ? new List(chosen) : new Tuple(chosen));
    }
    const found = items[this.place(index, items.length, typeOf(value).name)] as Value;
    return value instanceof Bytes ? BigInt((found as string).charCodeAt(0)) : found;
  }

  place(index: Value, length: number, type: string, what = 'index'): number {
    if (typeof index !== 'bigint' && typeof index !== 'boolean') {
      const noun =
        type === 'str'
          ? 'string indices must be integers'
          : `${type} indices must be integers or slices, not ${typeOf(index).name}`;
      raise('TypeError', noun);
    }
    const at = Number(index) < 0 ? Number(index) + length : Number(index);
    if (at < 0 || at >= length) raise('IndexError', `${type === 'str' ? 'string' : type} ${what} out of range`);
    return at;
  }

  async setItem(target: Value, index: Value, value: Value): Promise<void> {
    if (target instanceof Dict) target.set(index, value);
    else if (target instanceof List) {
      if (index instanceof Slice) {
        const places = placesOf(index, target.items.length);
        const items = await this.list(value);
        const start = places[0] ?? Math.min(target.items.length, Number(index.from ?? 0));
        if (index.step === null || index.step === 1n) target.items.splice(start, places.length, ...items);
        else for (const [i, at] of places.entries()) target.items[at] = items[i] as Value;
      } else target.items[this.place(index, target.items.length, 'list', 'assignment index')] = value;
    } else {
      const own = this.special(target, '__setitem__');
      if (own === undefined) raise('TypeError', `'${typeOf(target).name}' object does not support item assignment`);
      await this.call(own as Value, [index, value]);
    }
  }

  async deleteItem(target: Value, index: Value): Promise<void> {
    if (target instanceof Dict) {
      if (!target.delete(index)) raise('KeyError', index);
    } else if (target instanceof List) {
      const places =
        index instanceof Slice
          ? placesOf(index, target.items.length)
          : [this.place(index, target.items.length, 'list', 'assignment index')];
      target.items = target.items.filter((_, at) => !places.includes(at));
    } else {
      const own = this.special(target, '__delitem__');
      if (own === undefined) raise('TypeError', `'${typeOf(target).name}' object doesn't support item deletion`);
      await this.call(own as Value, [index]);
    }
  }
}

function docOf({ definition }: Func): Value {
  const [first] = definition.body;
  return first?.kind === 'expression' && first.value.kind === 'constant' ? first.value.value : null;
}
