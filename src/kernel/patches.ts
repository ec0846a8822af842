import { define, type Fields, isObject, produce } from './draft';

/** A JSON patch whose path is a list of keys. Results and links store these. */
export interface Patch {
  readonly op: 'add' | 'replace' | 'remove';
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
}

export type Patches = readonly Patch[];

const isRecord = (value: unknown): value is Fields => isObject(value) && !Array.isArray(value);

/** The patches that make `after` of `before`. Shared parts are skipped, and an array is replaced as a whole. */
export function patchesBetween(before: unknown, after: unknown, path: Patch['path'] = []): Patches {
  if (before === after) return [];
  if (!isRecord(before) || !isRecord(after)) return [{ op: 'replace', path, value: after }];
  const removed = Object.keys(before).filter((key) => !Object.hasOwn(after, key));
  return [
    ...removed.map((key): Patch => ({ op: 'remove', path: [...path, key] })),
    ...Object.entries(after).flatMap(
      ([key, value]): Patches =>
        Object.hasOwn(before, key)
          ? patchesBetween(before[key], value, [...path, key])
          : [{ op: 'add', path: [...path, key], value }],
    ),
  ];
}

/** Applies patches of the fields of objects. The object that each patch changes must exist. */
export function applyPatches<T extends object>(base: T, patches: Patches): T {
  return produce(base, (draft) => {
    for (const { op, path, value } of patches) {
      // Safe key: a draft shows no inherited members.
      const parent = path.slice(0, -1).reduce((fields, key) => fields[key] as Fields, draft as Fields);
      const key = path.at(-1) as string | number;
      if (op === 'remove') delete parent[key];
      // A later patch may change the value.
      else define(parent, key, structuredClone(value));
    }
  });
}
