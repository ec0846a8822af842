/*
 * A write copies the object that it changes, so filling a directory file by file would take quadratic time. Large `entries`
 * are therefore kept as a shared base plus the latest changes. In a finished world they are a getter, which builds the plain
 * object when it is first read: JSON, structuredClone and all other readers see plain data.
 */
import { entryOf, setEntry } from './records';

type Entries = Record<string, unknown>;

/** Fewer entries are simply copied. */
const ENTRIES_MIN = 400;
/** More changes are merged into a new base. */
const CHANGES_MAX = 128;

const tablesByView = new WeakMap<object, Table>();
const viewsByOwner = new WeakMap<object, Entries>();

class Table implements ProxyHandler<object> {
  /** Behaves like the plain object. */
  readonly view = new Proxy({}, this) as Entries;

  constructor(
    readonly base: Entries,
    readonly changed = new Map<string, unknown>(),
    /** A name that is added again stays here, since it moves to the end. */
    readonly removed = new Set<string>(),
  ) {
    tablesByView.set(this.view, this);
  }

  get(_: object, key: string): unknown {
    if (this.changed.has(key) || this.removed.has(key)) return this.changed.get(key);
    return entryOf(this.base, key);
  }

  has(_: object, key: string): boolean {
    return this.changed.has(key) || (!this.removed.has(key) && Object.hasOwn(this.base, key));
  }

  set(_: object, key: string, value: unknown): boolean {
    this.changed.set(key, value);
    return true;
  }

  defineProperty(target: object, key: string, { value }: PropertyDescriptor): boolean {
    return this.set(target, key, value);
  }

  deleteProperty(_: object, key: string): boolean {
    this.changed.delete(key);
    if (Object.hasOwn(this.base, key)) this.removed.add(key);
    return true;
  }

  ownKeys(): string[] {
    return Object.keys(this.merged());
  }

  getOwnPropertyDescriptor(target: object, key: string): PropertyDescriptor | undefined {
    if (!this.has(target, key)) return undefined;
    return { value: this.get(target, key), writable: true, enumerable: true, configurable: true };
  }

  merged(): Entries {
    // Without a prototype it starts as a hash table.
    const entries: Entries = Object.create(null);
    for (const key of Object.keys(this.base))
      if (!this.removed.has(key)) setEntry(entries, key, entryOf(this.base, key));
    for (const [key, value] of this.changed) setEntry(entries, key, value);
    return Object.setPrototypeOf(entries, Object.prototype);
  }
}

const tableOf = (entries: unknown) => tablesByView.get(entries as object);

export const isTableView = (entries: object): boolean => tablesByView.has(entries);

export const hasLazyEntries = (owner: object): boolean => viewsByOwner.has(owner);

/** `owner.entries` without building them. It is for looking up names, and must not be stored. */
export function entriesOf<T>(owner: { readonly entries?: T }): T {
  return (viewsByOwner.get(owner) ?? owner.entries) as T;
}

/** The plain object for what may be a table's view. */
export const mergedEntries = <T>(entries: T): T => (tableOf(entries)?.merged() as T | undefined) ?? entries;

/**
 * A cheap, writable copy of large entries; undefined for small ones. Only those of a finished world (`isSettled`) can become
 * a base, which must never change.
 */
export function copyOfLarge(entries: Entries, isSettled: boolean): Entries | undefined {
  const table = tableOf(entries);
  if (!table) {
    const isLarge = isSettled && !Array.isArray(entries) && Object.keys(entries).length >= ENTRIES_MIN;
    return isLarge ? new Table(entries).view : undefined;
  }

  const { base, changed, removed } = table;
  if (isSettled && changed.size + removed.size > CHANGES_MAX) return new Table(table.merged()).view;
  return new Table(base, new Map(changed), new Set(removed)).view;
}

/** If `owner.entries` is a table's view, hides it behind the getter. */
export function makeEntriesLazy(owner: { entries?: unknown }): void {
  const table = tableOf(owner.entries);
  if (!table) return;

  let merged: Entries | undefined;
  viewsByOwner.set(owner, table.view);
  Object.defineProperty(owner, 'entries', { enumerable: true, get: () => (merged ??= table.merged()) });
}

/** Adds up a measure of all entries. `sums` remembers it for each base, so that only the changes are measured again. */
export function sumOfEntries<T>(
  owner: { readonly entries: Record<string, T> },
  measure: (entry: T) => number,
  sums: WeakMap<object, number>,
): number {
  const add = (sum: number, entry: unknown) => (entry === undefined ? sum : sum + measure(entry as T));
  const table = tableOf(entriesOf(owner));
  if (!table) return Object.values(owner.entries).reduce(add, 0);

  const { base, changed, removed } = table;
  let sum = sums.get(base) ?? Object.values(base).reduce<number>(add, 0);
  sums.set(base, sum);

  for (const key of removed) if (!changed.has(key)) sum -= add(0, entryOf(base, key));
  for (const [key, entry] of changed) sum = add(sum, entry) - add(0, entryOf(base, key));
  return sum;
}
