/*
 * Copy-on-write drafts of plain data. Reading a draft makes drafts of the objects read and copies nothing. Only a write
 * copies an object, and its ancestors are copied when the transaction ends. The simulator spends much of its time here:
 * measure any change with `quorate bench stress`.
 */

import { copyOfLarge, entriesOf, hasLazyEntries, isTableView, makeEntriesLazy, mergedEntries } from './large-table';

export type Fields = Record<PropertyKey, unknown>;

/** The key under which a draft gives its state. */
const STATE = Symbol('draft');
/** Up to this many children are searched in a list, which is cheaper to make than a map. */
const LISTED_CHILDREN = 8;
/** V8 gives an ordinary copy a hidden class for each of its keys, which takes quadratic time for a large table. */
const SMALL_KEYS = 64;
/** Such keys come first in an object, so if the last key is one, all are. */
const INDEX = /^[1-9]\d{0,8}$/;
/** All proxies have these empty targets, which tell `Array.isArray` what they are. */
const OBJECT = {};
const ARRAY: unknown[] = [];

export const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

export const stateOf = (value: unknown) => (isObject(value) ? (value[STATE] as DraftState | undefined) : undefined);

/** Reads a field without building a large table's entries. */
export const fieldOf = (fields: Fields, key: PropertyKey) => (key === 'entries' ? entriesOf(fields) : fields[key]);

export function shallowCopy<T extends object>(value: T): T {
  if (Array.isArray(value)) return [...value] as T;
  const keys = Object.keys(value);
  const last = keys.at(-1) ?? '';
  if (INDEX.test(last)) return copyOfNumbered(value as Fields, keys) as T;
  // V8 is several times slower at a spread that sees objects of many shapes.
  if (keys.length <= SMALL_KEYS && !Object.hasOwn(value, '__proto__')) return Object.assign({}, value);
  // Without a prototype it starts as a hash table, and `__proto__` is a key like any other.
  const copy: Fields = Object.create(null);
  for (const key of keys) copy[key] = (value as Fields)[key];
  return Object.setPrototypeOf(copy, Object.prototype);
}

/** A key more or less can turn an object into a hash table, and so would every later copy be. A spread gives it a hidden class again. */
function reshaped(value: Fields): Fields {
  if (Array.isArray(value) || isTableView(value)) return value;
  const keys = Object.keys(value);
  return keys.length > SMALL_KEYS || INDEX.test(keys.at(-1) ?? '') ? value : { ...value };
}

/** Numbers keep their order by themselves. With the highest first, V8 doesn't try to keep a process table as an array. */
function copyOfNumbered(value: Fields, keys: string[]): Fields {
  const copy: Fields = {};
  for (const key of keys.reverse()) copy[key] = value[key];
  return copy;
}

/** An assignment that also works for the key `__proto__`. */
export function define(fields: Fields, key: PropertyKey, value: unknown): void {
  if (key !== '__proto__') fields[key] = value;
  else Object.defineProperty(fields, key, { value, writable: true, enumerable: true, configurable: true });
}

/** The state of one draft, and the handler of its proxy. */
class DraftState implements ProxyHandler<object> {
  readonly base: Fields;
  readonly proxy: Fields;
  readonly root: DraftState;
  readonly parent: DraftState | null;
  /** Its key in the parent; null once something else has been put there. */
  key: PropertyKey | null;
  /** The base, or its copy after the first write. Children's changes are not in it. */
  fields: Fields;
  /** Whether it or anything below it was written to. */
  isChanged = false;
  hasOtherKeys = false;
  /** Whether it is some object's `entries`, which may be a large table. */
  readonly isEntries: boolean;
  /** Only the root's is set. */
  isOver = false;
  result: Fields | null = null;
  /** The keys at which objects were assigned, which may contain drafts. */
  assigned: PropertyKey[] | null = null;
  firstChild: DraftState | null = null;
  readonly sibling: DraftState | null;
  childCount = 0;
  childByKey: Map<PropertyKey | null, DraftState> | null = null;

  constructor(base: Fields, parent: DraftState | null, key: PropertyKey | null) {
    this.base = base;
    this.fields = base;
    this.parent = parent;
    this.root = parent ? parent.root : this;
    this.key = key;
    this.isEntries = key === 'entries' && !parent?.isEntries;
    this.sibling = parent ? parent.firstChild : null;
    this.proxy = new Proxy(Array.isArray(base) ? ARRAY : OBJECT, this) as Fields;
  }

  get(_: object, key: PropertyKey): unknown {
    if (this.root.isOver) throw new TypeError('a draft is used after its transaction');
    if (key === STATE) return this;
    const { fields, base } = this;
    const value = fieldOf(fields, key);
    if (typeof value !== 'object') return typeof value === 'function' && !Array.isArray(base) ? undefined : value;
    if (value === null) return value;
    if (key === '__proto__' && !Object.hasOwn(fields, key)) return undefined;
    // What the transaction has assigned is its own, and needs no draft.
    if (fields !== base && value !== fieldOf(base, key)) return value;
    return (this.child(key) ?? this.addChild(key, value as Fields)).proxy;
  }

  set(_: object, key: PropertyKey, value: unknown): boolean {
    const present = fieldOf(this.fields, key);
    const child = isObject(present) ? this.child(key) : undefined;
    if (child && child.proxy === value) return true;
    if (child) this.detach(child);
    if (Object.is(present, value) && (value !== undefined || Object.hasOwn(this.fields, key))) return true;
    if (present === undefined) this.hasOtherKeys = true;
    define(this.writable(), key, value);
    if (isObject(value)) {
      if (!this.assigned) this.assigned = [key];
      else if (Array.isArray(this.base) || !this.assigned.includes(key)) this.assigned.push(key);
    }
    return true;
  }

  defineProperty(target: object, key: PropertyKey, { value }: PropertyDescriptor): boolean {
    return this.set(target, key, value);
  }

  deleteProperty(_: object, key: PropertyKey): boolean {
    if (!Object.hasOwn(this.fields, key)) return true;
    const child = this.child(key);
    if (child) this.detach(child);
    this.hasOtherKeys = true;
    return delete this.writable()[key];
  }

  has(_: object, key: PropertyKey): boolean {
    return Array.isArray(this.base) ? key in this.fields : Object.hasOwn(this.fields, key);
  }

  ownKeys(): (string | symbol)[] {
    return Array.isArray(this.base) ? Reflect.ownKeys(this.fields) : Object.keys(this.fields);
  }

  getOwnPropertyDescriptor(_: object, key: PropertyKey): PropertyDescriptor | undefined {
    if (!Object.hasOwn(this.fields, key)) return undefined;
    const isField = key !== 'length' || !Array.isArray(this.base);
    return { value: this.peek(key), writable: true, enumerable: isField, configurable: isField };
  }

  /** Freezing would reach the target that all drafts share. */
  preventExtensions(): boolean {
    return false;
  }

  peek(key: PropertyKey): unknown {
    const value = fieldOf(this.fields, key);
    if (typeof value !== 'object') return typeof value === 'function' ? undefined : value;
    if (key === '__proto__' && !Object.hasOwn(this.fields, key)) return undefined;
    return this.child(key)?.proxy ?? value;
  }

  child(key: PropertyKey): DraftState | undefined {
    if (this.childByKey) return this.childByKey.get(key);
    for (let child = this.firstChild; child; child = child.sibling) if (child.key === key) return child;
    return undefined;
  }

  addChild(key: PropertyKey, base: Fields): DraftState {
    const child = new DraftState(base, this, key);
    this.firstChild = child;
    if (this.childByKey) this.childByKey.set(key, child);
    else if (++this.childCount > LISTED_CHILDREN) {
      this.childByKey = new Map();
      for (let each: DraftState | null = child; each; each = each.sibling) this.childByKey.set(each.key, each);
    }
    return child;
  }

  detach(child: DraftState): void {
    this.childByKey?.delete(child.key);
    child.key = null;
  }

  copy(): Fields {
    const { fields } = this;
    if (hasLazyEntries(fields))
      return Object.fromEntries(Object.keys(fields).map((key) => [key, fieldOf(fields, key)]));
    return (this.isEntries && copyOfLarge(fields, fields === this.base)) || shallowCopy(fields);
  }

  writable(): Fields {
    if (this.root.isOver) throw new TypeError('a draft is changed after its transaction');
    if (this.fields === this.base) {
      this.fields = this.copy();
      for (let state: DraftState | null = this; state && !state.isChanged; state = state.parent) state.isChanged = true;
    }
    return this.fields;
  }

  /** The present value. `ending` is the root of the transaction that ends, if one does: its copies are then used up. */
  value(ending: DraftState | null): Fields {
    if (!this.isChanged) return this.base;
    if (this.result) return this.result;
    const end = ending === this.root ? ending : null;
    const own = end && this.fields !== this.base ? this.fields : this.copy();
    const value = end && this.hasOtherKeys ? reshaped(own) : own;
    for (let child = this.firstChild; child; child = child.sibling) {
      // An array loses elements without notice when its length is set.
      if (child.isChanged && child.key !== null && value[child.key] === child.base) value[child.key] = child.value(end);
    }
    if (this.assigned)
      for (const key of this.assigned) {
        const part = value[key];
        if (isObject(part)) value[key] = undrafted(part, this.base[key], end);
      }
    if (this.child('entries') || hasLazyEntries(this.base)) makeEntriesLazy(value);
    if (end) this.result = value;
    return value;
  }
}

/**
 * Replaces the drafts in a value: in place when the transaction ends, and otherwise in copies. It doesn't search frozen
 * objects, nor parts that are also in `former`, the value that this one replaces.
 */
export function undrafted(value: Fields, former: unknown, ending: DraftState | null): Fields {
  if (value === former) return value;
  const state = stateOf(value);
  if (state) return mergedEntries(state.value(ending));
  if (Object.isFrozen(value)) return value;
  const before = isObject(former) ? former : undefined;
  let result = value;
  const keys = Array.isArray(value) ? null : Object.keys(value);
  const count = (keys ?? (value as unknown as unknown[])).length;
  for (let at = 0; at < count; at++) {
    const key = keys ? (keys[at] as string) : at;
    const part = value[key];
    if (!isObject(part)) continue;
    const replacement = undrafted(part, before?.[key], ending);
    if (replacement === part) continue;
    if (!ending && result === value) result = shallowCopy(value);
    result[key] = replacement;
  }
  return result;
}

let openTransactions = 0;

/** If so, the base of the innermost may contain objects that an outer one has yet to change in place. */
export const isInNestedTransaction = (): boolean => openTransactions > 1;

/**
 * Lets `change` mutate a draft of `base`, and gives the result, which shares all that is unchanged with `base`. An object
 * that is assigned to a draft becomes part of the result as it is. Freeze a large one that contains no drafts, so that it
 * isn't searched for them.
 */
export function produce<T extends object>(base: T, change: (draft: T) => unknown): T {
  const root = new DraftState(base as Fields, null, null);
  openTransactions++;
  try {
    change(root.proxy as T);
    return root.value(root) as T;
  } finally {
    root.isOver = true;
    openTransactions--;
  }
}
