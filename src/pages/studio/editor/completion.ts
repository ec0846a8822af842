import { fieldsOf, goalIds } from '../../../authoring/lab-yaml';
import { celMember } from '../../../authoring/proposals/effect';
import { entryOf } from '../../../kernel/records';
import type { Value } from '../sandbox/tester';
import { asItem, type JsonSchema, outline, required, schemasAt, TAB_STOP, valuesOf } from './json-schema';
import { type Cursor, cursorAt, languageAt, scalarsOf } from './yaml-cursor';

/** The names that a lab can use in the current world. */
export interface Vocabulary {
  readonly schema: JsonSchema;
  /** The top-level variables of CEL expressions. */
  readonly roots: readonly string[];
  /** Function signatures by name. */
  readonly functions: Readonly<Record<string, string>>;
  readonly worlds: readonly string[];
  readonly labs: readonly string[];
  readonly machines: readonly string[];
  /** Machine and interface, as in `node1 eth1`. */
  readonly cables: readonly string[];
  readonly networks: readonly string[];
  /** Node names as the cluster knows them. */
  readonly nodes: readonly string[];
  readonly resources: readonly string[];
  readonly variables: readonly string[];
}

export interface CompletionContext extends Vocabulary {
  evaluate(expression: string): Promise<Value>;
}

export interface Suggestion {
  readonly label: string;
  readonly kind: 'Property' | 'Field' | 'Function' | 'Value' | 'Snippet';
  /** The snippet to insert. Defaults to the label. */
  readonly insert?: string;
  /** Number of characters before the cursor to replace. */
  readonly replaces: number;
  readonly detail?: string;
  readonly documentation?: string;
  /** Whether to reopen the suggestions after inserting. */
  readonly retrigger?: boolean;
}

const matchEnd = (text: string, pattern: RegExp) => pattern.exec(text.slice(-200))?.[0] ?? '';

const values = (names: readonly string[], prefix: string): Suggestion[] =>
  [...new Set(names)].map((label) => ({ label, kind: 'Value', replaces: prefix.length }));

/** Returns the suggestions for a position in one of a lab's files. */
export async function complete(
  file: string,
  source: string,
  offset: number,
  context: CompletionContext,
): Promise<Suggestion[]> {
  const line = matchEnd(source.slice(0, offset), /.*$/);
  const word = matchEnd(line, /[\w.-]*$/);
  if (/\{\{ ?\w*$/.test(line)) return values(context.variables, word);
  if (file.endsWith('.md')) return /^```\w+ [\w-]*$/.test(line) ? values(context.machines, word) : [];
  if (file.endsWith('.sh'))
    return line === word
      ? values(
          context.machines.map((name) => `${name}# `),
          word,
        )
      : commandSuggestions(word, context);
  const cursor = file === 'lab.yaml' ? cursorAt(source, offset) : null;
  if (!cursor) return [];
  const schemas = schemasAt(context.schema, cursor.path);
  const keys = cursor.isKey ? keysAt(cursor, schemas, line) : [];
  if (keys.length > 0) return keys;
  const language = languageAt(cursor.path);
  if (language === 'cel') return expressionSuggestions(cursor.before, context);
  if (language === 'shell') return commandSuggestions(word, context);
  return values([...schemas.flatMap(valuesOf), ...namesAt(cursor, source, context)], matchEnd(cursor.before, /.*$/));
}

/** Offers prefix matches only, because the Enter that ends a command would accept a fuzzy match. */
function commandSuggestions(word: string, { resources, machines, nodes }: Vocabulary): Suggestion[] {
  return values(
    [...resources, ...machines, ...nodes].filter((name) => name.startsWith(word)),
    word,
  );
}

function keysAt({ before, siblings }: Cursor, schemas: readonly JsonSchema[], line: string): Suggestion[] {
  const inBraces = /[{,] *\w*$/.test(line);
  // Monaco indents a snippet's later lines like its first, which is to the left of the dash.
  const beginsItem = /^ *- /.test(line) && !inBraces;
  const suggestion = (
    label: string,
    kind: Suggestion['kind'],
    lines: readonly string[],
    documentation?: string,
  ): Suggestion => {
    let gaps = 0;
    const insert = lines.join(beginsItem ? '\n  ' : '\n').replaceAll(TAB_STOP, () => `$${++gaps}`);
    return { label, kind, insert, documentation, replaces: before.length, retrigger: RETRIGGER_KEYS.test(label) };
  };
  const keys = new Map(schemas.flatMap(({ properties = {} }) => Object.entries(properties)));
  const suggestions = [...keys]
    .filter(([key]) => !siblings.includes(key))
    .map(([key, schema]) =>
      suggestion(key, 'Property', inBraces ? [`${key}: ${TAB_STOP}`] : outline(key, schema), schema.description),
    );
  const [schema = {}] = schemas;
  const whole = required(schema.items ?? schema);
  if (whole.length < 2 || siblings.length > 1 || inBraces) return suggestions;
  const label = whole.flatMap((each) => /^\w+/.exec(each) ?? []).join(', ');
  return [suggestion(label, 'Snippet', schema.items ? asItem(whole) : whole), ...suggestions];
}

/** Keys with a small set of values, for which the suggestions reopen. */
const RETRIGGER_KEYS =
  /^(?:world|after|goal|level|machines?|kind|action|at|fenceable|running|works|reviewed|survives|powerO\w+|reset|reboot|(?:un)?plug)$/;

function namesAt({ path }: Cursor, source: string, context: Vocabulary): readonly string[] {
  const key = path.findLast((each) => each !== '-') ?? '';
  if (path[0] === 'topology') {
    const { topology } = fieldsOf(source) as { topology?: Record<string, unknown> };
    const declared = path.length > 3 ? entryOf(topology, key) : undefined;
    return Array.isArray(declared) ? declared.flatMap((each) => (typeof each?.name === 'string' ? each.name : [])) : [];
  }
  if (/^(?:machines?|powerOff|powerOn|reset|reboot|groups|sides|each|node|on)$/.test(key)) return context.machines;
  if (/^(?:from|to)$/.test(key) && path[0] !== 'files' && path[0] !== 'variables') return context.machines;
  if (key === 'fenceable') return ['all', ...context.machines];
  if (key === 'running' || key === 'startsBefore') return context.resources;
  if (key === 'goal') return goalIds(fieldsOf(source));
  const { worlds: world, labs: after, cables, resources: resource, networks: network } = context;
  return new Map(Object.entries({ world, after, plug: cables, unplug: cables, resource, network })).get(key) ?? [];
}

/** Matches a trailing chain of member accesses, subscripts and calls. */
const CHAIN = /[A-Za-z_]\w*(?:\.\w+|\[[^[\]]*\]|\([^()]*\))*$/;
const LIST_METHODS = ['all(x, $1)', 'exists(x, $1)', 'exists_one(x, $1)', 'filter(x, $1)', 'map(x, $1)', 'size()'];
const STRING_METHODS = ["contains('$1')", "startsWith('$1')", "endsWith('$1')", "matches('$1')", 'size()'];

/** Evaluates the chain at the end of `text`. A macro's variable takes the first value of its list. */
async function valueAtEnd(text: string, context: CompletionContext): Promise<unknown> {
  let expression = matchEnd(text, CHAIN);
  for (const { index, 1: name } of [...text.matchAll(/\.(?:all|exists|exists_one|filter|map)\((\w+),/g)].reverse()) {
    const over = matchEnd(text.slice(0, index), CHAIN) || matchEnd(text.slice(0, index), /\[[^[\]]*\]$/);
    if (new RegExp(`(?<![\\w.])${name}\\b`).test(expression)) expression = `${over}.map(${name}, ${expression})[0]`;
  }
  const result = await context.evaluate(expression);
  return 'value' in result ? result.value : undefined;
}

const truncate = (text: string, length: number) => (text.length > length ? `${text.slice(0, length)}…` : text);

async function expressionSuggestions(before: string, context: CompletionContext): Promise<Suggestion[]> {
  if (/['"]/.test(before.replace(/'[^']*'|"[^"]*"/g, '')))
    return values([...context.machines, ...context.resources, ...context.nodes], matchEnd(before, /[\w.-]*$/));
  const replaces = matchEnd(before, /\w*$/).length;
  const head = before.slice(0, before.length - replaces);
  const call = (insert: string, detail?: string): Suggestion => ({
    label: insert.replace(/\(.*/, ''),
    kind: 'Function',
    insert,
    detail,
    replaces,
  });
  if (!head.endsWith('.'))
    return [
      ...context.roots.map((label): Suggestion => ({ label, kind: 'Field', replaces })),
      ...Object.entries(context.functions).map(([name, signature]) => call(`${name}($1)`, signature)),
      call('size($1)'),
      call('has($1)'),
    ];
  const value = await valueAtEnd(head.slice(0, -1), context);
  if (typeof value === 'string') return STRING_METHODS.map((each) => call(each));
  if (Array.isArray(value)) return LIST_METHODS.map((each) => call(each));
  return Object.entries(value ?? {}).map(([label, field]) => {
    const member = celMember(label);
    const written = member.startsWith('.') ? { replaces } : { insert: member, replaces: replaces + 1 };
    return { label, kind: 'Field', detail: truncate(JSON.stringify(field), 40), ...written };
  });
}

/** Returns the hover text (Markdown) for lab.yaml: a key's description, or the current value of a CEL subexpression. */
export async function hoverText(source: string, offset: number, context: CompletionContext): Promise<string | null> {
  const word = scalarsOf(source).find(({ from, to }) => from <= offset && offset <= to);
  if (word?.isKey)
    return (
      schemasAt(context.schema, [...word.path, word.text]).find(({ description }) => description)?.description ?? null
    );
  if (!word || languageAt(word.path) !== 'cel') return null;
  const text = source.slice(word.from, offset) + (/^\w*/.exec(source.slice(offset))?.[0] ?? '');
  const chain = matchEnd(text, CHAIN);
  if (Object.hasOwn(context.functions, chain)) return `\`${context.functions[chain]}\``;
  const value = await valueAtEnd(text, context);
  // Indent it as a code block, so that data from the world is never interpreted as Markdown.
  return value === undefined
    ? null
    : truncate(`${chain} = ${JSON.stringify(value, null, 2)}`, 1500).replace(/^/gm, '    ');
}
