import { holding, holdingItems } from '../../../shell/memory';
import { matchesIn, posixRegex } from '../../../shell/posix-regex';
import type { Input as Stream } from '../../../shell/process';
import { Input, type Value } from './value';

/** How a text is taken apart: FS, or the second argument of split(). */
export function splitText(text: string, separator: string, ignoreCase: boolean): string[] {
  if (text === '') return [];
  // A part and its separator take two characters, unless parts are empty.
  holdingItems(separator === '' ? text.length : text.length / 2);
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (separator === '') return [...text];
  if (separator.length === 1 && separator !== '\\' && !(ignoreCase && /[a-z]/i.test(separator)))
    return text.split(separator);
  const parts: string[] = [];
  let at = 0;
  for (const match of matchesIn(posixRegex(separator, { extended: true, escapes: 'awk', ignoreCase }, 'g'), text)) {
    if (match[0] === '') continue;
    parts.push(text.slice(at, match.index));
    at = match.index + match[0].length;
  }
  parts.push(text.slice(at));
  return parts;
}

/** How records and fields are told apart at the moment. */
export interface Separators {
  readonly rs: string;
  readonly fs: string;
  readonly widths: string;
  readonly pattern: string;
  /** Which of FS, FIELDWIDTHS and FPAT was set last. */
  readonly by: 'fs' | 'widths' | 'pattern';
  readonly isParagraph: boolean;
  readonly ignoreCase: boolean;
}

/** The record and its fields: taken apart, or put together, when somebody asks. */
export class AwkRecord {
  #text = '';
  #fields: Value[] | null = [];
  #stale = false;
  #separators: Separators | null = null;

  constructor(readonly outputSeparator: () => string) {}

  set(text: string, separators: Separators): void {
    this.#text = text;
    this.#fields = null;
    this.#stale = false;
    this.#separators = separators;
  }

  get text(): string {
    if (this.#stale) {
      this.#text = (this.#fields as Value[])
        .map((field) => (field instanceof Input ? field.text : String(field ?? '')))
        .join(this.outputSeparator());
      this.#stale = false;
    }
    return this.#text;
  }

  get #split(): Value[] {
    if (this.#fields) return this.#fields;
    const text = this.#text;
    const { fs, widths, pattern, by, isParagraph, ignoreCase } = this.#separators as Separators;
    let parts: string[];
    if (by === 'widths') {
      let at = 0;
      parts = [];
      for (const width of widths.trim().split(/\s+/)) {
        if (at >= text.length) break;
        const [skip, size] = width.includes(':') ? width.split(':') : ['0', width];
        at += Number(skip);
        parts.push(size === '*' ? text.slice(at) : text.slice(at, at + Number(size)));
        at += size === '*' ? text.length : Number(size);
      }
    } else if (by === 'pattern') {
      const regex = posixRegex(pattern, { extended: true, escapes: 'awk', ignoreCase }, 'g');
      parts = [...matchesIn(regex, text)].map(([match]) => match);
    } else if (isParagraph && fs !== ' ') parts = text.split('\n').flatMap((line) => splitText(line, fs, ignoreCase));
    else parts = splitText(text, fs, ignoreCase);
    this.#fields = parts.map((part) => new Input(part));
    return this.#fields;
  }

  get count(): number {
    return this.#split.length;
  }

  set count(count: number) {
    const fields = this.#split;
    while (fields.length < holdingItems(count)) fields.push(undefined);
    fields.length = count;
    this.#stale = true;
  }

  field(index: number): Value {
    return index === 0 ? new Input(this.text) : this.#split[index - 1];
  }

  /** `text`: the value as it is to be shown. */
  setField(index: number, value: Value, text: string): void {
    const fields = this.#split;
    while (fields.length < holdingItems(index)) fields.push(undefined);
    fields[index - 1] = typeof value === 'number' ? new Input(text) : value;
    this.#stale = true;
  }
}

/** Takes records off a stream. */
export class RecordReader {
  #text = '';
  /** What stands before was given already. */
  #from = 0;
  #ended = false;
  /** What ended the record that was given last. */
  terminator = '';

  constructor(
    readonly stream: Pick<Stream, 'read'>,
    readonly beforeWaiting: () => Promise<void>,
  ) {}

  /** The next record where it is there already and ends with a single character; else null: `next` knows. */
  ready(separator: string): string | null {
    if (separator.length !== 1) return null;
    const at = this.#text.indexOf(separator, this.#from);
    if (at < 0) return null;
    const record = this.#text.slice(this.#from, at);
    this.terminator = separator;
    this.#from = at + 1;
    return record;
  }

  /** The next record; null at the end. `separator` is RS. */
  async next(separator: string, ignoreCase: boolean): Promise<string | null> {
    this.#text = this.#text.slice(this.#from);
    this.#from = 0;
    for (;;) {
      const found = this.#find(separator, ignoreCase);
      if (found) {
        const record = this.#text.slice(found.start, found.at);
        this.terminator = this.#text.slice(found.at, found.at + found.length);
        this.#text = this.#text.slice(found.at + found.length);
        return record;
      }
      if (this.#ended) {
        const rest = separator === '' ? this.#text.replace(/^\n+|\n+$/g, '') : this.#text;
        this.#text = '';
        this.terminator = '';
        return rest === '' ? null : rest;
      }
      await this.beforeWaiting();
      const part = await this.stream.read();
      if (part === null) this.#ended = true;
      else this.#text += part;
      // A record is rescanned after each block, so its size limit is much lower than the general one.
      holding(8 * this.#text.length);
    }
  }

  #find(separator: string, ignoreCase: boolean): { start: number; at: number; length: number } | null {
    const text = this.#text;
    if (separator.length === 1) {
      const at = text.indexOf(separator);
      return at < 0 ? null : { start: 0, at, length: 1 };
    }
    if (separator === '') {
      const start = /^\n*/.exec(text)?.[0].length ?? 0;
      const end = /\n\n+/.exec(text.slice(start));
      // More newlines may follow in what isn't read yet.
      if (!end || (!this.#ended && start + end.index + end[0].length === text.length)) return null;
      return { start, at: start + end.index, length: end[0].length };
    }
    const match = posixRegex(separator, { extended: true, escapes: 'awk', ignoreCase }).exec(text);
    if (!match || match[0] === '' || (!this.#ended && match.index + match[0].length === text.length)) return null;
    return { start: 0, at: match.index, length: match[0].length };
  }
}
