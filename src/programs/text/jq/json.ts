import { entryOf } from '../../../kernel/records';

/** A JSON value. Objects are maps: their members keep the order in which they came. */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export type JsonObject = ReadonlyMap<string, Json>;

export type JsonKind = 'null' | 'boolean' | 'number' | 'string' | 'array' | 'object';

export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

export function kindOf(value: Json): JsonKind {
  if (value === null) return 'null';
  if (value instanceof Map) return 'object';
  return isArray(value) ? 'array' : (typeof value as 'boolean' | 'number' | 'string');
}

/** A text that isn't JSON; where it stops being it. */
export class JsonError extends Error {}

/** What stands behind a backslash, in JSON and in jq's own texts. */
export const escapes: Readonly<Record<string, string>> = {
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  '"': '"',
  '\\': '\\',
  '/': '/',
};

/** Reads the values of a text one after the other. */
export class JsonReader {
  #at = 0;
  constructor(readonly text: string) {}

  /** Lines read so far, as messages count them. */
  get line(): number {
    return this.text.slice(0, this.#at).split('\n').length - 1;
  }

  /** The next value; undefined at the end. Throws JsonError. */
  next(): Json | undefined {
    this.#blanks();
    if (this.#at >= this.text.length) return undefined;
    const value = this.#value();
    // What stands directly behind a value is looked at with its line's end.
    if (this.text.charAt(this.#at) === '\n') this.#at++;
    return value;
  }

  #blanks(): void {
    while (/[\s\ufeff]/.test(this.text.charAt(this.#at))) this.#at++;
  }

  #fail(message: string): never {
    const before = this.text.slice(0, this.#at);
    const start = before.lastIndexOf('\n') + 1;
    throw new JsonError(`${message} at line ${before.split('\n').length}, column ${this.#at - start}`);
  }

  #value(): Json {
    this.#blanks();
    const character = this.text.charAt(this.#at);
    if (character === '{') return this.#object();
    if (character === '[') return this.#array();
    if (character === '"') return this.#string();
    if (character === '') this.#fail('Unfinished JSON term');
    const word = /^[-+.\w]+/.exec(this.text.slice(this.#at, this.#at + 400))?.[0] ?? '';
    if (word === '') {
      this.#at++;
      this.#fail(/[\]},:]/.test(character) ? `Unmatched '${character}'` : 'Invalid literal');
    }
    const constants: Record<string, Json> = { true: true, false: false, null: null, nan: null, NaN: null };
    this.#at += word.length;
    if (Object.hasOwn(constants, word)) return constants[word] as Json;
    if (/^-?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?$/.test(word)) return Number(word);
    // The mistake is seen with the character behind the word.
    this.#at++;
    if (this.text.charAt(this.#at - 1) === '\n') {
      const line = this.text.slice(0, this.#at).split('\n').length;
      throw new JsonError(`Invalid numeric literal at line ${line}, column 0`);
    }
    this.#fail('Invalid numeric literal');
  }

  #array(): Json {
    this.#at++;
    const items: Json[] = [];
    for (;;) {
      this.#blanks();
      if (this.text.charAt(this.#at) === ']' && items.length === 0) break;
      items.push(this.#value());
      this.#blanks();
      const next = this.text.charAt(this.#at);
      if (next === ']') break;
      if (next === '') this.#fail('Unfinished JSON term');
      this.#at++;
      if (next !== ',') this.#fail('Expected separator between values');
    }
    this.#at++;
    return items;
  }

  #object(): Json {
    this.#at++;
    const members = new Map<string, Json>();
    for (;;) {
      this.#blanks();
      if (this.text.charAt(this.#at) === '}' && members.size === 0) break;
      const key = this.#value();
      if (typeof key !== 'string') this.#fail('Object keys must be strings');
      this.#blanks();
      if (this.text.charAt(this.#at) !== ':') {
        this.#at++;
        this.#fail(this.#at > this.text.length ? 'Unfinished JSON term' : 'Objects must consist of key:value pairs');
      }
      this.#at++;
      members.set(key, this.#value());
      this.#blanks();
      const next = this.text.charAt(this.#at);
      if (next === '}') break;
      if (next === '') this.#fail('Unfinished JSON term');
      this.#at++;
      if (next !== ',') this.#fail('Expected separator between values');
    }
    this.#at++;
    return members;
  }

  #string(): string {
    let out = '';
    for (this.#at++; ;) {
      const end = /["\\]/.exec(this.text.slice(this.#at));
      if (!end) {
        this.#at = this.text.length;
        this.#fail('Unfinished string');
      }
      out += this.text.slice(this.#at, this.#at + end.index);
      this.#at += end.index + 1;
      if (end[0] === '"') return out;
      const letter = this.text.charAt(this.#at++);
      if (letter === 'u') {
        out += String.fromCharCode(Number.parseInt(this.text.slice(this.#at, this.#at + 4), 16));
        this.#at += 4;
      } else if (entryOf(escapes, letter) === undefined) this.#fail('Invalid escape');
      else out += entryOf(escapes, letter);
    }
  }
}

/** A number as jq prints it. */
export function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  if (!Number.isFinite(value)) return value > 0 ? '1.7976931348623157e+308' : '-1.7976931348623157e+308';
  const [digits = '0', power = '0'] = Math.abs(value).toExponential().split('e');
  const plain = digits.replace('.', '');
  const point = Number(power) + 1;
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  if (value === 0) return `${sign}0`;
  if (point <= -5 || point > plain.length + 15) {
    const exponent = `${point - 1 < 0 ? '-' : '+'}${String(Math.abs(point - 1)).padStart(2, '0')}`;
    return `${sign}${plain.charAt(0)}${plain.length > 1 ? `.${plain.slice(1)}` : ''}e${exponent}`;
  }
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${plain}`;
  if (plain.length <= point) return sign + plain.padEnd(point, '0');
  return `${sign}${plain.slice(0, point)}.${plain.slice(point)}`;
}

export interface JsonStyle {
  /** What one level is moved in by; null: everything on one line. */
  readonly indent: string | null;
  readonly sorted: boolean;
  readonly ascii: boolean;
  readonly colour: boolean;
}

export const compact: JsonStyle = { indent: null, sorted: false, ascii: false, colour: false };

function stringText(text: string, ascii: boolean): string {
  const quoted = JSON.stringify(text).replace(/\x7f/g, '\\u007f');
  return ascii
    ? quoted.replace(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    : quoted;
}

const COLOURS: Readonly<Record<JsonKind, string>> = {
  null: '1;30',
  boolean: '0;39',
  number: '0;39',
  string: '0;32',
  array: '1;39',
  object: '1;39',
};

export function jsonText(value: Json, style: JsonStyle = compact, depth = 0): string {
  const { indent, colour } = style;
  const paint = colour ? `\x1b[${COLOURS[kindOf(value)]}m` : '';
  const plain = colour ? '\x1b[0m' : '';
  const line = (level: number) => (indent === null ? '' : `\n${indent.repeat(level)}`);
  if (isArray(value)) {
    if (value.length === 0) return `${paint}[]${plain}`;
    const items = value.map(
      (item, i) => `${i > 0 ? `${paint},` : ''}${line(depth + 1)}${jsonText(item, style, depth + 1)}`,
    );
    return `${paint}[${items.join('')}${paint}${line(depth)}${paint}]${plain}`;
  }
  if (value instanceof Map) {
    if (value.size === 0) return `${paint}{}${plain}`;
    const keys = [...value.keys()];
    if (style.sorted) keys.sort();
    const members = keys.map((key, i) => {
      const name = stringText(key, style.ascii);
      const shown = colour
        ? `${plain}\x1b[34;1m${name}${plain}${paint}:${indent === null ? '' : ' '}${plain}`
        : `${name}:${indent === null ? '' : ' '}`;
      return `${i > 0 ? `${paint},` : ''}${line(depth + 1)}${shown}${jsonText(value.get(key) as Json, style, depth + 1)}`;
    });
    return `${paint}{${members.join('')}${paint}${line(depth)}${paint}}${plain}`;
  }
  const text =
    typeof value === 'string'
      ? stringText(value, style.ascii)
      : typeof value === 'number'
        ? numberText(value)
        : String(value);
  return paint + text + plain;
}

const ORDER: readonly JsonKind[] = ['null', 'boolean', 'number', 'string', 'array', 'object'];

/** jq's order of values: null, false, true, numbers, texts, arrays, objects. */
export function compareJson(a: Json, b: Json): number {
  const [x, y] = [kindOf(a), kindOf(b)];
  if (x !== y) return ORDER.indexOf(x) - ORDER.indexOf(y);
  if (isArray(a) && isArray(b)) {
    for (let i = 0; i < Math.min(a.length, b.length); i++) {
      const order = compareJson(a[i] as Json, b[i] as Json);
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (a instanceof Map && b instanceof Map) {
    const [keys, others] = [[...a.keys()].sort(), [...b.keys()].sort()];
    const order = compareJson(keys, others);
    if (order !== 0) return order;
    for (const key of keys) {
      const each = compareJson(a.get(key) as Json, b.get(key) as Json);
      if (each !== 0) return each;
    }
    return 0;
  }
  const [left, right] = [a as string | number | boolean, b as string | number | boolean];
  return left < right ? -1 : left > right ? 1 : 0;
}
