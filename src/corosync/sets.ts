/** Sets of node ids as ascending lists. */
import { plain } from '../kernel/plain';

export function union(a: readonly number[], b: readonly number[]): number[] {
  return [...new Set([...plain(a), ...plain(b)])].sort((x, y) => x - y);
}

export function without(a: readonly number[], b: readonly number[]): number[] {
  const unwanted = plain(b);
  return plain(a).filter((each) => !unwanted.includes(each));
}

export function isSubset(a: readonly number[], b: readonly number[]): boolean {
  const all = plain(b);
  return plain(a).every((each) => all.includes(each));
}

export function isEqual(a: readonly number[], b: readonly number[]): boolean {
  return a.length === b.length && isSubset(a, b);
}
