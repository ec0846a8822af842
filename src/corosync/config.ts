/**
 * Parses and prints corosync.conf, which consists of nested sections of `key: value` lines. `settings.ts` interprets
 * the values. As when pcs rewrites the file, comments are dropped and a section's keys are printed before its
 * subsections.
 */

/** A section of corosync.conf. The whole file is a section with an empty name. */
export interface ConfigSection {
  name: string;
  /** A key may be repeated, in which case corosync uses its last value. */
  values: [key: string, value: string][];
  sections: ConfigSection[];
}

/** A parsed corosync.conf. */
export type CorosyncConfig = ConfigSection;

export const COROSYNC_CONF = '/etc/corosync/corosync.conf';

export type ConfigSyntaxProblem =
  'missing-closing-brace' | 'unexpected-closing-brace' | 'line-not-understood' | 'line-too-long';

const PROBLEM_TEXT: Record<ConfigSyntaxProblem, string> = {
  'missing-closing-brace': 'Missing closing brace',
  'line-too-long': 'Line too long',
  'unexpected-closing-brace': 'Unexpected closing brace',
  'line-not-understood': 'Line is not opening or closing section or key value',
};

/** A syntax error in corosync.conf. The message is the text that the daemon logs after the file name. */
export class ConfigSyntaxError extends Error {
  constructor(
    readonly problem: ConfigSyntaxProblem,
    /** Line number, counted from 1. */
    readonly line: number,
  ) {
    super(PROBLEM_TEXT[problem]);
    this.name = 'ConfigSyntaxError';
  }
}

export function newSection(name: string, values: [string, string][] = [], sections: ConfigSection[] = []) {
  return { name, values, sections } satisfies ConfigSection;
}

/** Trims only ASCII whitespace, as C does, so a no-break space or a byte-order mark is kept. */
const trimAscii = (text: string): string => text.replace(/^[ \t\r\v\f]+|[ \t\r\v\f]+$/g, '');

/** A line that the parser is about to take. */
export interface ConfigLine {
  readonly number: number;
  readonly raw: string;
  /** Without the surrounding whitespace. */
  readonly text: string;
  /** The sections around it, beginning with the whole file. */
  readonly open: readonly ConfigSection[];
  readonly entry: [key: string, value: string] | null;
}

function entryIn(line: string): ConfigLine['entry'] {
  const colon = line.indexOf(':');
  if (colon < 0 || line.startsWith('#') || line.endsWith('{')) return null;
  return [trimAscii(line.slice(0, colon)), trimAscii(line.slice(colon + 1))];
}

/** Parses a corosync.conf. Throws `ConfigSyntaxError`, or whatever `inspect` throws. */
export function parseCorosyncConf(text: string, inspect?: (line: ConfigLine) => void): CorosyncConfig {
  const root = newSection('');
  const open = [root];
  const lines = text.split('\n');
  for (const [index, raw] of lines.entries()) {
    // A NUL byte, as in UTF-16 files, hides the newline from corosync, which then reports the line as too long.
    if (raw.includes('\0')) throw new ConfigSyntaxError('line-too-long', index + 1);
    const line = trimAscii(raw);
    const present = open.at(-1) as ConfigSection;
    const entry = entryIn(line);
    inspect?.({ number: index + 1, raw, text: line, open, entry });
    if (line === '' || line.startsWith('#')) continue;
    if (line.endsWith('{')) {
      const section = newSection(trimAscii(line.slice(0, -1)));
      present.sections.push(section);
      open.push(section);
    } else if (line === '}') {
      if (open.length === 1) throw new ConfigSyntaxError('unexpected-closing-brace', index + 1);
      open.pop();
    } else {
      if (entry === null) throw new ConfigSyntaxError('line-not-understood', index + 1);
      present.values.push(entry);
    }
  }
  // A missing closing brace is reported on the last line of the file.
  if (open.length > 1) throw new ConfigSyntaxError('missing-closing-brace', text.replace(/\n$/, '').split('\n').length);
  return root;
}

/**
 * Formats corosync.conf as pcs does: indented by four spaces, with a blank line before each section that follows other
 * content.
 */
export function formatCorosyncConf(config: CorosyncConfig): string {
  return `${bodyLines(config, '').join('\n')}\n`;
}

function bodyLines(section: ConfigSection, indent: string): string[] {
  const lines = section.values.map(([key, value]) => `${indent}${key}: ${value}`);
  for (const child of section.sections) {
    if (lines.length > 0) lines.push('');
    lines.push(`${indent}${child.name} {`, ...bodyLines(child, `${indent}    `), `${indent}}`);
  }
  return lines;
}

/** Returns the last value of a key, which is the one that corosync uses. */
export function lastValue(section: ConfigSection | undefined, key: string): string | undefined {
  return section?.values.findLast(([name]) => name === key)?.[1];
}

/** Replaces a key's value in place, or appends the key if it is new. An undefined value removes the key. */
export function setValue(section: ConfigSection, key: string, value: string | undefined): void {
  const at = section.values.findIndex(([name]) => name === key);
  section.values = section.values.filter(([name], index) => name !== key || (value !== undefined && index === at));
  if (value === undefined) return;
  const kept = section.values.find(([name]) => name === key);
  if (kept) kept[1] = value;
  else section.values.push([key, value]);
}

export function sectionsOf(section: ConfigSection | undefined, name: string): ConfigSection[] {
  return section?.sections.filter((child) => child.name === name) ?? [];
}

/** Returns the keys and values of all sections at a path such as `['quorum', 'device']`, in file order. */
export function valuesUnder(config: CorosyncConfig, path: readonly string[]): [string, string][] {
  let level = [config];
  for (const name of path) level = level.flatMap((section) => sectionsOf(section, name));
  return level.flatMap((section) => section.values);
}

/** Returns the last value of `key` in the sections at a path. */
export function valueUnder(config: CorosyncConfig, path: readonly string[], key: string): string | undefined {
  return valuesUnder(config, path).findLast(([name]) => name === key)?.[1];
}
