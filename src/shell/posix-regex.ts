import { entryOf } from '../kernel/records';
import { decodeRawBytes, rawByte } from '../machine/bytes';
import { PosixRegExp } from '../text/regex/bounded-regexp';
import { escapeRegExp } from './bash/pattern';
import { holdingItems } from './memory';

/** A regular expression that POSIX tools would refuse; the message is glibc's. */
export class RegexError extends Error {}

export interface RegexOptions {
  /** As `grep -E`, `sed -E` and awk have them; else basic ones. */
  readonly extended?: boolean;
  readonly ignoreCase?: boolean;
  /** `^` and `$` also match at line ends within the text. */
  readonly multiline?: boolean;
  /** `\n`, `\t` and their like: sed knows them, awk also lets a backslash escape within brackets. */
  readonly escapes?: 'sed' | 'awk';
  /** As regcomp(3) reads them, without the allowances and the extra warnings of grep, sed and awk. */
  readonly regcomp?: boolean;
}

/** Members of character classes in a UTF-8 locale, as JavaScript has them within brackets. */
const classes: Readonly<Record<string, string>> = {
  alpha: '\\p{L}\\p{M}',
  digit: '0-9',
  alnum: '\\p{L}\\p{M}\\p{N}',
  upper: '\\p{Lu}',
  lower: '\\p{Ll}',
  space: '\\s',
  blank: ' \\t',
  punct: '\\p{P}\\p{S}',
  print: '\\x20-\\x7e\\u{a0}-\\u{d7ff}\\u{e000}-\\u{10ffff}',
  graph: '\\x21-\\x7e\\u{a1}-\\u{d7ff}\\u{e000}-\\u{10ffff}',
  cntrl: '\\x00-\\x1f\\x7f',
  xdigit: '0-9A-Fa-f',
};

const WORD = '[\\p{L}\\p{M}\\p{N}_]';
const operators: Readonly<Record<string, string>> = {
  w: WORD,
  W: '[^\\p{L}\\p{M}\\p{N}_]',
  s: '\\s',
  S: '\\S',
  b: `(?:(?<=${WORD})(?!${WORD})|(?<!${WORD})(?=${WORD}))`,
  B: `(?:(?<=${WORD})(?=${WORD})|(?<!${WORD})(?!${WORD}))`,
  '<': `(?<!${WORD})(?=${WORD})`,
  '>': `(?<=${WORD})(?!${WORD})`,
  '`': '(?<![\\s\\S])',
  "'": '(?![\\s\\S])',
};

const characters: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** Most repetitions that glibc takes. */
const REPEAT_LIMIT = 32767;

const known = new Map<string, RegExp>();
const KNOWN_LIMIT = 500;

/**
 * The JavaScript expression for a POSIX one with GNU's additions. It is sticky or global only by `flags`. Throws RegexError.
 */
export function posixRegex(pattern: string, options: RegexOptions = {}, flags = ''): RegExp {
  const all = `us${options.ignoreCase ? 'i' : ''}${options.multiline ? 'm' : ''}${flags}`;
  const key = `${options.extended ? 'E' : 'B'}${options.regcomp ? 'R' : ''}${options.escapes ?? ''}/${all}/${pattern}`;
  let regex = known.get(key);
  if (regex) {
    regex.lastIndex = 0;
    return regex;
  }

  regex = new PosixRegExp(new Translator(options.escapes ? withBytes(pattern) : pattern, options).whole(), all);
  if (known.size > KNOWN_LIMIT) known.clear();
  known.set(key, regex);
  return regex;
}

/** Escapes above ASCII are bytes, which may make a character together: `\xc2\xa0` is a no-break space. */
export function withBytes(text: string): string {
  return decodeRawBytes(
    text.replace(/\\(?:x([89a-fA-F][\da-fA-F])|o([23][0-7]{2})|.)/g, (whole, hexadecimal, octal) =>
      hexadecimal || octal ? rawByte(Number.parseInt(hexadecimal ?? octal, hexadecimal ? 16 : 8)) : whole,
    ),
  );
}

class Translator {
  #at = 0;
  #groups = 0;
  #depth = 0;

  constructor(
    readonly pattern: string,
    readonly options: RegexOptions,
  ) {}

  whole(): string {
    const source = this.#alternatives();
    if (this.#at < this.pattern.length) throw new RegexError('Unmatched ) or \\)');
    return source;
  }

  /** Whether the operator stands here: with a backslash in basic expressions, without in extended ones. */
  #is(operator: string): boolean {
    return this.pattern.startsWith(this.options.extended ? operator : `\\${operator}`, this.#at);
  }

  #skip(): void {
    this.#at += this.options.extended ? 1 : 2;
  }

  #alternatives(): string {
    const found = [this.#branch()];
    while (this.#is('|')) {
      this.#skip();
      found.push(this.#branch());
    }
    return found.join('|');
  }

  #branch(): string {
    let source = '';
    let start = true;
    while (this.#at < this.pattern.length) {
      if (this.#is('|')) break;
      if (this.#is(')') && (this.#depth > 0 || !this.options.extended)) break;
      const quantifier = start ? this.#leadingQuantifier() : null;
      if (quantifier === 'skipped') continue;
      const anchor = this.#anchor(start);
      if (anchor !== null) {
        source += anchor;
        continue;
      }
      start = false;
      let atom = quantifier ?? this.#atom();
      for (let repeat = this.#repeat(); repeat !== null; repeat = this.#repeat()) atom = `(?:${atom})${repeat}`;
      source += atom;
    }
    return source;
  }

  /** A quantifier with nothing before it: itself in basic expressions, nothing in extended ones. */
  #leadingQuantifier(): string | 'skipped' | null {
    const rest = this.pattern.slice(this.#at);
    const operator = (this.options.extended ? /^(?:[*+?]|\{\d+(?:,\d*)?\})/ : /^(?:\*|\\[+?])/).exec(rest)?.[0];
    if (operator === undefined) return null;
    if (this.options.regcomp) throw new RegexError('Invalid preceding regular expression');
    this.#at += operator.length;
    return this.options.extended ? 'skipped' : escapeRegExp(operator.slice(-1));
  }

  #anchor(start: boolean): string | null {
    const character = this.pattern.charAt(this.#at);
    if (character === '^' && (start || this.options.extended)) {
      this.#at++;
      return '^';
    }
    if (character !== '$') return null;
    const rest = this.pattern.slice(this.#at + 1);
    if (!this.options.extended && rest !== '' && !/^\\[)|]/.test(rest)) return null;
    this.#at++;
    return '$';
  }

  #repeat(): string | null {
    const { pattern } = this;
    if (pattern.charAt(this.#at) === '*') {
      this.#at++;
      return '*';
    }
    for (const operator of ['+', '?']) {
      if (!this.#is(operator)) continue;
      this.#skip();
      return operator;
    }
    if (!this.#is('{')) return null;
    const close = this.options.extended ? '}' : '\\}';
    const from = this.#at + (this.options.extended ? 1 : 2);
    const end = pattern.indexOf(close, from);
    const body = end < 0 ? '' : pattern.slice(from, end);
    const bounds = /^(\d*)(,?)(\d*)$/.exec(body);
    if (this.options.extended && !this.options.regcomp && (end < 0 || !bounds || body === '')) return null;
    if (end < 0) throw new RegexError('Unmatched \\{');
    const [, least = '', comma = '', most = ''] = bounds ?? [];
    if (!bounds || body === '' || (most !== '' && Number(most) < Number(least)))
      throw new RegexError('Invalid content of \\{\\}');
    if (Number(least) > REPEAT_LIMIT || Number(most) > REPEAT_LIMIT) throw new RegexError('Regular expression too big');
    this.#at = end + close.length;
    return `{${least || '0'}${comma}${most}}`;
  }

  #atom(): string {
    const { pattern } = this;
    if (this.#is('(')) {
      this.#skip();
      this.#depth++;
      this.#groups++;
      const inner = this.#alternatives();
      if (!this.#is(')')) throw new RegexError('Unmatched ( or \\(');
      this.#skip();
      this.#depth--;
      return `(${inner})`;
    }
    const character = String.fromCodePoint(pattern.codePointAt(this.#at) as number);
    this.#at += character.length;
    if (character === '[') return this.#bracket();
    // Bytes that are no characters aren't matched.
    if (character === '.') return '[^\\u{dc80}-\\u{dcff}]';
    if (character !== '\\') return escapeRegExp(character);
    if (this.#at >= pattern.length) throw new RegexError('Trailing backslash');
    return this.#escape();
  }

  #escape(): string {
    const rest = this.pattern.slice(this.#at);
    const next = String.fromCodePoint(rest.codePointAt(0) as number);
    this.#at += next.length;
    const { escapes } = this.options;
    if (escapes) {
      const code = /^(?:x([\da-f]{1,2})|o([0-7]{1,3})|d(\d{1,3}))/i.exec(rest);
      if (code && (escapes === 'sed' || code[1] !== undefined)) {
        this.#at += code[0].length - 1;
        const [, hexadecimal, octal, decimal = ''] = code;
        const value = hexadecimal
          ? Number.parseInt(hexadecimal, 16)
          : octal
            ? Number.parseInt(octal, 8)
            : Number(decimal);
        return escapeRegExp(String.fromCharCode(value));
      }
      if (Object.hasOwn(characters, next)) return characters[next] as string;
      if (escapes === 'awk' && next === 'y') return operators.b as string;
    }
    if (/[1-9]/.test(next) && escapes !== 'awk') {
      if (Number(next) > this.#groups) throw new RegexError('Invalid back reference');
      return `(?:\\${next})`;
    }
    if (Object.hasOwn(operators, next) && !(escapes === 'awk' && next === 'b')) return operators[next] as string;
    return escapeRegExp(next);
  }

  #bracket(): string {
    const { pattern } = this;
    const negated = pattern.charAt(this.#at) === '^';
    if (negated) this.#at++;
    const start = this.#at;
    const members: string[] = [];
    for (;;) {
      const character = pattern.charAt(this.#at);
      if (character === '') throw new RegexError(this.#unclosed(start));
      if (character === ']' && this.#at > start) break;
      const named = /^\[:([^:\]]*):\]/.exec(pattern.slice(this.#at));
      if (named) {
        const found = entryOf(classes, named[1] as string);
        if (found === undefined) throw new RegexError('Invalid character class name');
        members.push(found);
        this.#at += named[0].length;
        continue;
      }
      const from = this.#member();
      if (pattern.charAt(this.#at) !== '-' || /^-(\]|$)/.test(pattern.slice(this.#at))) {
        members.push(inClass(from));
        continue;
      }
      this.#at++;
      const to = this.#member();
      if ((to.codePointAt(0) as number) < (from.codePointAt(0) as number)) throw new RegexError('Invalid range end');
      members.push(`${inClass(from)}-${inClass(to)}`);
    }
    const body = pattern.slice(start, this.#at);
    if (!negated && !this.options.regcomp && /^:.*:$/.test(body) && body.length > 1)
      throw new RegexError(`character class syntax is [[:${body.slice(1, -1)}:]], not [:${body.slice(1, -1)}:]`);
    this.#at++;
    return `[${negated ? '^' : ''}${members.join('')}]`;
  }

  #unclosed(start: number): string {
    return start === this.pattern.length ? 'Invalid regular expression' : 'Unmatched [, [^, [:, [., or [=';
  }

  /** One character within brackets. */
  #member(): string {
    const rest = this.pattern.slice(this.#at);
    const equivalent = /^\[([.=])([\s\S])\1\]/u.exec(rest);
    if (equivalent) {
      this.#at += equivalent[0].length;
      return equivalent[2] as string;
    }
    const { escapes } = this.options;
    const escaped = escapes && /^\\([\s\S])/u.exec(rest)?.[1];
    if (escaped && (escapes === 'awk' || Object.hasOwn(characters, escaped))) {
      this.#at += 1 + escaped.length;
      return entryOf(characters, escaped) ?? escaped;
    }
    const character = String.fromCodePoint(rest.codePointAt(0) ?? 0);
    this.#at += character.length;
    return character;
  }
}

function inClass(character: string): string {
  return /[\\\]^[\-/{}()|]/.test(character) ? `\\${character}` : character;
}

/**
 * The matches of a global expression in a text, from left to right. An empty one right behind another match doesn't count,
 * as in sed and awk.
 */
export function* matchesIn(regex: RegExp, text: string): Generator<RegExpExecArray> {
  let end = -1;
  let found = 0;
  regex.lastIndex = 0;
  for (let match = regex.exec(text); match !== null; match = regex.exec(text)) {
    const next = match.index + match[0].length;
    const counts = match[0] !== '' || match.index !== end;
    if (match[0] === '')
      regex.lastIndex = match.index + String.fromCodePoint(text.codePointAt(match.index) ?? 0).length;
    else regex.lastIndex = next;
    if (!counts) continue;
    holdingItems(++found);
    end = next;
    // Who takes the match may use the expression meanwhile.
    const { lastIndex } = regex;
    yield match;
    regex.lastIndex = lastIndex;
  }
}
