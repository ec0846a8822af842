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

/** Like `weakMemoize`, for a function with further arguments, which `keyOf` tells apart. */
export function weakMemoizeBy<K extends object, Rest extends unknown[], V>(
  compute: (owner: K, ...rest: Rest) => V,
  keyOf: (...rest: NoInfer<Rest>) => string,
): (owner: K, ...rest: Rest) => V {
  const cacheOf = weakMemoize((_: K) => new Map<string, V>());
  return (owner, ...rest) => {
    const [cache, key] = [cacheOf(owner), keyOf(...rest)];
    if (!cache.has(key)) cache.set(key, compute(owner, ...rest));
    return cache.get(key) as V;
  };
}
