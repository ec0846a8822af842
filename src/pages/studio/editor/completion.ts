import { celMember } from '../bench/claim';
import type { Value } from '../bench/tester';
import { fieldsOf, goalIds } from '../lab-yaml';
import { languageAt, type Place, placeAt, wordsOf } from './place';
import { asItem, GAP, outline, required, type Shape, shapesAt, valuesOf } from './shape';

/** The names that a lab can use, in the world as it is. */
export interface Vocabulary {
  readonly schema: Shape;
  /** What expressions begin with. */
  readonly roots: readonly string[];
  /** Signatures by name. */
  readonly functions: Readonly<Record<string, string>>;
  readonly worlds: readonly string[];
  readonly labs: readonly string[];
  readonly machines: readonly string[];
  /** `node1 eth1`. */
  readonly cables: readonly string[];
  readonly networks: readonly string[];
  /** As the cluster calls them. */
  readonly nodes: readonly string[];
  readonly resources: readonly string[];
  readonly variables: readonly string[];
}

export interface Knowledge extends Vocabulary {
  evaluate(expression: string): Promise<Value>;
}

export interface Offer {
  readonly label: string;
  readonly kind: 'Property' | 'Field' | 'Function' | 'Value' | 'Snippet';
  /** A snippet; default: the label. */
  readonly insert?: string;
  /** So many characters before the cursor. */
  readonly replaces: number;
  readonly detail?: string;
  readonly about?: string;
  /** There may be more to offer behind it. */
  readonly goesOn?: boolean;
}

const ending = (text: string, pattern: RegExp) => pattern.exec(text.slice(-200))?.[0] ?? '';

const values = (names: readonly string[], begun: string): Offer[] =>
  [...new Set(names)].map((label) => ({ label, kind: 'Value', replaces: begun.length }));

/** What may be written at a place of one of a lab's files. */
export async function complete(file: string, source: string, offset: number, known: Knowledge): Promise<Offer[]> {
  const line = ending(source.slice(0, offset), /.*$/);
  const word = ending(line, /[\w.-]*$/);
  if (/\{\{ ?\w*$/.test(line)) return values(known.variables, word);
  if (file.endsWith('.md')) return /^```\w+ [\w-]*$/.test(line) ? values(known.machines, word) : [];
  if (file.endsWith('.sh'))
    return line === word
      ? values(
          known.machines.map((name) => `${name}# `),
          word,
        )
      : inCommand(word, known);
  const place = file === 'lab.yaml' ? placeAt(source, offset) : null;
  if (!place) return [];
  const shapes = shapesAt(known.schema, place.path);
  const keys = place.isKey ? keysAt(place, shapes, line) : [];
  if (keys.length > 0) return keys;
  const language = languageAt(place.path);
  if (language === 'cel') return inExpression(place.before, known);
  if (language === 'shell') return inCommand(word, known);
  return values([...shapes.flatMap(valuesOf), ...namesAt(place, source, known)], ending(place.before, /.*$/));
}

/** Only names that begin so: a loose match would be taken by the Enter that ends a command. */
function inCommand(word: string, { resources, machines, nodes }: Vocabulary): Offer[] {
  return values(
    [...resources, ...machines, ...nodes].filter((name) => name.startsWith(word)),
    word,
  );
}

function keysAt({ before, siblings }: Place, shapes: readonly Shape[], line: string): Offer[] {
  const inBraces = /[{,] *\w*$/.test(line);
  // The editor indents further lines as far as the first, which is left of a dash.
  const beginsItem = /^ *- /.test(line) && !inBraces;
  const offer = (label: string, kind: Offer['kind'], lines: readonly string[], about?: string): Offer => {
    let gaps = 0;
    const insert = lines.join(beginsItem ? '\n  ' : '\n').replaceAll(GAP, () => `$${++gaps}`);
    return { label, kind, insert, about, replaces: before.length, goesOn: GOES_ON.test(label) };
  };
  const keys = new Map(shapes.flatMap(({ properties = {} }) => Object.entries(properties)));
  const offers = [...keys]
    .filter(([key]) => !siblings.includes(key))
    .map(([key, shape]) =>
      offer(key, 'Property', inBraces ? [`${key}: ${GAP}`] : outline(key, shape), shape.description),
    );
  const [shape = {}] = shapes;
  const whole = required(shape.items ?? shape);
  if (whole.length < 2 || siblings.length > 1 || inBraces) return offers;
  const label = whole.flatMap((each) => /^\w+/.exec(each) ?? []).join(', ');
  return [offer(label, 'Snippet', shape.items ? asItem(whole) : whole), ...offers];
}

/** Keys whose value is one of a few. */
const GOES_ON = /^(?:world|after|goal|level|machines?|kind|action|at|powerO\w+|reset|reboot|(?:un)?plug)$/;

function namesAt({ path }: Place, source: string, known: Vocabulary): readonly string[] {
  const key = path.findLast((each) => each !== '-') ?? '';
  if (/^(?:machines?|powerOff|powerOn|reset|reboot|groups|sides)$/.test(key)) return known.machines;
  if (/^(?:from|to)$/.test(key) && path[0] !== 'files' && path[0] !== 'variables') return known.machines;
  if (key === 'goal') return goalIds(fieldsOf(source));
  const { worlds: world, labs: after, cables, resources: resource, networks: network } = known;
  return new Map(Object.entries({ world, after, plug: cables, unplug: cables, resource, network })).get(key) ?? [];
}

/** A name with the fields, entries and calls behind it, at the end of a text. */
const CHAIN = /[A-Za-z_]\w*(?:\.\w+|\[[^[\]]*\]|\([^()]*\))*$/;
const OF_LISTS = ['all(x, $1)', 'exists(x, $1)', 'exists_one(x, $1)', 'filter(x, $1)', 'map(x, $1)', 'size()'];
const OF_TEXTS = ["contains('$1')", "startsWith('$1')", "endsWith('$1')", "matches('$1')", 'size()'];

/** What the chain at the end of a text is now. A name that a macro binds stands for the first of its values. */
async function valueAtEnd(text: string, known: Knowledge): Promise<unknown> {
  let expression = ending(text, CHAIN);
  for (const { index, 1: name } of [...text.matchAll(/\.(?:all|exists|exists_one|filter|map)\((\w+),/g)].reverse()) {
    const over = ending(text.slice(0, index), CHAIN) || ending(text.slice(0, index), /\[[^[\]]*\]$/);
    if (new RegExp(`(?<![\\w.])${name}\\b`).test(expression)) expression = `${over}.map(${name}, ${expression})[0]`;
  }
  const result = await known.evaluate(expression);
  return 'value' in result ? result.value : undefined;
}

const shortened = (text: string, length: number) => (text.length > length ? `${text.slice(0, length)}…` : text);

async function inExpression(before: string, known: Knowledge): Promise<Offer[]> {
  if (/['"]/.test(before.replace(/'[^']*'|"[^"]*"/g, '')))
    return values([...known.machines, ...known.resources, ...known.nodes], ending(before, /[\w.-]*$/));
  const replaces = ending(before, /\w*$/).length;
  const head = before.slice(0, before.length - replaces);
  const call = (insert: string, detail?: string): Offer => ({
    label: insert.replace(/\(.*/, ''),
    kind: 'Function',
    insert,
    detail,
    replaces,
  });
  if (!head.endsWith('.'))
    return [
      ...known.roots.map((label): Offer => ({ label, kind: 'Field', replaces })),
      ...Object.entries(known.functions).map(([name, signature]) => call(`${name}($1)`, signature)),
      call('size($1)'),
      call('has($1)'),
    ];
  const value = await valueAtEnd(head.slice(0, -1), known);
  if (typeof value === 'string') return OF_TEXTS.map((each) => call(each));
  if (Array.isArray(value)) return OF_LISTS.map((each) => call(each));
  return Object.entries(value ?? {}).map(([label, field]) => {
    const member = celMember(label);
    const written = member.startsWith('.') ? { replaces } : { insert: member, replaces: replaces + 1 };
    return { label, kind: 'Field', detail: shortened(JSON.stringify(field), 40), ...written };
  });
}

/** Markdown for what the pointer is on in lab.yaml: what a key means, or what a part of an expression is now. */
export async function explain(source: string, offset: number, known: Knowledge): Promise<string | null> {
  const word = wordsOf(source).find(({ from, to }) => from <= offset && offset <= to);
  if (word?.isKey)
    return (
      shapesAt(known.schema, [...word.path, word.text]).find(({ description }) => description)?.description ?? null
    );
  if (!word || languageAt(word.path) !== 'cel') return null;
  const text = source.slice(word.from, offset) + (/^\w*/.exec(source.slice(offset))?.[0] ?? '');
  const chain = ending(text, CHAIN);
  if (Object.hasOwn(known.functions, chain)) return `\`${known.functions[chain]}\``;
  const value = await valueAtEnd(text, known);
  // Indented, as code: nothing of a world is read as markdown.
  return value === undefined
    ? null
    : shortened(`${chain} = ${JSON.stringify(value, null, 2)}`, 1500).replace(/^/gm, '    ');
}
