import { entryOf } from '../../kernel/records';

/** The shape of a JSON value. A text that is no primitive's name refers to a definition of the schema. */
export type Shape =
  | string
  | { readonly values: readonly unknown[] }
  | { readonly list: Shape; readonly length?: number }
  | { readonly map: Shape }
  | { readonly anyOf: readonly Shape[] }
  | { readonly required: Readonly<Record<string, Shape>>; readonly optional?: Readonly<Record<string, Shape>> };

/** Shapes by name. */
export type Schema = Readonly<Record<string, Shape>>;

/** Where a value departs from its shape. */
export interface Mismatch {
  readonly path: (string | number)[];
  readonly problem: string;
}

const PRIMITIVES: Readonly<Record<string, (value: unknown) => boolean>> = {
  any: () => true,
  boolean: (value) => typeof value === 'boolean',
  null: (value) => value === null,
  // JSON writes NaN and Infinity as null, and a mistyped command can leave either in a world that runs well.
  number: (value) => typeof value === 'number' || value === null,
  string: (value) => typeof value === 'string',
};

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The first place where `value` does not have `shape`; null if there is none. Unknown fields are allowed. */
export function findMismatch(value: unknown, shape: Shape, schema: Schema): Mismatch | null {
  const expected = (what: string): Mismatch => ({
    path: [],
    problem: value === undefined ? 'is missing' : `should be ${what}`,
  });
  const inside = (key: string | number, part: unknown, partShape: Shape) => {
    const mismatch = findMismatch(part, partShape, schema);
    mismatch?.path.unshift(key);
    return mismatch;
  };
  if (typeof shape === 'string') {
    const fits = entryOf(PRIMITIVES, shape);
    if (!fits) return findMismatch(value, entryOf(schema, shape) as Shape, schema);
    return fits(value) ? null : expected(shape === 'null' ? shape : `a ${shape}`);
  }
  if ('values' in shape) return shape.values.includes(value) ? null : expected(`one of: ${shape.values.join(', ')}`);
  if ('anyOf' in shape) return closestMismatch(value, shape.anyOf, schema);
  if ('list' in shape) {
    if (!Array.isArray(value)) return expected('a list');
    if (value.length < (shape.length ?? 0)) return expected(`a list of ${shape.length} items`);
    return firstOf(value.entries(), (index, item) => inside(index, item, shape.list));
  }
  if (!isRecord(value)) return expected('an object');
  if ('map' in shape) return firstOf(Object.entries(value), (key, item) => inside(key, item, shape.map));
  return (
    firstOf(Object.entries(shape.required), (key, field) => inside(key, entryOf(value, key), field)) ??
    firstOf(Object.entries(shape.optional ?? {}), (key, field) =>
      Object.hasOwn(value, key) ? inside(key, entryOf(value, key), field) : null,
    )
  );
}

/** If no alternative fits, the one that was meant is the one whose tag does, or else the one that fits deepest. */
function closestMismatch(value: unknown, alternatives: readonly Shape[], schema: Schema): Mismatch | null {
  const rank = ({ path, problem }: Mismatch) => path.length * 2 - Number(problem.startsWith('should be one of'));
  let closest: Mismatch | null = null;
  for (const alternative of alternatives) {
    const mismatch = findMismatch(value, alternative, schema);
    if (!mismatch) return null;
    if (!closest || rank(mismatch) >= rank(closest)) closest = mismatch;
  }
  return closest;
}

function firstOf<Key, Item>(
  entries: Iterable<[Key, Item]>,
  check: (key: Key, item: Item) => Mismatch | null,
): Mismatch | null {
  for (const [key, item] of entries) {
    const mismatch = check(key, item);
    if (mismatch) return mismatch;
  }
  return null;
}
