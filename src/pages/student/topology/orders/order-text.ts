import type { OrderView } from '../../../../views/orders/order-view';

export const isConfirmed = ({ state }: OrderView): boolean => state !== 'waiting' && state !== 'unconfirmed';

/** Before an item, a bare number would read as a quantity. */
export function labelOf({ number, item }: OrderView): string {
  if (number === null) return item ?? '?';
  return item ? `#${number} ${item}` : `${number}`;
}

/** The orders' numbers, with consecutive ones joined: `1–40`, `42`, `44`. */
export function rangesOf(orders: readonly OrderView[]): string[] {
  const numbers = orders.flatMap(({ number }) => number ?? []).sort((a, b) => a - b);
  const ranges: { first: number; last: number }[] = [];
  for (const number of numbers) {
    const range = ranges.at(-1);
    if (range?.last === number - 1) range.last = number;
    else ranges.push({ first: number, last: number });
  }

  return [
    ...ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}–${last}`)),
    ...orders.filter(({ number }) => number === null).map(labelOf),
  ];
}

export function hasReusedNumbers(orders: readonly OrderView[]): boolean {
  const numbers = orders.flatMap(({ number }) => number ?? []);
  return new Set(numbers).size < numbers.length;
}
