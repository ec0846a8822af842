/**
 * Plain objects as tables of names. A name may come from a user, and `record[name]` takes `constructor`, `toString` and
 * `__proto__` for something else than names. The linter therefore demands these functions wherever a key may be any text.
 */

/** What a record holds under a name. */
export function entryOf<T>(record: Readonly<Record<string, T>> | null | undefined, name: string): T | undefined {
  if (!record) return undefined;
  const value = record[name];
  // Only functions and the prototype itself are inherited. The check is rare, so that drafts stay fast.
  const mayBeInherited = typeof value === 'function' || value === Object.prototype;
  return mayBeInherited && !Object.hasOwn(record, name) ? undefined : value;
}

/** Stores a value under a name. It becomes an ordinary field, which survives JSON and copying. */
export function setEntry<T>(record: Record<string, T>, name: string, value: NoInfer<T>): void {
  if (name !== '__proto__') record[name] = value;
  else Object.defineProperty(record, name, { value, writable: true, enumerable: true, configurable: true });
}

export function mapValues<A, B>(
  record: Readonly<Record<string, A>>,
  map: (value: A, name: string) => B,
): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, map(value, name)]));
}
