import type { Definition } from './ast';

/** What a name can stand for. Whole numbers are `bigint`, others `number`. */
export type Value = null | boolean | bigint | number | string | Thing;

export type Thing =
  | List
  | Tuple
  | Dict
  | PySet
  | Bytes
  | Slice
  | Iterator
  | Class
  | Instance
  | Func
  | Native
  | Method
  | Module
  | Special
  | Wrapped;

/** The first that is there: None is. */
export function first(...values: readonly (Value | undefined)[]): Value | undefined {
  return values.find((value) => value !== undefined);
}

export class List {
  constructor(public items: Value[]) {}
}

export class Tuple {
  constructor(
    readonly items: readonly Value[],
    /** Of a named tuple. */
    readonly type: Class | null = null,
  ) {}
}

/** What equal keys have in common; undefined: it can't be a key. */
export function keyOf(value: Value): string | undefined {
  switch (typeof value) {
    case 'string':
      return `s${value}`;
    case 'bigint':
      return `n${value}`;
    case 'boolean':
      return value ? 'n1' : 'n0';
    case 'number':
      return `n${Object.is(value, -0) ? 0 : value}`;
  }
  if (value === null) return 'None';
  if (value instanceof Tuple) {
    const keys = value.items.map(keyOf);
    return keys.includes(undefined) ? undefined : `(${keys.map((key) => `${key?.length}:${key}`).join()})`;
  }
  if (value instanceof Bytes) return `b${value.text}`;
  if (value instanceof PySet) return value.isFrozen ? `f${[...value.entries.keys()].sort().join('\0')}` : undefined;
  if (value instanceof List || value instanceof Dict) return undefined;
  return `#${identityOf(value)}`;
}

const identities = new WeakMap<object, number>();
let lastIdentity = 0;

export function identityOf(value: object): number {
  let identity = identities.get(value);
  if (identity === undefined) {
    identity = ++lastIdentity;
    identities.set(value, identity);
  }
  return identity;
}

export class Dict {
  readonly entries = new Map<string, [Value, Value]>();
  /** Of a defaultdict: what makes a missing value. */
  factory: Value = null;
  type: Class | null = null;

  constructor(entries: Iterable<readonly [Value, Value]> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }
  get(key: Value): Value | undefined {
    return this.entries.get(hashed(key))?.[1];
  }
  set(key: Value, value: Value): void {
    const hash = hashed(key);
    const before = this.entries.get(hash);
    if (before) before[1] = value;
    else this.entries.set(hash, [key, value]);
  }
  delete(key: Value): boolean {
    return this.entries.delete(hashed(key));
  }
}

/** Thrown for a key that can't be one; the interpreter makes its TypeError of it. */
export class UnhashableError extends Error {
  override readonly name = 'UnhashableError';
  constructor(readonly value: Value) {
    super();
  }
}

export function hashed(key: Value): string {
  const hash = keyOf(key);
  if (hash === undefined) throw new UnhashableError(key);
  return hash;
}

export class PySet {
  readonly entries = new Map<string, Value>();
  constructor(
    items: Iterable<Value> = [],
    readonly isFrozen = false,
  ) {
    for (const item of items) this.add(item);
  }
  add(item: Value): void {
    const hash = hashed(item);
    if (!this.entries.has(hash)) this.entries.set(hash, item);
  }
}

/** Bytes as characters below 256. */
export class Bytes {
  constructor(readonly text: string) {}
}

export class Slice {
  constructor(
    readonly from: Value,
    readonly to: Value,
    readonly step: Value,
  ) {}
}

/** What can be gone through once: generators, files, `map`, `range`. Undefined: it is through. */
export class Iterator {
  constructor(
    readonly next: (sent: Value) => Promise<Value | undefined> | Value | undefined,
    readonly type = 'iterator',
  ) {}
}

export class Class {
  readonly order: readonly Class[];
  constructor(
    readonly name: string,
    readonly bases: readonly Class[],
    readonly attributes: Map<string, Value>,
    /** Makes a value of a type that is built in. */
    readonly make: NativeCall | null = null,
    readonly module = 'builtins',
  ) {
    // Depth first, where a shared ancestor comes behind all that it has.
    const all = [this, ...bases.flatMap((base) => base.order)];
    this.order = all.filter((each, at) => all.lastIndexOf(each) === at);
  }
  find(name: string): Value | undefined {
    for (const each of this.order) {
      const value = each.attributes.get(name);
      if (value !== undefined) return value;
    }
    return undefined;
  }
  isA(other: Class): boolean {
    return this.order.includes(other);
  }
}

export class Instance {
  readonly attributes = new Map<string, Value>();
  /** Called when it is assigned to something, and so outlives the expression that made it. */
  onAssigned?: () => void;
  constructor(readonly type: Class) {}
}

/** The names that a running piece of text sees. */
export interface Scope {
  readonly names: Map<string, Value>;
  readonly kind: 'module' | 'function' | 'class';
  readonly outer: Scope | null;
  readonly globals: Map<string, Value>;
  /** Names that `global` and `nonlocal` lead elsewhere. */
  readonly elsewhere: Map<string, Map<string, Value>>;
  readonly file: string;
  /** What runs, as tracebacks name it. */
  readonly title: string;
  line: number;
  /** Of a generator: hands a value out and gives what was sent back. */
  readonly hand?: (value: Value) => Promise<Value>;
  /** Class and first argument of a method, for `super()`. */
  readonly self?: { readonly type: Class; readonly value: Value };
}

export class Func {
  readonly attributes = new Map<string, Value>();
  /** The class that it was written in. */
  owner: Class | null = null;
  constructor(
    readonly definition: Definition,
    readonly starts: readonly (Value | undefined)[],
    readonly scope: Scope,
  ) {}
}

export type Named = ReadonlyMap<string, Value>;
/** Whoever runs Python, as functions see it that belong to all of them. */
export interface Runner {
  call(callee: Value, args?: readonly Value[], named?: Named): Promise<Value>;
  attribute(value: Value, name: string): Promise<Value>;
  special(value: Value, name: string): Value | undefined;
  item(value: Value, index: Value): Promise<Value>;
  list(value: Value): Promise<Value[]>;
  isTrue(value: Value): Promise<boolean>;
  isEqual(a: Value, b: Value): Promise<boolean>;
  compare(operator: string, a: Value, b: Value): Promise<boolean>;
  operate(operator: string, a: Value, b: Value): Promise<Value>;
  text(value: Value): Promise<string>;
  repr(value: Value): Promise<string>;
}

export type NativeCall = (args: readonly Value[], named: Named, runner: Runner) => Promise<Value> | Value;

/** A function that isn't written in Python. */
export class Native {
  constructor(
    readonly name: string,
    readonly call: NativeCall,
  ) {}
}

export class Method {
  constructor(
    readonly self: Value,
    readonly call: Value,
  ) {}
}

export class Module {
  constructor(
    readonly name: string,
    readonly attributes: Map<string, Value>,
  ) {}
}

/** `...` and NotImplemented. */
export class Special {
  constructor(readonly name: string) {}
}
export const ELLIPSIS = new Special('Ellipsis');
export const NOT_IMPLEMENTED = new Special('NotImplemented');

/** A function that a class gives out in another way. */
export class Wrapped {
  setter: Value = null;
  constructor(
    readonly kind: 'property' | 'staticmethod' | 'classmethod',
    readonly inner: Value,
  ) {}
}

/** An exception on its way. */
export class Raised extends Error {
  override readonly name = 'Raised';
  /** Where it has been, the innermost first. */
  readonly trace: { file: string; line: number; title: string }[] = [];
  constructor(readonly value: Instance) {
    super(value.type.name);
  }
}
