import * as z from 'zod/mini';
import { entryOf } from '../../../kernel/records';
import type { Mistake } from '../../../text/mistake';
import { nearest } from '../../../text/nearest';
import type { Translated } from '../../../text/translated';
import { FIELDS, unknown } from '../mistakes';
import { LabError, type Problem } from '../problem';
import { type LabFile, labSchema } from '../schema';
import { meanings } from '../schema-fields';
import type { Path, Source } from './source';

/** Translates schema violations into messages for authors. */

type Schema = z.core.$ZodType;
type Issue = z.core.$ZodIssue;

/** Names that other tools use for these fields. */
const FIELD_SYNONYMS = new Map(
  Object.entries({
    weight: 'points score marks',
    minutes: 'time timeLimit duration',
    ko: 'kr korean',
    en: 'english',
    run: 'command cmd type',
    machine: 'node host',
    machines: 'nodes hosts',
    limit: 'timeout',
    variables: 'vars',
  }).flatMap(([ours, theirs]) => theirs.split(' ').map((name) => [name, ours] as const)),
);

/** Throws LabError. */
export const shaped = (value: unknown, source: Source): LabFile => shapedBy(labSchema, value, source);

/** The same for another kind of file. Throws LabError. */
export function shapedBy<Root extends Schema>(root: Root, value: unknown, source: Source): z.output<Root> {
  const parsed = z.safeParse(root, value);
  if (parsed.success) return parsed.data;
  throw new LabError(parsed.error.issues.slice(0, 50).flatMap((issue) => problemsOf(issue, issue.path, source, root)));
}

const keysOf = (value: unknown) =>
  typeof value === 'object' && value !== null && !Array.isArray(value) ? Object.keys(value) : [];

/** The schemas that a value may follow: of a union of faults, only the one of its kind. */
function forms(schema: Schema, value: unknown): Schema[] {
  if (schema instanceof z.ZodMiniOptional) return forms(schema.def.innerType, value);
  if (!(schema instanceof z.ZodMiniUnion)) return [schema];
  const { options } = schema.def;
  const ofKind = options.filter((option) =>
    option._zod.propValues?.kind?.has((value as { kind?: string } | null)?.kind),
  );
  return [schema, ...(ofKind.length > 0 ? ofKind : options)];
}

/** The fields that the schema expects at a path, and the description of the nearest documented field. */
function wanted(path: Path, source: Source, root: Schema): { fields: string[]; meaning: Translated } {
  let schemas = [root];
  let meaning = { ko: '', en: '' };
  for (const [at, key] of path.entries()) {
    schemas = schemas
      .flatMap((schema): Schema | Schema[] => {
        if (schema instanceof z.ZodMiniObject) return entryOf(schema.shape, String(key)) ?? [];
        if (schema instanceof z.ZodMiniArray) return schema.def.element;
        return schema instanceof z.ZodMiniRecord ? schema.def.valueType : [];
      })
      .flatMap((schema) => forms(schema, source.valueAt(path.slice(0, at + 1))));
    meaning = (schemas[0] && meanings.get(schemas[0])) ?? meaning;
  }
  const fields = schemas.flatMap((schema) => (schema instanceof z.ZodMiniObject ? Object.keys(schema.shape) : []));
  return { fields: [...new Set(fields)], meaning };
}

/** The unknown keys at a path, each with the missing field that was probably meant. */
function strangers(path: Path, source: Source, root: Schema): { key: string; meant: string | undefined }[] {
  const { fields } = wanted(path, source, root);
  const keys = keysOf(source.valueAt(path));
  const absent = fields.filter((field) => !keys.includes(field));
  return keys
    .filter((key) => !fields.includes(key))
    .slice(0, 10)
    .map((key) => ({ key, meant: absent.find((field) => field === FIELD_SYNONYMS.get(key)) ?? nearest(key, absent) }));
}

function problemsOf(issue: Issue, path: Path, source: Source, root: Schema): Problem[] {
  const value = source.valueAt(path);
  const { fields, meaning } = wanted(path, source, root);
  if (value === undefined) {
    const [around, field] = [path.slice(0, -1), String(path.at(-1))];
    // A misspelt field is one mistake, not two.
    if (strangers(around, source, root).some(({ meant }) => meant === field)) return [];
    return [source.problem(around, FIELDS.missing(field, meaning))];
  }
  if (issue.code === 'too_small' && path.join() === 'goals') return [{ ...source.place(path), ...FIELDS.noGoals() }];
  if (issue.code !== 'unrecognized_keys' && (issue.code !== 'invalid_union' || fields.length === 0)) {
    return [source.problem(path, mistakeOf(issue, value, fields, meaning))];
  }
  if (issue.code === 'invalid_union' && typeof value !== 'object') {
    // YAML reads a title such as 2027 as a number.
    const asText = issue.errors.flat().find((inner) => inner.code === 'invalid_type' && inner.expected === 'string');
    if (asText) return [source.problem(path, mistakeOf(asText, value, [], meaning))];
  }
  const checkFields = wanted([...path, 'checks', 0], source, root).fields;
  const strange = strangers(path, source, root).map(({ key, meant }) => {
    if (checkFields.includes(key)) return { ...FIELDS.misplacedCheck(key), ...source.place([...path, key]) };

    const isCutOff = meant === undefined && source.valueAt([...path, key]) === null;
    const mistake = isCutOff ? FIELDS.comma(key) : unknown('field', key, fields, meant);
    return { ...source.problem(path, mistake), ...source.place([...path, key]) };
  });
  if (strange.length > 0 || issue.code === 'unrecognized_keys') {
    return strange.length > 0 ? strange : [source.problem(path, FIELDS.oneOf(keysOf(value)))];
  }
  // The intended variant is the one that has all the given keys.
  const meant = issue.errors.find((issues) => issues.every((inner) => inner.path.length > 0));
  if (!meant && keysOf(value).length > 1) return [source.problem(path, FIELDS.oneOf(keysOf(value)))];
  if (!meant || keysOf(value).length === 0)
    return [source.problem(path, FIELDS.oneOf(fields.map((field) => `${field}: …`)))];
  return meant.slice(0, 5).flatMap((inner) => problemsOf(inner, [...path, ...inner.path], source, root));
}

function mistakeOf(issue: Issue, value: unknown, fields: readonly string[], meaning: Translated): Mistake {
  const found = JSON.stringify(value).slice(0, 60);
  const name = typeof value === 'string' ? value : found;
  switch (issue.code) {
    case 'invalid_type':
      return FIELDS.kind(found, issue.expected, fields);
    case 'invalid_value':
      return unknown('value', name, issue.values.map(String));
    case 'too_small':
      return FIELDS.least(`${issue.inclusive ? '≥' : '>'} ${issue.minimum}`);
    case 'too_big':
      return FIELDS.most(String(issue.maximum));
    case 'invalid_union':
      return 'options' in issue && issue.options
        ? unknown('value', name, issue.options.map(String))
        : FIELDS.form(found, meaning);
    case 'invalid_key':
      return FIELDS.form(String(issue.path.at(-1)), meaning);
    default:
      return FIELDS.form(issue.code === 'custom' && fields.length > 0 ? `${found} (${issue.message})` : found, meaning);
  }
}
