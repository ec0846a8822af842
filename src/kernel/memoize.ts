/**
 * Remembers the results of a pure function of a text or a number, such as the parser of a file that is read far more
 * often than it changes. Callers share a result and must not change it. After `limit` results it starts over.
 */
export function memoize<Key extends string | number, Result>(
  compute: (key: Key) => Result,
  limit = 100,
): (key: Key) => Result {
  const known = new Map<Key, Result>();
  return (key) => {
    let result = known.get(key);
    if (result === undefined) {
      result = compute(key);
      if (known.size >= limit) known.clear();
      known.set(key, result);
    }
    return result;
  };
}

/** Caches a function of an immutable object, such as a world or a CIB, for as long as that object lives. */
export function weakMemoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new WeakMap<K, V>();
  return (key) => {
    if (!cache.has(key)) cache.set(key, compute(key));
    return cache.get(key) as V;
  };
}
