export type Comparison<T> = (a: T, b: T) => number;

/** By code units, whatever the locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** The higher key comes first; true is higher than false. */
export const higher =
  <T>(key: (item: T) => number | boolean): Comparison<T> =>
  (a, b) =>
    Number(key(b)) - Number(key(a));

/** The first criterion that tells two items apart decides. */
export function byCriteria<T>(...criteria: Comparison<T>[]): Comparison<T> {
  return (a, b) => {
    for (const criterion of criteria) {
      const order = criterion(a, b);
      if (order !== 0) return order;
    }
    return 0;
  };
}

/**
 * A stable sort by halving. Some criteria are not transitive (who leads in more kinds of capacity, say), so the outcome
 * depends on which pairs are compared, and the engine's own sort makes no promise about that.
 */
export function ranked<T>(items: readonly T[], compare: Comparison<T>): T[] {
  if (items.length < 2) return [...items];
  const half = items.length >> 1;
  const left = ranked(items.slice(0, half), compare);
  const right = ranked(items.slice(half), compare);
  let l = 0;
  let r = 0;
  return items.map(() => {
    const fromLeft = r === right.length || (l < left.length && compare(left[l] as T, right[r] as T) <= 0);
    return (fromLeft ? left[l++] : right[r++]) as T;
  });
}

/** Computes each key once. */
export function remembered<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as V;
  };
}
