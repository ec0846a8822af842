import { Document, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import { LIMITS } from '../../lab/format/limits';
import { isTooDeep } from '../../lab/format/reading/depth';
import { variablesSchema } from '../../lab/format/schema';
import { type Values, valuesOf } from '../../lab/format/variables';

/** lab.yaml while it is being written: read as far as it goes, and added to without moving a character of the author's. */

export type Fields = Readonly<Record<string, unknown>>;

/** Reads the file, mistakes or not. Undefined where it is too long or too deep for a lab, or an alias leads nowhere or to too much. */
export function skim<R>(source: string, read: (document: Document) => R): R | undefined {
  if (source.length > LIMITS.text || isTooDeep(source)) return undefined;
  try {
    return read(parseDocument(source, { logLevel: 'silent', prettyErrors: false, uniqueKeys: false }));
  } catch (error) {
    if (!(error instanceof ReferenceError)) throw error;
    return undefined;
  }
}

export const fieldsOf = (source = ''): Fields =>
  skim(source, (document) => (isMap(document.contents) ? document.toJS() : {})) ?? {};

/** A field that is meant to be a text. */
export function textAt(source = '', ...path: readonly (string | number)[]): string | undefined {
  const found = skim(source, (document) => document.getIn(path));
  return typeof found === 'string' ? found : undefined;
}

/** The studio shows a lab as the student has it whom the prover tries first. */
export const SEED = 1;

export const valuesIn = (source?: string): Values =>
  valuesOf(variablesSchema.safeParse(fieldsOf(source).variables).data ?? {}, SEED);

export function goalIds({ goals }: Fields): string[] {
  return Array.isArray(goals) ? goals.flatMap((goal) => (typeof goal?.id === 'string' ? goal.id : [])) : [];
}

/** As the labs of the course are written: lines aren't folded, and lists of names stand in one. */
export function yamlText(value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_key, list) {
      list.flow = list.items.every(isScalar);
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

/** The file with more items at the end of one of its lists. Null: it has no shape that could be added to. */
export function withItems(source: string, key: string, items: readonly unknown[]): string | null {
  if (items.length === 0) return source;
  const text = source.endsWith('\n') ? source : `${source}\n`;
  const document = parseDocument(text);
  const top = document.contents;
  if (document.errors.length > 0 || !isMap(top) || top.flow) return null;
  const list = top.get(key, true) as unknown;
  const block = (all: readonly unknown[], indent = 2) => yamlText(all).replace(/^(?=.)/gm, ' '.repeat(indent));
  if (!isNode(list) || !list.range) return `${text}\n${key}:\n${block(items)}`;
  const [from, to] = list.range;
  const next = text.indexOf('\n', to - 1) + 1;
  if (isSeq(list) && !list.flow)
    return text.slice(0, next) + block(items, from - text.lastIndexOf('\n', from) - 1) + text.slice(next);
  const former: unknown = list.toJS(document) ?? [];
  if (!Array.isArray(former)) return null;
  const comment = text.slice(to, next).replace(/^#/, ' #');
  return text.slice(0, from).trimEnd() + comment + block([...former, ...items]) + text.slice(next);
}

/** A name that can be an id, and isn't one yet. */
export function freeId(name: string, taken: readonly string[]): string {
  const plain =
    name
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-') ?? 'lab';
  let id = plain;
  for (let count = 2; taken.includes(id); count++) id = `${plain}-${count}`;
  return id;
}
