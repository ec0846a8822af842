import { Document, isMap, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { recover } from '../kernel/expected-errors';
import { LIMITS } from '../lab/format/limits';
import { isTooDeep } from '../lab/format/reading/depth';
import { variablesSchema } from '../lab/format/schema';
import { type Values, valuesOf } from '../lab/format/variables';

/** Reads lab.yaml leniently while it is being edited, and writes one. */

export type Fields = Readonly<Record<string, unknown>>;

/**
 * Parses despite errors. Returns undefined if the file exceeds the size or depth limits, or has a dangling or oversized
 * alias.
 */
export function parseLeniently<R>(source: string, read: (document: Document) => R): R | undefined {
  if (source.length > LIMITS.text || isTooDeep(source)) return undefined;
  const options = { logLevel: 'silent', prettyErrors: false, uniqueKeys: false } as const;
  return recover(ReferenceError, undefined, () => read(parseDocument(source, options)));
}

export const fieldsOf = (source = ''): Fields =>
  parseLeniently(source, (document) => (isMap(document.contents) ? document.toJS() : {})) ?? {};

/** The string at a path, or undefined if the value is not a string. */
export function textAt(source = '', ...path: readonly (string | number)[]): string | undefined {
  const found = parseLeniently(source, (document) => document.getIn(path));
  return typeof found === 'string' ? found : undefined;
}

/** The first seed that the prover tries. The studio uses it too, so that both show the same values. */
export const SEED = 1;

export const valuesIn = (source?: string): Values =>
  valuesOf(variablesSchema.safeParse(fieldsOf(source).variables).data ?? {}, SEED);

export function goalIds({ goals }: Fields): string[] {
  return Array.isArray(goals) ? goals.flatMap((goal) => (typeof goal?.id === 'string' ? goal.id : [])) : [];
}

/** The characters up to which a map is easier to read on one line. */
const FLOW_MAX = 100;

/** Serialises in the style of the built-in labs: no line folding, and a few scalars on one line, unless they are commands. */
export function yamlText(value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_key, list) {
      list.flow = list.items.every((item) => isScalar(item) && !String(item.value).includes('# '));
    },
    Map(key, map) {
      map.flow = key === 'value' && map.items.every(({ value }) => isScalar(value)) && String(map).length <= FLOW_MAX;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** Appends items to a top-level list of a generated lab.yaml. The rest keeps its text, with which drafts are compared. */
export function withItems(source: string, key: string, items: readonly unknown[]): string {
  if (items.length === 0) return source;
  const document = parseDocument(source);
  const list = document.get(key, true);
  const block = (all: readonly unknown[]) =>
    all
      .map((item) => (typeof item === 'string' ? `- ${yamlText(item)}` : yamlText([item])))
      .join('')
      .replace(/^(?=.)/gm, '  ');
  if (!isSeq(list) || !list.range) return `${source}\n${key}:\n${block(items)}`;
  const [from, to] = list.range;
  const next = source.indexOf('\n', to - 1) + 1;
  if (!list.flow) return source.slice(0, next) + block(items) + source.slice(next);
  return `${source.slice(0, from).trimEnd()}\n${block([...list.toJS(document), ...items])}${source.slice(next)}`;
}

/** Derives an id from `name` that is not in `taken`. */
export function uniqueId(name: string, taken: readonly string[]): string {
  const plain =
    name
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? 'lab';
  let id = plain;
  for (let count = 2; taken.includes(id); count++) id = `${plain}-${count}`;
  return id;
}
