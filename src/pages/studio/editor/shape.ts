import type { Path } from './place';

/** As much of JSON Schema as zod makes of lab.yaml's schema. */
export interface Shape {
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly additionalProperties?: Shape | boolean;
  readonly required?: readonly string[];
  readonly items?: Shape;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly anyOf?: readonly Shape[];
  readonly oneOf?: readonly Shape[];
}

const withChoices = (shape: Shape): Shape[] => [shape, ...(shape.anyOf ?? shape.oneOf ?? []).flatMap(withChoices)];

/** All that may stand at a path. */
export function shapesAt(top: Shape, path: Path): Shape[] {
  return path.reduce(
    (shapes, key) =>
      shapes.flatMap(({ items, properties, additionalProperties }) => {
        const next = key === '-' ? items : (properties?.[key] ?? additionalProperties);
        return typeof next === 'object' ? withChoices(next) : [];
      }),
    withChoices(top),
  );
}

export function valuesOf(shape: Shape): string[] {
  return (
    shape.enum ?? (shape.const !== undefined ? [shape.const] : shape.type === 'boolean' ? [true, false] : [])
  ).map(String);
}

/** Stands in an outline where something is to be written. */
export const GAP = '\0';

/** The lines of a key with all that must stand below it. */
export function outline(key: string, shape: Shape): string[] {
  const item = shape.items && required(shape.items);
  if (item?.length === 0 && shape.items?.type === 'string') return [`${key}: [${GAP}]`];
  const below = item ? asItem(item) : required(shape);
  return below.length > 0 ? [`${key}:`, ...below.map((line) => `  ${line}`)] : [`${key}: ${GAP}`];
}

/** A check needs one of several keys, which a schema can't call required: the usual one stands for them. */
export function required({ properties = {}, required: keys = [] }: Shape): string[] {
  return Object.entries(properties).flatMap(([key, shape]) =>
    keys.includes(key) || key === 'holds' ? outline(key, shape) : [],
  );
}

export const asItem = ([first = GAP, ...rest]: readonly string[]): string[] => [
  `- ${first}`,
  ...rest.map((line) => `  ${line}`),
];
