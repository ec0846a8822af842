import { ITEM, OutOfMemoryError, RESIDENT_MAX, sizeOf } from '../../../shell/memory';
import { isArray, type Json } from './json';

/** Values never change, so a large one is weighed once. */
const weights = new WeakMap<object, number>();
const LARGE = 32 * ITEM;

/** Bytes of a value as if nothing in it were shared, which is how it is printed. */
function weightOf(value: Json): number {
  if (typeof value !== 'object' || value === null) return sizeOf(value);
  let weight = weights.get(value);
  if (weight !== undefined) return weight;
  weight = 2 * ITEM;
  for (const part of value.values()) weight += weightOf(part);
  if (!isArray(value)) for (const key of value.keys()) weight += sizeOf(key);
  if (weight > LARGE) weights.set(value, weight);
  return weight;
}

/** Gives a value back if jq may hold it. */
export function bearable(value: Json): Json {
  if (weightOf(value) > RESIDENT_MAX) throw new OutOfMemoryError();
  return value;
}

/** Results as an array; there may be no end of them. */
export function collected(values: Iterable<Json>): Json[] {
  const all: Json[] = [];
  let weight = 0;
  for (const value of values) {
    weight += weightOf(value);
    if (weight > RESIDENT_MAX) throw new OutOfMemoryError();
    all.push(value);
  }
  return all;
}
