/** Reads corosync.conf as the daemon does. It is stricter than the tools that edit the file, and stops at the first bad line. */
import {
  type ConfigLine,
  type ConfigSection,
  ConfigSyntaxError,
  type CorosyncConfig,
  lastValue,
  newSection,
  parseCorosyncConf,
  sectionsOf,
} from './config';

/** In bytes, with the newline. */
const LONGEST_LINE = 511;

export class BadLine extends Error {
  constructor(
    message: string,
    readonly line: number,
  ) {
    super(message);
  }
}

/** Returns the error of a key's value, or null. The key is whole, such as `nodelist.node.0.nodeid`. */
type ValueCheck = (key: string, value: string) => string | null;

/** Throws `BadLine`. */
export function readAsDaemon(text: string, checkValue: ValueCheck): CorosyncConfig {
  const inspect = (line: ConfigLine) => {
    const message = shapeProblem(line) ?? (line.entry ? checkValue(wholeKey(line), line.entry[1]) : null);
    if (message !== null) throw new BadLine(message, line.number);
  };

  try {
    return withOneNodelist(renamed(parseCorosyncConf(text, inspect)));
  } catch (error) {
    if (!(error instanceof ConfigSyntaxError)) throw error;
    throw new BadLine(error.message, error.line);
  }
}

function shapeProblem({ raw, text, open }: ConfigLine): string | null {
  if (raw.length >= LONGEST_LINE) return 'Line too long';
  if (text.startsWith('#')) return null;
  if (/\{./.test(text)) return "Extra characters after opening bracket '{'";
  if (text === '{') return "Missing section name before opening bracket '{'";
  if (/^[^:]*\}[^:]*$/.test(text) && text !== '}') return "Extra characters before or after closing bracket '}'";

  const section = open.at(-1);
  const isUnnamed = section?.name === 'logger_subsys' && lastValue(section, 'subsys') === undefined;
  return text === '}' && isUnnamed ? 'No subsys key in logger_subsys directive' : null;
}

/** A colon after a section's name is ignored. */
const nameOf = ({ name }: ConfigSection): string => name.replace(/\s*:$/, '');

function wholeKey({ open, entry }: ConfigLine): string {
  const [, outer] = open;
  const path = open.slice(1).map(nameOf);
  if (outer && path[0] === 'nodelist' && path[1] === 'node')
    return `nodelist.node.${sectionsOf(outer, 'node').length - 1}.${entry?.[0]}`;

  return [...path, entry?.[0]].join('.');
}

function renamed(section: ConfigSection): ConfigSection {
  const values = section.values.map(([key, value]): [string, string] => [key || ':', value]);
  return newSection(nameOf(section), values, section.sections.map(renamed));
}

const allValues = ({ values, sections }: ConfigSection): [string, string][] => [
  ...values,
  ...sections.flatMap(allValues),
];

/** Each nodelist counts its nodes from 0, so a later one overwrites the first. So does a section inside a node. */
function withOneNodelist(config: CorosyncConfig): CorosyncConfig {
  const lists = sectionsOf(config, 'nodelist');
  if (lists.length === 0) return config;

  const nodes: ConfigSection[] = [];
  for (const list of lists)
    for (const [position, node] of sectionsOf(list, 'node').entries())
      nodes[position] = newSection('node', [...(nodes[position]?.values ?? []), ...allValues(node)]);
  while (nodes.at(-1)?.values.length === 0) nodes.pop();

  const strays = lists.flatMap(({ sections }) => sections.filter(({ name }) => name !== 'node'));
  const values = lists.flatMap((list) => list.values);
  const others = config.sections.filter((section) => !lists.includes(section));
  return newSection('', config.values, [...others, newSection('nodelist', values, [...nodes, ...strays])]);
}
