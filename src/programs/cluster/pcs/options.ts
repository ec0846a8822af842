import { type QuantityDialect, readQuantity } from '../../../machine/quantity';
import { pythonGetopt } from '../../kit/dialects';
import { optionList, type ParsedArgs, readOptions, UsageError } from '../../kit/options';
import { PcsError, UsageScreenError } from './errors';
import { quoteList } from './reports';

/** Words such as `-1` and `-INFINITY` look like options but are values. */
const dialect = { ...pythonGetopt, operand: /^-(\d|inf)/i };

/** The options of one call: what was given, and the checks that each command makes. */
export class Options {
  constructor(
    /** By name with its dashes. Flags map to `true`; `--wait` without a number too. */
    readonly given: ReadonlyMap<string, string | true>,
  ) {}

  has(name: string): boolean {
    return this.given.has(name);
  }

  /** Value of an option that takes one. */
  value(name: string): string | undefined {
    const value = this.given.get(name);
    return value === true ? '' : value;
  }

  get force(): boolean {
    return this.has('--force');
  }

  get skipOffline(): boolean {
    return this.has('--skip-offline');
  }

  /** Every command says which options it knows; any other ends it. `--debug` is known everywhere. */
  allow(...names: string[]): void {
    const bad = [...this.given.keys()].filter((name) => name !== '--debug' && !names.includes(name)).sort();
    if (bad.length === 0) return;
    const list = bad.map((name) => `'${name}'`).join(', ');
    const noun = bad.length === 1 ? `option ${list} is` : `options ${list} are`;
    throw new PcsError(`Specified ${noun} not supported in this command`);
  }

  /** Of these options at most one may be given. */
  exclusive(...names: string[]): void {
    const used = names.filter((name) => this.has(name)).sort();
    if (used.length > 1) {
      throw new PcsError(`Only one of ${used.map((name) => `'${name}'`).join(', ')} can be used`);
    }
  }

  /** Value of `--output-format`, which must be one of `formats`. */
  outputFormat(formats: readonly string[] = ['cmd', 'json', 'text']): string {
    const format = this.value('--output-format') ?? 'text';
    if (formats.includes(format)) return format;
    throw new PcsError(
      `Unknown value '${format}' for '--output-format' option. Supported values are: ${quoteList(formats)}`,
    );
  }

  /** Seconds of `--wait`: undefined when it isn't given, 0 for no limit. */
  wait(): number | undefined {
    const value = this.given.get('--wait');
    if (value === undefined) return undefined;
    if (value === true || value === '') return 0;
    const seconds = parseTimeout(value);
    if (seconds === undefined) throw new PcsError(`'${value}' is not a valid number of seconds to wait`);
    return seconds;
  }
}

/** Times with an optional unit as pcs reads them, in seconds. */
const pcsTime: QuantityDialect = { units: { '': 1, s: 1, sec: 1, m: 60, min: 60, h: 3600, hr: 3600 } };

/** Seconds of a time; undefined when it isn't one. */
export function parseTimeout(text: string): number | undefined {
  return readQuantity(text, pcsTime);
}

/** A release's long options, and the short ones that all releases have. */
export function knownOptions(flags: readonly string[], valued: readonly string[]) {
  return optionList(
    ...flags.map((name) => `--${name}`),
    ...valued.map((name) => `--${name}=VALUE`),
    '-h',
    '-f FILE',
    '-u USER',
    '-p PASSWORD',
  );
}

export type KnownOptions = ReturnType<typeof knownOptions>;

export interface CommandLine {
  readonly options: Options;
  /** What isn't an option. */
  readonly words: string[];
  /** Text for stderr that the parsing itself causes. */
  readonly notes: string[];
}

function read(words: readonly string[], known: KnownOptions): ParsedArgs {
  try {
    return readOptions(words, known, dialect);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageScreenError([], error.message);
  }
}

/** Parses a call's arguments as Python's `gnu_getopt` does, after pcs has taken the number off `--wait=30`. */
export function parseCommandLine(argv: readonly string[], known: KnownOptions): CommandLine {
  const wait = argv.findLast((word) => /^--wait=./.test(word))?.slice('--wait='.length);
  const { given, operands, literal } = read(
    argv.map((word) => (/^--wait=./.test(word) ? '--wait' : word)),
    known,
  );
  const options = new Map<string, string | true>();
  const notes: string[] = [];
  for (const { key, value } of given) {
    if (key === 'master') {
      notes.push("Deprecation Warning: Option '--master' is deprecated and has been replaced by option '--promoted' ");
    }
    const name = key === 'master' ? '--promoted' : key.length === 1 ? `-${key}` : `--${key}`;
    if (options.has(name)) throw new PcsError(`${name} can only be used once`);
    options.set(name, (key === 'wait' ? wait : value) ?? true);
  }
  const negative = operands.slice(0, operands.length - literal).filter((word) => dialect.operand.test(word));
  if (negative.length > 0) {
    const list = [...new Set(negative)].map((word) => `'${word}'`).join(', ');
    notes.push(
      `Deprecation Warning: Using ${list} without '--' is deprecated, those parameters will be considered position independent options in future pcs versions`,
    );
  }
  return { options: new Options(options), words: operands, notes };
}
