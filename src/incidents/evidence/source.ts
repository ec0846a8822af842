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

/** The items of a list in the order of time that lie between two times. */
export function between<Item extends { readonly time: number }>(
  items: readonly Item[],
  from: number,
  to: number,
): Item[] {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle] as Item).time < from) low = middle + 1;
    else high = middle;
  }
  while (high < items.length && (items[high] as Item).time <= to) high++;
  return items.slice(low, high);
}

export const byTime = (a: { readonly time: number }, b: { readonly time: number }): number => a.time - b.time;
