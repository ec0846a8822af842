import type { CelInput } from '@bufbuild/cel';

/** Facts are immutable, and most are shared between one world and the next. */
const converted = new WeakMap<object, CelInput>();

/** Converts to CEL input: objects become maps, and whole numbers become integers. */
export function celInput(value: unknown): CelInput {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return value;
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (typeof value !== 'object') throw new TypeError(`a ${typeof value} has no place in a view`);
  let input = converted.get(value);
  if (!input) {
    input = Array.isArray(value)
      ? value.map(celInput)
      : new Map(
          Object.entries(value)
            .filter(([, entry]) => entry !== undefined)
            .map(([key, entry]) => [key, celInput(entry)]),
        );
    converted.set(value, input);
  }
  return input;
}
