import type { LogLine } from '../logs/parse';

/** What supports a statement: a line of a log, or the index of a step. */
export type Source = LogLine | number;

/** A time that is known only within bounds, in Unix ms. They are infinite where nothing is known. */
export interface Bounds {
  readonly earliest: number;
  readonly latest: number;
}

export const NEVER = Number.POSITIVE_INFINITY;

export const boundsOf = ({ time, blur }: LogLine): Bounds => ({ earliest: time, latest: time + blur });

export const overlap = (a: Bounds, b: Bounds, slack = 0): boolean =>
  a.earliest <= b.latest + slack && b.earliest <= a.latest + slack;

interface Timed {
  readonly time: number;
}

/** In a list in the order of time, the index of the first item that is not before a time. */
export function indexAt(items: readonly Timed[], from: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle] as Timed).time < from) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** In such a list, the last fitting item before a time. */
export function lastBefore<Item extends Timed>(
  items: readonly Item[],
  time: number,
  fits: (item: Item) => boolean,
): Item | undefined {
  for (let at = indexAt(items, time) - 1; at >= 0; at--) if (fits(items[at] as Item)) return items[at];
  return undefined;
}

/** The items of such a list that lie between two times. */
export function between<Item extends Timed>(items: readonly Item[], from: number, to: number): Item[] {
  const low = indexAt(items, from);
  let high = low;
  while (high < items.length && (items[high] as Item).time <= to) high++;
  return items.slice(low, high);
}

export const byTime = (a: { readonly time: number }, b: { readonly time: number }): number => a.time - b.time;
