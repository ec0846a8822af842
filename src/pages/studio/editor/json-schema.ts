import { entryOf } from '../../../kernel/records';
import type { Path } from './yaml-cursor';

/** The subset of JSON Schema that zod generates for lab.yaml. */
export interface JsonSchema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly additionalProperties?: JsonSchema | boolean;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
}

const withChoices = (schema: JsonSchema): JsonSchema[] => [
  schema,
  ...(schema.anyOf ?? schema.oneOf ?? []).flatMap(withChoices),
];

/** All schemas that can apply at a path. */
export function schemasAt(top: JsonSchema, path: Path): JsonSchema[] {
  return path.reduce(
    (schemas, key) =>
      schemas.flatMap(({ items, properties, additionalProperties }) => {
        const next = key === '-' ? items : (entryOf(properties, key) ?? additionalProperties);
        return typeof next === 'object' ? withChoices(next) : [];
      }),
    withChoices(top),
  );
}

export function valuesOf(schema: JsonSchema): string[] {
  return (
    schema.enum ?? (schema.const !== undefined ? [schema.const] : schema.type === 'boolean' ? [true, false] : [])
  ).map(String);
}

/** Marks a tab stop in an outline. */
export const TAB_STOP = '\0';

/** The lines for a key and its required children. */
export function outline(key: string, schema: JsonSchema): string[] {
  const item = schema.items && required(schema.items);
  if (item?.length === 0 && schema.items?.type === 'string') return [`${key}: [${TAB_STOP}]`];
  const below = item ? asItem(item) : required(schema);
  return below.length > 0 ? [`${key}:`, ...below.map((line) => `  ${line}`)] : [`${key}: ${TAB_STOP}`];
}

const USUAL = ['checks', 'served', 'under', 'holds', 'otherwise', 'do', 'within'];

/**
 * The outline of an object's required keys. A check needs one of several keys, which the schema can't mark as required,
 * so its most common form is added. The same goes for a goal, a promise and a trial.
 */
export function required({ properties = {}, required: keys = [] }: JsonSchema): string[] {
  return Object.entries(properties).flatMap(([key, schema]) =>
    keys.includes(key) || (USUAL.includes(key) && !('notBefore' in properties)) ? outline(key, schema) : [],
  );
}

export const asItem = ([first = TAB_STOP, ...rest]: readonly string[]): string[] => [
  `- ${first}`,
  ...rest.map((line) => `  ${line}`),
];
