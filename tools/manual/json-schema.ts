/** Describes the types of a JSON schema in words. */

import type * as z from 'zod/mini';
import { LIMITS } from '../../src/lab/format/limits';
import { code } from './markdown';

export type Schema = z.core.JSONSchema.JSONSchema;

/** Longer lists of values have a page of their own. */
const VALUES_MAX = 20;

export const alternativesOf = (schema: Schema): Schema[] =>
  (schema.anyOf ?? schema.oneOf)?.flatMap((each) => alternativesOf(each as Schema)) ?? [schema];

export const propertiesOf = (schema: Schema) => Object.entries(schema.properties ?? {}) as [string, Schema][];

/** A fault has one form for each kind. A single mapping may have a field `kind` too. */
export function isFault(schema: Schema): boolean {
  const forms = alternativesOf(schema);
  return forms.length > 1 && forms.every((each) => each.properties?.kind);
}

export const isTranslated = (schema: Schema): boolean => schema.properties?.ko !== undefined;

export function typeOf(schema: Schema): string {
  if (isFault(schema)) return '[fault](faults.md)';
  return [...new Set(alternativesOf(schema).map(singleTypeOf))].join(' or ');
}

/** The limit that all lists share is on the page of limits, so only a tighter one is named. */
const lengthLimitOf = ({ maxItems }: Schema): string =>
  maxItems !== undefined && maxItems < LIMITS.entries ? ` (at most ${maxItems})` : '';

function singleTypeOf(schema: Schema): string {
  if (isTranslated(schema)) return 'translated text';
  if (schema.const !== undefined) return code(String(schema.const));
  if (schema.enum) return schema.enum.length > VALUES_MAX ? 'id' : schema.enum.map((each) => code(`${each}`)).join(' ');
  if (schema.type === 'array') return `list of ${typeOf(schema.items as Schema)}${lengthLimitOf(schema)}`;
  return schema.type === 'object' ? 'mapping' : String(schema.type);
}
