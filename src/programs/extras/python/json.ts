import { entryOf } from '../../../kernel/records';
import { exception, raise, typeOf } from './classes';
import { floatText } from './format';
import type { Interpreter } from './interpreter';
import { type Class, Dict, Instance, List, type Named, Raised, Tuple, type Value } from './values';

/** Reads JSON as Python's module does, with its messages. */
class Reader {
  #at = 0;
  constructor(
    readonly text: string,
    readonly error: Class,
  ) {}

  #fail(message: string, at = this.#at): never {
    const before = this.text.slice(0, at).split('\n');
    const place = `line ${before.length} column ${(before.at(-1)?.length ?? 0) + 1} (char ${at})`;
    throw new Raised(exception(this.error, `${message}: ${place}`));
  }

  #blanks(): void {
    while (/[ \t\n\r]/.test(this.text.charAt(this.#at))) this.#at++;
  }

  document(): Value {
    this.#blanks();
    const value = this.#value();
    this.#blanks();
    if (this.#at < this.text.length) this.#fail('Extra data');
    return value;
  }

  #value(): Value {
    const next = this.text.charAt(this.#at);
    if (next === '"') return this.#string();
    if (next === '{') return this.#object();
    if (next === '[') return this.#array();
    const word = /^(?:null|true|false|NaN|-?Infinity|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?)/.exec(
      this.text.slice(this.#at, this.#at + 400),
    )?.[0];
    if (!word) this.#fail('Expecting value');
    this.#at += word.length;
    if (word === 'null') return null;
    if (word === 'true' || word === 'false') return word === 'true';
    return /^-?\d+$/.test(word) ? BigInt(word) : Number(word);
  }

  #string(): string {
    const start = this.#at++;
    let out = '';
    for (;;) {
      const character = this.text[this.#at++];
      if (character === undefined) this.#fail('Unterminated string starting at', start);
      if (character === '"') return out;
      if (character < ' ') this.#fail('Invalid control character at', this.#at - 1);
      if (character !== '\\') {
        out += character;
        continue;
      }
      const sign = this.text.charAt(this.#at++);
      const plain = entryOf({ b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', '"': '"', '\\': '\\', '/': '/' }, sign);
      const code = /^[\da-fA-F]{4}/.exec(this.text.slice(this.#at, this.#at + 4))?.[0];
      if (plain !== undefined) out += plain;
      else if (sign !== 'u') this.#fail('Invalid \\escape', this.#at - 2);
      else if (!code) this.#fail('Invalid \\uXXXX escape', this.#at - 1);
      else {
        out += String.fromCharCode(Number.parseInt(code, 16));
        this.#at += 4;
      }
    }
  }

  #array(): List {
    const items: Value[] = [];
    this.#at++;
    this.#blanks();
    if (this.text[this.#at] === ']') this.#at++;
    else {
      for (;;) {
        this.#blanks();
        items.push(this.#value());
        this.#blanks();
        const next = this.text.charAt(this.#at);
        if (next !== ',' && next !== ']') this.#fail("Expecting ',' delimiter");
        this.#at++;
        if (next === ']') break;
      }
    }
    return new List(items);
  }

  #object(): Dict {
    const made = new Dict();
    this.#at++;
    this.#blanks();
    if (this.text[this.#at] === '}') this.#at++;
    else {
      for (;;) {
        this.#blanks();
        if (this.text[this.#at] !== '"') this.#fail('Expecting property name enclosed in double quotes');
        const key = this.#string();
        this.#blanks();
        if (this.text[this.#at] !== ':') this.#fail("Expecting ':' delimiter");
        this.#at++;
        this.#blanks();
        made.set(key, this.#value());
        this.#blanks();
        const next = this.text.charAt(this.#at);
        if (next !== ',' && next !== '}') this.#fail("Expecting ',' delimiter");
        this.#at++;
        if (next === '}') break;
      }
    }
    return made;
  }
}

export function parseJson(text: string, error: Class): Value {
  return new Reader(text, error).document();
}

export interface JsonStyle {
  readonly indent: string | null;
  readonly sortKeys: boolean;
  readonly isAscii: boolean;
  readonly comma: string;
  readonly colon: string;
  readonly otherwise: Value;
}

export function styleFrom(named: Named): JsonStyle {
  const given = named.get('indent') ?? null;
  const indent = given === null ? null : typeof given === 'string' ? given : ' '.repeat(Number(given));
  const separators = named.get('separators');
  const [comma, colon] =
    separators instanceof Tuple ? separators.items.map(String) : [indent === null ? ', ' : ',', ': '];
  return {
    indent,
    sortKeys: Boolean(named.get('sort_keys')),
    isAscii: named.get('ensure_ascii') !== false,
    comma: comma ?? ', ',
    colon: colon ?? ': ',
    otherwise: named.get('default') ?? null,
  };
}

function quoted(text: string, isAscii: boolean): string {
  const escaped = JSON.stringify(text).replaceAll('\x7f', '\x7f');
  if (!isAscii) return escaped;
  return escaped.replace(/[\x7f-\uffff]/g, (character) =>
    character === '\x7f' ? character : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export async function jsonText(python: Interpreter, value: Value, style: JsonStyle, before = '\n'): Promise<string> {
  switch (typeof value) {
    case 'string':
      return quoted(value, style.isAscii);
    case 'boolean':
    case 'bigint':
      return String(value);
    case 'number':
      return Number.isFinite(value)
        ? floatText(value)
        : Number.isNaN(value)
          ? 'NaN'
          : value > 0
            ? 'Infinity'
            : '-Infinity';
  }
  if (value === null) return 'null';
  const inner = style.indent === null ? '' : before + style.indent;
  const whole = (open: string, parts: readonly string[], close: string) =>
    parts.length === 0
      ? open + close
      : open + inner + parts.join(style.comma + inner) + (style.indent === null ? '' : before) + close;
  const deeper = style.indent === null ? before : before + style.indent;
  if (value instanceof List || value instanceof Tuple) {
    const parts: string[] = [];
    for (const item of value.items) parts.push(await jsonText(python, item, style, deeper));
    return whole('[', parts, ']');
  }
  if (value instanceof Dict) {
    const pairs = [...value.entries.values()];
    if (style.sortKeys) pairs.sort(([a], [b]) => (String(a) < String(b) ? -1 : 1));
    const parts: string[] = [];
    for (const [key, item] of pairs) {
      if (typeof key === 'object' && key !== null) {
        raise('TypeError', `keys must be str, int, float, bool or None, not ${typeOf(key).name}`);
      }
      const name = typeof key === 'string' ? key : await jsonText(python, key, style);
      parts.push(quoted(name, style.isAscii) + style.colon + (await jsonText(python, item, style, deeper)));
    }
    return whole('{', parts, '}');
  }
  if (style.otherwise !== null) return jsonText(python, await python.call(style.otherwise, [value]), style, before);
  const type = value instanceof Instance ? value.type : typeOf(value);
  return raise('TypeError', `Object of type ${type.name} is not JSON serializable`);
}
