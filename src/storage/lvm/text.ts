/** Parses and prints the syntax shared by lvm.conf, `--config` and LVM metadata backups. */

export type Value = string | number | readonly (string | number)[];
export type Section = Map<string, Value | Section>;

export class ParseError extends Error {
  override readonly name = 'ParseError';
}

const BLANK = /(?:\s|#.*)*/y;
const TOKEN = /[{}[\],=]|"(?:\\.|[^"])*"?|'[^']*'?|[^\s#={}[\],]+|/y;
/** Where a value may stand, a number ends with its digits. A bare word that begins a list runs on through commas. */
const NUMBER = /[+-]?\d+(?:\.\d*)?/y;
const FIRST_ITEM = /[^\s#={}[\],"'][^\s#={}]*/y;
const DEEPEST = 64;

/**
 * Parses LVM configuration text into a tree, merging sections of the same name. Calls `duplicate` for each repeated
 * key. Throws ParseError.
 */
export function parseText(text: string, duplicate?: (name: string) => void): Section {
  let [start, line, token] = [0, 1, ''];
  const match = (pattern: RegExp, at: number) => {
    pattern.lastIndex = at;
    return pattern.exec(text)?.[0] ?? '';
  };
  const next = () => {
    const taken = token;
    const blank = match(BLANK, start + token.length);
    line += blank.split('\n').length - 1;
    start += token.length + blank.length;
    const number = /^[=[,]$/.test(taken) && match(NUMBER, start);
    token = number || (taken === '[' && match(FIRST_ITEM, start)) || match(TOKEN, start);
    return taken;
  };
  const take = (sign: string) => token === sign && next() === sign;
  const wrong = (what: string) => new ParseError(`Parse error at byte ${start + 1} (line ${line}): ${what}`);
  const word = (complaint: string) => {
    if (/^[{}[\],=]?$/.test(token)) throw wrong(complaint);
    return /^["']/.test(token)
      ? next()
          .slice(1, -1)
          .replace(/\\(["\\])/g, '$1')
      : next();
  };
  const scalar = () => (/^[+-]?\d+(\.\d*)?$/.test(token) ? Number(next()) : word('expected a value'));
  const value = (): Value => {
    if (!take('[')) return scalar();
    const list = [];
    while (!take(']')) {
      if (list.length > 0 && /^[a-z_/@]/i.test(token)) throw wrong('expected a value');
      list.push(scalar());
      take(',');
    }
    return list;
  };
  const entry = (parent: Section, depth: number) => {
    const path = word('unexpected token').split('/');
    if (depth < DEEPEST && take('{')) {
      const section = path.reduce(subsection, parent);
      while (!take('}')) entry(section, depth + 1);
      return;
    }
    if (!take('=')) throw wrong('unexpected token');
    const name = path.pop() ?? '';
    const section = path.reduce(subsection, parent);
    if (section.has(name)) duplicate?.(name);
    section.set(name, value());
  };
  const root: Section = new Map();
  for (next(); token !== '';) entry(root, 0);
  return root;
}

function subsection(parent: Section, name: string): Section {
  const found = parent.get(name);
  const section = found instanceof Map ? found : new Map();
  parent.set(name, section);
  return section;
}

/** Merges the settings of `above` into `below`, overriding existing values. */
export function overlay(below: Section, above: Section): Section {
  for (const [name, node] of above)
    below.set(name, node instanceof Map ? overlay(subsection(below, name), node) : node);
  return below;
}

/** Returns the value or section at a path such as `global/units`. */
export function nodeAt(tree: Section, path: string): Value | Section | undefined {
  return path
    .split('/')
    .reduce<Value | Section | undefined>((node, name) => (node instanceof Map ? node.get(name) : undefined), tree);
}

/** Converts a setting to a list of strings. A scalar becomes a list with one item. */
export function listOf(node: Value | Section | undefined): string[] {
  return node === undefined || node instanceof Map ? [] : Array.isArray(node) ? node.map(String) : [String(node)];
}

export function textLines(tree: Section, equals: string): string[] {
  const shown = (value: Value): string => {
    if (typeof value === 'object') return `[${value.map(shown).join(equals === '=' ? ',' : ', ')}]`;
    return typeof value === 'number' ? `${value}` : `"${value.replace(/["\\]/g, '\\$&')}"`;
  };
  return [...tree].flatMap(([name, node]) =>
    node instanceof Map
      ? [`${name} {`, ...textLines(node, equals).map((line) => `\t${line}`), '}']
      : [name + equals + shown(node)],
  );
}
