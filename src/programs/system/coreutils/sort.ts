import { randomWord } from '../../../kernel/random';
import { entryOf } from '../../../kernel/records';
import { indexOfName, SHORT_MONTHS } from '../../../machine/date-names';
import { FileError } from '../../../machine/files';
import { openOutput } from '../../../shell/openpath';
import type { Process } from '../../../shell/process';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { gnu } from '../../options';
import { absolute, complain, eachInput, quoted, shownName, wrongCall } from './common';
import { collationKey, sortsByCode } from './file-listing';
import { compareVersions } from './versions';

const sortOptions = optionList(
  'b: -b, --ignore-leading-blanks',
  'd: -d, --dictionary-order',
  'f: -f, --ignore-case',
  'g: -g, --general-numeric-sort',
  'i: -i, --ignore-nonprinting',
  'M: -M, --month-sort',
  'h: -h, --human-numeric-sort',
  'n: -n, --numeric-sort',
  'R: -R, --random-sort',
  'r: -r, --reverse',
  'V: -V, --version-sort',
  'how: --sort=VALUE',
  unsimulated('--random-source=VALUE'),
  'check: -c, --check[=VALUE]',
  'quietCheck: -C',
  'key: -k, --key=VALUE',
  'merge: -m, --merge',
  'output: -o, --output=VALUE',
  'stable: -s, --stable',
  harmless('-S, --buffer-size=VALUE'),
  'tab: -t, --field-separator=VALUE',
  'directory: -T, --temporary-directory=VALUE',
  harmless('--parallel=VALUE', '--batch-size=VALUE', '--compress-program=VALUE'),
  'unique: -u, --unique',
  'zero: -z, --zero-terminated',
);

const kinds: Readonly<Record<string, string>> = {
  'general-numeric': 'g',
  'human-numeric': 'h',
  month: 'M',
  numeric: 'n',
  random: 'R',
  version: 'V',
};

/** A mistake in how sort was called. */
class SortError extends Error {}

/** Where a key begins or ends: the field and the character in it, counted from 1; character 0: the field's end. */
interface Place {
  readonly field: number;
  readonly character: number;
  /** Whether blanks at the field's beginning are passed over before characters are counted. */
  readonly skipsBlanks: boolean;
}

interface Key {
  readonly start: Place;
  readonly end: Place | null;
  /** Ordering options that hold for it. */
  readonly how: string;
}

/** What is compared of a key: made once for each line. */
type Value = number | string | readonly [number, number];

export const sort = program(gnu(sortOptions, { status: 2 }), async (process, options) => {
  try {
    return await sorted(process, options);
  } catch (error) {
    if (!(error instanceof SortError)) throw error;
    return complain(process, error.message, 2);
  }
});

async function sorted(process: Process, options: ParsedArgs): Promise<number> {
  const how = options.value('how');
  if (how !== undefined && !entryOf(kinds, how)) {
    const known = Object.keys(kinds).map((kind) => `\n  - ${quoted(kind)}`);
    return wrongCall(process, `invalid argument ${quoted(how)} for ‘--sort’\nValid arguments are:${known.join('')}`, 1);
  }
  const global =
    options.given
      .map(({ key }) => key)
      .filter((key) => key.length === 1)
      .join('') + (how ? entryOf(kinds, how) : '');
  const tab = separatorOf(options.value('tab'));
  const keys = options.values('key').map((text) => parseKey(text, global));
  const order = new Order(process, keys, global, tab, options.has('stable'), options.has('unique'));
  const checks = options.has('check') || options.has('quietCheck');
  if (checks && options.operands.length > 1)
    throw new SortError(`extra operand '${options.operands[1]}' not allowed with -${options.has('check') ? 'c' : 'C'}`);
  const separator = options.has('zero') ? '\0' : '\n';
  let lines: string[] = [];
  const sizes: number[] = [];
  const status = await eachInput(
    process,
    options.operands,
    async (text) => {
      const read = text.split(separator);
      if (read.at(-1) === '') read.pop();
      sizes.push(read.length);
      lines = lines.length === 0 ? read : lines.concat(read);
    },
    (error, name) =>
      error.code === 'EISDIR'
        ? `read failed: ${name}: ${error.text}`
        : `cannot read: ${shownName(name)}: ${error.text}`,
  );
  if (status !== 0) return 2;
  let rows = lines.map((line) => order.row(line));
  if (checks) {
    const limit = options.has('unique') ? 0 : 1;
    const at = rows.findIndex((row, i) => i > 0 && order.compare(rows[i - 1] as Row, row) >= limit);
    if (at < 0) return 0;
    const name = options.operands[0] ?? '-';
    const quiet = options.has('quietCheck') || /^(quiet|silent)$/.test(options.value('check') ?? '');
    if (!quiet) await complain(process, `${name}:${at + 1}: disorder: ${lines[at]}`);
    return 1;
  }
  if (!options.has('merge')) rows.sort((a, b) => order.compare(a, b));
  else rows = merged(sizes, rows, order);
  const kept = options.has('unique')
    ? rows.filter((row, i) => i === 0 || order.compare(rows[i - 1] as Row, row) !== 0)
    : rows;
  const text = kept.map(({ line }) => line + separator).join('');
  const output = options.value('output');
  if (output === undefined) await process.stdout.write(text);
  else {
    try {
      const file = await openOutput(process, absolute(process, output));
      await file.write(text);
      file.close();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new SortError(`open failed: ${output}: ${error.text}`);
    }
  }
  return 0;
}

/** Inputs that are sorted already, made one: the least of what each has next comes first. */
function merged(sizes: readonly number[], rows: readonly Row[], order: Order): Row[] {
  let start = 0;
  const queues = sizes.map((size) => {
    start += size;
    return { at: start - size, end: start };
  });
  const out: Row[] = [];
  for (;;) {
    let least: { at: number; end: number } | null = null;
    for (const queue of queues) {
      if (queue.at === queue.end) continue;
      if (least === null || order.compare(rows[queue.at] as Row, rows[least.at] as Row) < 0) least = queue;
    }
    if (least === null) return out;
    out.push(rows[least.at++] as Row);
  }
}

function separatorOf(given: string | undefined): string | null {
  if (given === undefined) return null;
  if (given === '') throw new SortError('empty tab');
  if (given === '\\0') return '\0';
  if ([...given].length > 1) throw new SortError(`multi-character tab ${quoted(given)}`);
  return given;
}

const PLACE = /^(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*)/;

function parseKey(text: string, global: string): Key {
  const begin = PLACE.exec(text);
  if (!begin) throw new SortError(`invalid number at field start: invalid count at start of ${quoted(text)}`);
  if (begin[1] === '0') throw new SortError(`field number is zero: invalid field specification ${quoted(text)}`);
  if (begin[2] === '0') throw new SortError(`character offset is zero: invalid field specification ${quoted(text)}`);
  const rest = text.slice(begin[0].length);
  const end = rest.startsWith(',') ? PLACE.exec(rest.slice(1)) : null;
  if (rest.startsWith(',') && !end)
    throw new SortError(`invalid number after ',': invalid count at start of ${quoted(rest.slice(1))}`);
  if (rest.slice(end ? end[0].length + 1 : 0) !== '')
    throw new SortError(`stray character in field spec: invalid field specification ${quoted(text)}`);
  const own = (begin[3] ?? '') + (end?.[3] ?? '');
  const how = own === '' ? global : own;
  const inherits = own === '';
  return {
    how,
    start: {
      field: Number(begin[1]),
      character: Number(begin[2] ?? 1),
      skipsBlanks: (inherits ? global : (begin[3] ?? '')).includes('b'),
    },
    end: end && {
      field: Number(end[1]),
      character: Number(end[2] ?? 0),
      skipsBlanks: (inherits ? global : (end[3] ?? '')).includes('b'),
    },
  };
}

interface Row {
  readonly line: string;
  readonly values: readonly Value[];
  /** The whole line as the locale orders it. */
  readonly whole: string;
}

class Order {
  readonly #byCode: boolean;
  readonly #salt: number;

  constructor(
    process: Process,
    readonly keys: readonly Key[],
    readonly global: string,
    readonly tab: string | null,
    readonly stable: boolean,
    readonly unique: boolean,
  ) {
    this.#byCode = sortsByCode(process.env);
    const hows = keys.length === 0 ? [global] : keys.map(({ how }) => how);
    for (const how of hows) {
      const clashing = [...'dghiMnRV'].filter((letter) => how.includes(letter) && !/[di]/.test(letter));
      const plain = how.includes('d') || how.includes('i');
      if (clashing.length > 1 || (clashing.length === 1 && plain && !/[RV]/.test(clashing[0] as string)))
        throw new SortError(
          `options '-${[...'dghiMnRV'].filter((letter) => how.includes(letter)).join('')}' are incompatible`,
        );
    }
    this.#salt = hows.some((how) => how.includes('R')) ? process.transact((world) => randomWord(world)) : 0;
  }

  row(line: string): Row {
    const values =
      this.keys.length === 0
        ? [this.#value(this.global.includes('b') ? line.trimStart() : line, this.global)]
        : this.keys.map((key) => this.#value(this.#part(line, key), key.how));
    return { line, values, whole: this.#byCode ? line : collationKey(line) };
  }

  compare(a: Row, b: Row): number {
    for (let i = 0; i < a.values.length; i++) {
      const order = compareValues(a.values[i] as Value, b.values[i] as Value, this.#how(i));
      if (order !== 0) return this.#how(i).includes('r') ? -order : order;
    }
    if (this.unique || this.stable) return 0;
    const order = compareText(a.whole, b.whole) || compareText(a.line, b.line);
    return this.global.includes('r') ? -order : order;
  }

  #how(key: number): string {
    return this.keys[key]?.how ?? this.global;
  }

  #part(line: string, { start, end }: Key): string {
    const from = this.#place(line, start.field, start.character - 1, start.skipsBlanks);
    if (end === null) return line.slice(from);
    const to =
      end.character === 0
        ? this.#fieldEnd(line, end.field)
        : this.#place(line, end.field, end.character, end.skipsBlanks);
    return line.slice(from, Math.max(from, to));
  }

  #place(line: string, field: number, characters: number, skipsBlanks: boolean): number {
    let at = field === 1 ? 0 : this.#fieldEnd(line, field - 1) + (this.tab === null ? 0 : 1);
    while (skipsBlanks && /[ \t]/.test(line.charAt(at))) at++;
    return Math.min(line.length, at + characters);
  }

  /** Where a field ends. Without a separator it begins with the blanks before it. */
  #fieldEnd(line: string, field: number): number {
    let at = 0;
    for (let i = 0; i < field; i++) {
      if (this.tab !== null) {
        const next = line.indexOf(this.tab, i === 0 ? 0 : at + 1);
        if (next < 0) return line.length;
        at = next;
        continue;
      }
      while (at < line.length && /[ \t]/.test(line.charAt(at))) at++;
      while (at < line.length && !/[ \t]/.test(line.charAt(at))) at++;
    }
    return at;
  }

  #value(text: string, how: string): Value {
    if (how.includes('n')) return leadingNumber(text);
    if (how.includes('g')) return generalNumber(text);
    if (how.includes('h')) return humanNumber(text);
    if (how.includes('M')) return monthOf(text);
    if (how.includes('R')) return hash(text, this.#salt);
    let plain = text;
    if (how.includes('d')) plain = plain.replace(/[^\p{L}\p{N} \t]/gu, '');
    if (how.includes('i')) plain = plain.replace(/[\0-\x1f\x7f]/g, '');
    if (how.includes('f')) plain = plain.toUpperCase();
    return how.includes('V') || this.#byCode ? plain : collationKey(plain);
  }
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function compareValues(a: Value, b: Value, how: string): number {
  if (typeof a === 'number' && typeof b === 'number') return a < b ? -1 : a > b ? 1 : 0;
  if (typeof a === 'string' && typeof b === 'string')
    return how.includes('V') ? compareVersions(a, b) : compareText(a, b);
  const [[x, y], [z, w]] = [a, b] as [[number, number], [number, number]];
  return x - z || y - w;
}

function leadingNumber(text: string): number {
  return Number(/^[ \t]*(-?(?:\d+\.?\d*|\.\d+))/.exec(text)?.[1] ?? 0);
}

/** What isn't a number comes first. */
function generalNumber(text: string): number {
  const match = /^\s*([-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|[-+]?0x[\da-f]+|[-+]?inf)/i.exec(text);
  if (!match) return Number.NEGATIVE_INFINITY;
  return /inf/i.test(match[0]) ? (match[0].includes('-') ? -1 : 1) * Number.MAX_VALUE : Number(match[1]);
}

/** `2000K` sorts before `1M`: the unit counts first, then the number. */
function humanNumber(text: string): readonly [number, number] {
  const [, digits = '0', letter = ''] = /^[ \t]*(-?(?:\d+\.?\d*|\.\d+))([kKMGTPEZY]?)/.exec(text) ?? [];
  const number = Number(digits);
  return [Math.sign(number) * Math.max(0, ' KMGTPEZY'.indexOf(letter.toUpperCase() || ' ')), number];
}

function monthOf(text: string): number {
  return indexOfName(SHORT_MONTHS, text.trimStart().slice(0, 3));
}

/** The same place for the same text, another one in each run. */
function hash(text: string, salt: number): number {
  let value = salt;
  for (let i = 0; i < text.length; i++) value = Math.imul(value ^ text.charCodeAt(i), 0x01000193) >>> 0;
  return Math.imul(value ^ (value >>> 15), 0x2c1b3c6d) >>> 0;
}
