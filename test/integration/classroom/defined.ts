import { assert } from 'vitest';

export function defined<Value>(value: Value | null | undefined): Value {
  assert(value !== null && value !== undefined);
  return value;
}
