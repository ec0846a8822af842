/** Ways to use a draft without the cost of drafting what is in it. They all accept plain values too. */
import { define, type Fields, isObject, stateOf, undrafted } from './draft';
import { entriesOf, mergedEntries } from './large-table';
import { entryOf } from './records';

export const isDraft = (value: unknown): boolean => stateOf(value) !== undefined;

/** What a possible draft was when its transaction began. */
export const original = <T>(value: T): T => mergedEntries(stateOf(value)?.base as T | undefined) ?? value;

/**
 * A read-only snapshot of a possible draft. Reading a draft creates a draft of everything read, whereas this copies
 * only what the transaction has changed.
 */
export const plain = <T>(value: T): T => mergedEntries(stateOf(value)?.value(null) as T | undefined) ?? value;

/** Replaces any drafts nested in a small, newly built value with their current contents. */
export const withoutDrafts = <T>(value: T): T => (isObject(value) ? (undrafted(value, undefined, null) as T) : value);

/** Reads one property of a possible draft, read-only, without making a draft of it. */
export function peek<T extends object, K extends keyof T>(value: T, key: K): T[K] {
  const state = stateOf(value);
  if (state) return state.peek(key) as T[K];
  return (key === 'entries' ? entriesOf(value) : entryOf(value as Fields, key as string)) as T[K];
}

/**
 * The fields of a possible draft, read-only and without any copying. Its primitive values and its keys are up to date;
 * the objects in it may lack the transaction's changes, so read those with `peek`.
 */
export const fieldsOf = <T>(value: T): T => (stateOf(value)?.fields as T | undefined) ?? value;

/** Assigns an object that contains no drafts and never will, so that it isn't searched for them. */
export function assignPlain<T extends object, K extends keyof T>(target: T, key: K, value: T[K]): void {
  const state = stateOf(target);
  const child = state?.child(key);
  if (child) state?.detach(child);
  if (state && !Object.hasOwn(state.fields, key)) state.hasOtherKeys = true;
  define(state ? state.writable() : (target as Fields), key, value);
}

/** Descends through a possible draft as a chain of `peek` would, but without asking a proxy at each step. */
export class Cursor {
  #state: ReturnType<typeof stateOf>;
  /** As `fieldsOf` gives them. */
  #fields: unknown;

  constructor(value: object) {
    this.#state = stateOf(value);
    this.#fields = this.#state?.fields ?? value;
  }

  /** As `peek` gives it. */
  get value(): unknown {
    return this.#state?.proxy ?? this.#fields;
  }

  /** Moves to a property, and gives its fields. */
  enter(key: string): unknown {
    const fields = this.#fields as Fields;
    const value = key === 'entries' ? entriesOf(fields) : entryOf(fields, key);
    this.#state = this.#state?.child(key);
    this.#fields = this.#state?.fields ?? value;
    return this.#fields;
  }
}
