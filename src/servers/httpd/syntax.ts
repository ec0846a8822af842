import { memoize } from '../../kernel/memoize';
import { parentPath } from '../../machine/files';
import type { ConfigInputs } from './config-inputs';
import { MODULES } from './module-names';
import { isDirective, spellingOf } from './setting-support';
import { valueProblem } from './values';

/** One directive; a section has its lines in `body` and its name begins with `<`. Names are in lower case. */
export interface ConfigLine {
  readonly name: string;
  readonly words: readonly string[];
  readonly body: readonly ConfigLine[];
  readonly file: string;
  readonly line: number;
  /** The name as it is written. */
  readonly written: string;
}

/** The configuration can't be used. The message is what the server says after `AH00526: Syntax error on line …`. */
export class HttpdConfigError extends Error {
  readonly at: { readonly file: string; readonly line: number } | null;

  constructor(
    at: { readonly file: string; readonly line: number } | null,
    message: string,
    /** The number of a message that names no line. */
    readonly code?: string,
  ) {
    super(message);
    this.at = at;
  }

  /** As the server prints it. */
  text(binary: string): string {
    if (this.at === null) return `${this.code ? `${this.code}: ` : ''}${binary}: ${this.message}\n`;
    return `AH00526: Syntax error on line ${this.at.line} of ${this.at.file}:\n${this.message}\n`;
  }
}

type Place = Pick<ConfigLine, 'file' | 'line'>;

/** A mistake that is found while the files are read, before any directive is applied. */
class ReadError extends HttpdConfigError {
  /** The `Include` lines that led to it, from the outermost. */
  readonly includedAt: Place[] = [];

  override text(binary: string): string {
    const places = [...this.includedAt, this.at as Place];
    return `${binary}: ${places.map(({ file, line }) => `Syntax error on line ${line} of ${file}: `).join('')}${this.message}\n`;
  }
}

interface Context {
  readonly skipsDocumentRootCheck?: boolean;
  /** ServerRoot as it stands when a name is read. */
  readonly root: () => string;
  readonly defines: readonly string[];
}

interface Reader extends Context {
  readonly inputs: ConfigInputs;
  readonly loaded: Set<string>;
  /** The values of `Define`, which `${NAME}` stands for. */
  readonly variables: Map<string, string>;
  root: () => string;
  depth: number;
}

/** Reads a file and what it includes into lines; conditions that don't hold are left out. Throws HttpdConfigError. */
export function readConfigFile(inputs: ConfigInputs, path: string, context: Context): ConfigLine[] {
  const reader: Reader = {
    ...context,
    inputs,
    loaded: new Set(['core', 'so', 'http']),
    variables: environmentOf(inputs),
    depth: 0,
  };
  if (inputs.kind(path) !== 'file') {
    const reason = inputs.kind(path) ? 'Is a directory' : 'No such file or directory';
    throw new HttpdConfigError(null, `Could not open configuration file ${path}: ${reason}`);
  }
  return readText(reader, path);
}

/** The variables that apachectl and the agent export before they run the server. */
function environmentOf(inputs: ConfigInputs): Map<string, string> {
  const { environmentFile } = inputs.flavour;
  const text = (environmentFile && inputs.text(environmentFile)) ?? '';
  return new Map(
    [...text.matchAll(/^export (\w+)=["']?([^\s"']*)/gm)].map(([, name = '', value = '']) => [name, value]),
  );
}

/** A section's argument without quotes. */
export function sectionText(word: string): string {
  return word.replace(/^"(.*)"$/, '$1');
}

/** The lines of a file that say something, with their continuations. Each monitor reads every file again. */
const statementsOf = memoize((content: string) => {
  const source = content.split('\n');
  const statements: { number: number; text: string; close: RegExpExecArray | null }[] = [];
  for (let at = 0; at < source.length; at++) {
    const number = at + 1;
    let text = source[at] ?? '';
    while (text.endsWith('\\') && at + 1 < source.length) text = text.slice(0, -1) + source[++at];
    text = text.trim();
    if (text !== '' && !text.startsWith('#')) statements.push({ number, text, close: /^<\/(\w+)>$/.exec(text) });
  }
  return statements;
});

function readText(reader: Reader, file: string): ConfigLine[] {
  const stack: { line: ConfigLine & { body: ConfigLine[] }; kept: boolean }[] = [];
  const top: ConfigLine[] = [];
  for (let { number, text, close } of statementsOf(reader.inputs.text(file) ?? '')) {
    const place = { file, line: number };
    if (close) {
      const open = stack.pop();
      if (!open) throw new ReadError(place, `${text} without matching <${close[1]}> section`);
      if (open.line.name !== `<${(close[1] ?? '').toLowerCase()}`)
        throw new ReadError(place, `Expected </${open.line.written.slice(1)}> but saw ${text}`);
      if (open.kept) emit(reader, stack, top, open.line);
      continue;
    }
    if (text.includes('$'))
      text = text.replace(/\$\{(\w+)\}/g, (whole, name: string) => reader.variables.get(name) ?? whole);
    const words = splitWords(text.startsWith('<') ? text.replace(/>\s*$/, '') : text);
    const written = words[0] ?? '';
    const line = {
      name: written.toLowerCase(),
      written,
      words: words.slice(1),
      body: [] as ConfigLine[],
      file,
      line: number,
    };
    const outside = stack.every(({ kept }) => kept);
    if (text.startsWith('<')) {
      if (outside && !isDirective(line.name)) throw unknown(place, written);
      if (outside && !text.includes('>'))
        throw new HttpdConfigError(place, `${written}> directive missing closing '>'`);
      stack.push({ line, kept: outside && holds(reader, line) });
      continue;
    }
    if (!outside) continue;
    if (line.name === 'define') reader.variables.set(line.words[0] ?? '', line.words[1] ?? '');
    if (!isDirective(line.name)) throw unknown(place, written);
    emit(reader, stack, top, line);
  }

  const unclosed = stack.map(({ line }) => `${file}:${line.line}: ${line.written}> was not closed.`);
  if (stack[0]) throw new ReadError(stack[0].line, unclosed.reverse().join('\\n'));
  return top;
}

function unknown(place: { file: string; line: number }, written: string): HttpdConfigError {
  return new HttpdConfigError(
    place,
    `Invalid command '${written}', perhaps misspelled or defined by a module not included in the server configuration`,
  );
}

/** Puts a line where it belongs: conditions are dissolved, includes read. */
function emit(
  reader: Reader,
  stack: readonly { line: ConfigLine & { body: ConfigLine[] } }[],
  top: ConfigLine[],
  line: ConfigLine,
): void {
  const target = stack.at(-1)?.line.body ?? top;
  if (line.name === 'include' || line.name === 'includeoptional') target.push(...include(reader, line));
  else if (/^<if(module|define|version)$/.test(line.name)) target.push(...line.body);
  else {
    if (line.name === 'serverroot') {
      const root = line.words[0] ?? '';
      if (reader.inputs.kind(root) !== 'directory') throw new ReadError(line, 'ServerRoot must be a valid directory');
      reader.root = () => root;
    }
    if (line.name === 'loadmodule') loadModule(reader, line);
    if (line.name === 'documentroot' && !reader.skipsDocumentRootCheck) checkDocumentRoot(reader, line);
    checkValue(reader, line);
    target.push(line);
  }
}

function checkValue(reader: Reader, line: ConfigLine): void {
  const problem = valueProblem(spellingOf(line.name), line.words[0] ?? '', (written) => {
    const { root, pidFile } = reader.inputs.flavour;
    const path = absolute(reader, written).replace(/(.)\/$/, '$1');
    // A real machine makes the runtime directory when it boots, and ours when the server starts.
    const runtime = parentPath(pidFile);
    return [runtime, `/var${runtime}`, `${root}/run`].includes(path) ? 'directory' : reader.inputs.kind(path);
  });
  if (problem) throw new HttpdConfigError(line, problem);
}

function loadModule(reader: Reader, line: ConfigLine): void {
  const [symbol = '', path = ''] = line.words;
  const name = symbol.replace(/_module$/, '');
  if (!MODULES.has(name)) {
    const full = absolute(reader, path);
    throw new ReadError(
      line,
      `Cannot load ${path} into server: ${full}: cannot open shared object file: No such file or directory`,
    );
  }
  reader.loaded.add(name);
}

function checkDocumentRoot(reader: Reader, line: ConfigLine): void {
  const path = line.words[0] ?? '';
  if (reader.inputs.kind(absolute(reader, path)) !== 'directory')
    throw new HttpdConfigError(line, `DocumentRoot '${path}' is not a directory, or is not readable`);
}

function absolute(reader: Reader, path: string): string {
  return path.startsWith('/') ? path : `${reader.root()}/${path}`;
}

function holds(reader: Reader, line: ConfigLine): boolean {
  const word = line.words[0] ?? '';
  const negated = word.startsWith('!');
  const name = word.replace(/^!/, '');
  if (line.name === '<ifmodule') {
    const known = name.replace(/_module$/, '').replace(/^mod_(.*)\.c$/, '$1');
    return reader.loaded.has(known) !== negated;
  }
  if (line.name === '<ifdefine') return (reader.defines.includes(name) || reader.variables.has(name)) !== negated;
  return line.name !== '<ifversion' || hasVersion(reader, line.words) !== negated;
}

function hasVersion({ inputs }: Reader, words: readonly string[]): boolean {
  const operator = words.length > 1 ? (words[0] ?? '') : '=';
  const own = /[\d.]+/.exec(inputs.flavour.product)?.[0] ?? '';
  const rank = (version: string) => version.split('.').reduce((sum, part, at) => sum + Number(part) / 1000 ** at, 0);
  return operator.includes('<=>'.charAt(1 + Math.sign(rank(own) - rank(words.at(-1) ?? ''))));
}

function include(reader: Reader, line: ConfigLine): ConfigLine[] {
  const pattern = absolute(reader, line.words[0] ?? '');
  if (++reader.depth > 20) throw new HttpdConfigError(line, 'Exceeded maximum include depth');
  const files = matching(reader.inputs, pattern);
  if (files.length === 0 && line.name === 'include') {
    if (/[*?[]/.test(pattern))
      throw new ReadError(
        line,
        `No matches for the wildcard '${pattern.slice(pattern.lastIndexOf('/') + 1)}' in '${pattern.slice(0, pattern.lastIndexOf('/'))}', failing (use IncludeOptional if required)`,
      );
    throw new ReadError(line, `Could not open configuration file ${pattern}: No such file or directory`);
  }

  try {
    return files.flatMap((file) => readText(reader, file));
  } catch (error) {
    if (error instanceof ReadError) error.includedAt.unshift(line);
    throw error;
  } finally {
    reader.depth--;
  }
}

/** Files of a pattern whose last part may have wildcards, in the order of their names. */
function matching(inputs: ConfigInputs, pattern: string): string[] {
  const files = /[*?[]/.test(pattern.slice(pattern.lastIndexOf('/'))) ? inputs.glob(pattern) : [pattern];
  return files.filter((path) => inputs.kind(path) === 'file');
}

/** Words of a line: quotes keep blanks. */
const splitWords = memoize((text: string): readonly string[] => {
  const words: string[] = [];
  for (const match of text.matchAll(/"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|(\S+)/g)) {
    const quoted = match[1] ?? match[2];
    words.push(quoted === undefined ? (match[3] ?? '') : quoted.replace(/\\(["'])/g, '$1'));
  }
  return words;
}, 1000);
