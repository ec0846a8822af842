export type Comparison<T> = (a: T, b: T) => number;

/** Compares strings by code unit, independently of the locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

/** Creates a comparison that sorts by descending key, with true before false. */
export const higher =
  <T>(key: (item: T) => number | boolean): Comparison<T> =>
  (a, b) =>
    Number(key(b)) - Number(key(a));

/** Combines comparisons so that the first non-zero result decides. */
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
 * A stable merge sort. Some comparisons, such as free capacity, are not transitive, so the result depends on which
 * pairs are compared. The built-in sort leaves that unspecified.
 */
export function mergeSort<T>(items: readonly T[], compare: Comparison<T>): T[] {
  if (items.length < 2) return [...items];
  const half = items.length >> 1;
  const left = mergeSort(items.slice(0, half), compare);
  const right = mergeSort(items.slice(half), compare);
  let l = 0;
  let r = 0;
  return items.map(() => {
    const fromLeft = r === right.length || (l < left.length && compare(left[l] as T, right[r] as T) <= 0);
    return (fromLeft ? left[l++] : right[r++]) as T;
  });
}

/** Memoizes a function of one argument. */
export function memoize<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as V;
  };
}
