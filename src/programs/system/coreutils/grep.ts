import manualPage from '../../../../content/man/commands/grep.txt?raw';
import { byteLength } from '../../../machine/bytes';
import { FileError, lookup } from '../../../machine/files';
import { escapeRegExp } from '../../../shell/bash/pattern';
import { fnmatch } from '../../../shell/fnmatch';
import { matchesIn, posixRegex, RegexError } from '../../../shell/posix-regex';
import type { Process, Program } from '../../../shell/process';
import { BoundedRegExp, PosixRegExp } from '../../../text/regex/bounded-regexp';
import { helpFrom } from '../../kit/help';
import { BufferedWriter, LineReader } from '../../kit/lines';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { absolute, complain, linesOf, openOperand } from './common';

export const GREP_OPTIONS = optionList(
  'extended: -E, --extended-regexp',
  'fixed: -F, --fixed-strings',
  'basic: -G, --basic-regexp',
  'perl: -P, --perl-regexp',
  '-e, --regexp=VALUE',
  '-f, --file=VALUE',
  'ignoreCase: -i, -y, --ignore-case',
  'respectCase: --no-ignore-case',
  'word: -w, --word-regexp',
  'line: -x, --line-regexp',
  'zeroData: -z, --null-data',
  'noMessages: -s, --no-messages',
  'invert: -v, --invert-match',
  'max: -m, --max-count=VALUE',
  'offset: -b, --byte-offset',
  'number: -n, --line-number',
  harmless('--line-buffered'),
  'withName: -H, --with-filename',
  'noName: -h, --no-filename',
  '--label=VALUE',
  'only: -o, --only-matching',
  '-q, --quiet, --silent',
  'binaryFiles: --binary-files=VALUE',
  '-a, --text',
  'skipBinary: -I',
  '-d, --directories=VALUE',
  harmless('-D, --devices=VALUE'),
  '-r, --recursive',
  'follow: -R, --dereference-recursive',
  '--include=VALUE',
  '--exclude=VALUE',
  unsimulated('--exclude-from=VALUE'),
  'excludeDir: --exclude-dir=VALUE',
  'listWithout: -L, --files-without-match',
  'list: -l, --files-with-matches',
  '-c, --count',
  'tab: -T, --initial-tab',
  'zeroName: -Z, --null',
  'before: -B, --before-context=VALUE',
  'after: -A, --after-context=VALUE',
  '-C, --context=VALUE',
  'groupSeparator: --group-separator=VALUE',
  'noSeparator: --no-group-separator',
  '--color, --colour[=VALUE]',
  harmless('-U, --binary'),
  '-V, --version',
  '--help',
);
export type GrepOptions = ParsedArgs<(typeof GREP_OPTIONS)[number]['key']>;

export const GREP_USAGE = "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n";
const help = helpFrom(manualPage, 'Usage: grep [OPTION]... PATTERNS [FILE]...');

type Syntax = 'basic' | 'extended' | 'fixed';

/** Builds grep with the pattern syntax that applies when no option selects one. */
export const grepProgram = (defaultSyntax: Syntax): Program =>
  program(
    (process) => ({
      options: GREP_OPTIONS,
      usage: GREP_USAGE,
      status: 2,
      answers: { version: 'grep (GNU grep) 3.6\n', help },
      argv: digitContext(process.argv),
    }),
    async (process, options) => {
      const operands = [...options.operands];
      const patterns = options.values('regexp').flatMap((pattern) => pattern.split('\n'));
      for (const file of options.values('file')) {
        try {
          patterns.push(...linesOf(await (await openOperand(process, file)).readAll()));
        } catch (error) {
          if (!(error instanceof FileError)) throw error;
          return complain(process, `${file}: ${error.text}`, 2);
        }
      }
      if (!options.has('regexp') && !options.has('file')) {
        const pattern = operands.shift();
        if (pattern === undefined) {
          await process.stderr.write(GREP_USAGE);
          return 2;
        }
        patterns.push(...pattern.split('\n'));
      }
      for (const key of ['after', 'before', 'context', 'max'] as const) {
        const value = options.value(key);
        if (value === undefined || /^\d+$/.test(value) || (key === 'max' && /^-\d+$/.test(value))) continue;
        return complain(process, key === 'max' ? 'invalid max count' : `${value}: invalid context length argument`, 2);
      }
      let matcher: RegExp;
      try {
        matcher = compile(defaultSyntax, patterns, options);
      } catch (error) {
        if (!(error instanceof RegexError)) throw error;
        return complain(process, error.message, 2);
      }
      return new Search(process, options, matcher).run(operands);
    },
  );

export const grep = grepProgram('basic');

/** `-3` is context of three lines; digits also follow other letters: `-n3`. */
export function digitContext(argv: readonly string[]): string[] {
  const end = argv.indexOf('--');
  return argv.map((word, i) =>
    i > 0 && (end < 0 || i < end) && /^-\d+$/.test(word) && !/^-[a-zA-Z]*[efmABCdD]$/.test(argv[i - 1] ?? '')
      ? `-C${word.slice(1)}`
      : word,
  );
}

function compile(defaultSyntax: Syntax, patterns: readonly string[], options: GrepOptions): RegExp {
  const kinds = ['extended', 'fixed', 'basic', 'perl'] as const;
  const kind = options.given.findLast(({ key }) => (kinds as readonly string[]).includes(key))?.key ?? defaultSyntax;
  const sources = patterns.map((pattern) => {
    if (kind === 'fixed') return escapeRegExp(pattern);
    if (kind === 'perl') return pattern.replaceAll('\\K', '');
    return posixRegex(pattern, { extended: kind === 'extended' }).source;
  });
  let source = sources.map((each) => `(?:${each})`).join('|') || '(?!)';
  if (kind === 'perl' && patterns[0]?.includes('\\K')) {
    const [kept = '', ...rest] = patterns[0].split('\\K');
    source = `(?<=${kept})(?:${rest.join('')})`;
  }
  if (options.has('word')) source = `(?<![\\p{L}\\p{N}_])(?:${source})(?![\\p{L}\\p{N}_])`;
  if (options.has('line')) source = `^(?:${source})$`;
  const ignores =
    options.given.findLast(({ key }) => key === 'ignoreCase' || key === 'respectCase')?.key === 'ignoreCase';
  try {
    const flags = `gu${ignores ? 'i' : ''}`;
    return kind === 'perl' ? new BoundedRegExp(source, flags) : new PosixRegExp(source, flags);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new RegexError(kind === 'perl' ? perlProblem(error.message) : 'Invalid regular expression');
  }
}

/** PCRE's words for what is wrong. */
function perlProblem(message: string): string {
  if (message.includes('Unterminated group')) return 'missing closing parenthesis';
  if (message.includes('Unmatched')) return 'unmatched closing parenthesis';
  if (message.includes('Nothing to repeat')) return 'quantifier does not follow a repeatable item';
  return 'missing terminating ] for character class';
}

interface Line {
  readonly text: string;
  readonly number: number;
  readonly offset: number;
}

class Search {
  readonly #before: number;
  readonly #after: number;
  readonly #max: number;
  readonly #colour: boolean;
  readonly #out: BufferedWriter;
  readonly #separator: string;
  #selected = false;
  #trouble = false;
  #names = false;
  #printedGroup = false;

  constructor(
    readonly process: Process,
    readonly options: GrepOptions,
    readonly matcher: RegExp,
  ) {
    const context = options.value('context') ?? '0';
    this.#before = Number(options.value('before') ?? context);
    this.#after = Number(options.value('after') ?? context);
    const max = Number(options.value('max') ?? Number.POSITIVE_INFINITY);
    this.#max = max < 0 ? Number.POSITIVE_INFINITY : max;
    const when = options.value('color') ?? 'auto';
    this.#colour = options.has('color') && (when === 'always' || (when === 'auto' && process.stdout.isTerminal));
    this.#out = new BufferedWriter(process.stdout);
    this.#separator = options.has('zeroData') ? '\0' : '\n';
  }

  get #isRecursive(): boolean {
    return (
      this.options.has('recursive') || this.options.has('follow') || this.options.value('directories') === 'recurse'
    );
  }

  async run(operands: readonly string[]): Promise<number> {
    const { options } = this;
    const recursive = this.#isRecursive;
    const files = operands.length === 0 ? [recursive ? '.' : '-'] : operands;
    const named = options.given.findLast(({ key }) => key === 'withName' || key === 'noName')?.key;
    this.#names = named === undefined ? files.length > 1 || recursive : named === 'withName';
    if (this.#max === 0) return 1;
    for (const file of files) {
      if (await this.#operand(file, operands.length === 0 && recursive)) break;
    }
    await this.#out.flush();
    if (this.#trouble && !(options.has('quiet') && this.#selected)) return 2;
    return this.#selected ? 0 : 1;
  }

  async #complain(message: string): Promise<void> {
    await this.#out.flush();
    await complain(this.process, message);
  }

  /** Searches what was named; gives true when nothing more has to be looked at. */
  async #operand(file: string, isBare: boolean): Promise<boolean> {
    if (file === '-') return this.#file(file);
    const inode = lookup(this.process.machine, absolute(this.process, file), { as: this.process.credentials });
    if (inode?.kind !== 'directory') return this.#isWanted(file) && (await this.#file(file));
    if (this.#isRecursive) return this.#directory(file, isBare);
    if (this.options.value('directories') === 'skip') return false;
    if (!this.options.has('noMessages')) await this.#complain(`${file}: Is a directory`);
    this.#trouble = true;
    return false;
  }

  async #directory(path: string, isBare: boolean): Promise<boolean> {
    const { process } = this;
    const inode = lookup(process.machine, absolute(process, path), { as: process.credentials });
    if (inode?.kind !== 'directory') return false;
    for (const name of Object.keys(inode.entries).sort()) {
      const child = isBare ? name : `${path.replace(/\/+$/, '')}/${name}`;
      const entry = lookup(process.machine, absolute(process, child), { follow: this.options.has('follow') });
      if (entry?.kind === 'directory') {
        const isLeftOut = this.options
          .values('excludeDir')
          .some((pattern) => fnmatch(pattern.replace(/\/$/, ''), name));
        if (!isLeftOut && (await this.#directory(child, false))) return true;
      } else if (entry?.kind === 'file' && this.#isWanted(name) && (await this.#file(child))) return true;
    }
    return false;
  }

  #isWanted(file: string): boolean {
    const name = file.slice(file.lastIndexOf('/') + 1);
    const fits = (pattern: string) => fnmatch(pattern, name) || fnmatch(pattern, file);
    const last = this.options.given.findLast(
      ({ key, value }) => (key === 'include' || key === 'exclude') && fits(value ?? ''),
    );
    return last ? last.key === 'include' : !this.options.has('include') || file === '-';
  }

  async #file(file: string): Promise<boolean> {
    try {
      const input = await openOperand(this.process, file);
      const done = await this.#lines(
        new LineReader(input, this.#out.flush, this.#separator),
        file === '-' ? (this.options.value('label') ?? '(standard input)') : file,
      );
      input.close?.();
      return done;
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (!this.options.has('noMessages')) await this.#complain(`${file}: ${error.text}`);
      this.#trouble = true;
      return false;
    }
  }

  async #lines(lines: LineReader, name: string): Promise<boolean> {
    const { options } = this;
    const isSilent = options.has('count') || options.has('list') || options.has('listWithout') || options.has('quiet');
    const before: Line[] = [];
    let selected = 0;
    let after = 0;
    let lastPrinted = 0;
    let offset = 0;
    let isBinary = false;
    for (let number = 1; ; number++) {
      const text = await lines.next();
      if (text === null) break;
      const line = { text, number, offset };
      offset += options.has('offset') ? byteLength(text) + 1 : 0;
      isBinary ||=
        this.#separator === '\n' &&
        /[\0\udc80-\udcff]/.test(text) &&
        /\0|(?<![\ud800-\udbff])[\udc80-\udcff]/.test(text);
      this.matcher.lastIndex = 0;
      if (selected < this.#max && this.matcher.test(text) !== options.has('invert')) {
        selected++;
        this.#selected = true;
        if (options.has('quiet')) return true;
        if (options.has('list') || options.has('listWithout')) break;
        if (isBinary && !isSilent && !options.has('text') && options.value('binaryFiles') !== 'text') {
          if (!options.has('skipBinary')) await this.#complain(`${name}: binary file matches`);
          return false;
        }
        if (!isSilent) {
          const first = before[0]?.number ?? number;
          await this.#separate(first > lastPrinted + 1);
          for (const earlier of before.splice(0)) await this.#print(name, earlier, '-');
          await this.#print(name, line, ':');
          lastPrinted = number;
          after = this.#after;
        }
      } else if (!isSilent && after > 0) {
        after--;
        lastPrinted = number;
        await this.#print(name, line, '-');
      } else if (!isSilent && this.#before > 0) {
        before.push(line);
        if (before.length > this.#before) before.shift();
      }
      if (selected >= this.#max && after === 0) break;
    }
    const end = options.has('zeroName') ? '\0' : '\n';
    const shown = this.#colour ? `\u001b[35m\u001b[K${name}\u001b[m\u001b[K` : name;
    if (options.has('count') && !options.has('list') && !options.has('listWithout')) {
      const colon = options.has('zeroName') ? '\0' : ':';
      await this.#out.write(`${this.#names ? `${shown}${colon}` : ''}${selected}\n`);
    } else if (options.has('list') ? selected > 0 : options.has('listWithout') && selected === 0) {
      await this.#out.write(`${shown}${end}`);
    }
    return false;
  }

  /** `--` between groups of lines that don't follow each other. */
  async #separate(isApart: boolean): Promise<void> {
    const hasContext = this.#before > 0 || this.#after > 0;
    if (hasContext && this.#printedGroup && isApart && !this.options.has('noSeparator')) {
      const separator = this.options.value('groupSeparator') ?? '--';
      await this.#out.write(`${this.#paint('36', separator)}\n`);
    }
    this.#printedGroup = true;
  }

  #paint(code: string, text: string): string {
    return this.#colour ? `\u001b[${code}m\u001b[K${text}\u001b[m\u001b[K` : text;
  }

  #prefix(name: string, line: Line, offset: number, separator: string): string {
    const { options } = this;
    const mark = this.#paint('36', separator);
    const tab = options.has('tab');
    let out = '';
    if (this.#names) out += this.#paint('35', name) + (options.has('zeroName') ? '\0' : mark);
    if (options.has('number')) out += this.#paint('32', String(line.number).padStart(tab ? 2 : 0)) + mark;
    if (options.has('offset')) out += this.#paint('32', String(offset).padStart(tab ? 6 : 0)) + mark;
    return tab && out !== '' ? `${out}\t` : out;
  }

  async #print(name: string, line: Line, separator: string): Promise<void> {
    const { text } = line;
    const isMatch = separator === ':' && !this.options.has('invert');
    if (this.options.has('only')) {
      if (!isMatch) return;
      for (const match of matchesIn(this.matcher, text)) {
        if (match[0] === '') continue;
        const offset = line.offset + (this.options.has('offset') ? byteLength(text.slice(0, match.index)) : 0);
        await this.#out.write(
          this.#prefix(name, line, offset, separator) + this.#paint('01;31', match[0]) + this.#separator,
        );
      }
      return;
    }
    let shown = text;
    if (this.#colour && isMatch) {
      shown = '';
      let at = 0;
      for (const match of matchesIn(this.matcher, text)) {
        if (match[0] === '') continue;
        shown += text.slice(at, match.index) + this.#paint('01;31', match[0]);
        at = match.index + match[0].length;
      }
      shown += text.slice(at);
    }
    await this.#out.write(this.#prefix(name, line, line.offset, separator) + shown + this.#separator);
  }
}
