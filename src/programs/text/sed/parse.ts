import { entryOf } from '../../../kernel/records';
import { posixRegex, RegexError, withBytes } from '../../../shell/posix-regex';
import { BoundedRegExp } from '../../../text/regex/bounded-regexp';
import type { Address, Command, Pattern, Piece, Substitution } from './script';

/** A script that sed refuses; the message says where. */
export class ScriptError extends Error {
  constructor(
    message: string,
    readonly status = 1,
  ) {
    super(message);
  }
}

/** A part of the script: an `-e` expression, or a file. */
export interface Source {
  readonly text: string;
  /** Name of the file; null for an expression. */
  readonly file: string | null;
}

/** Reads a whole script. Throws ScriptError. */
export function parseScript(sources: readonly Source[], extended: boolean): Command[] {
  const commands: Command[] = [];
  const open: Command[] = [];
  let expression = 0;
  let carried: Source | null = null;
  sources.forEach((source, i) => {
    if (source.file === null) expression++;
    const next = sources[i + 1];
    const whole = carried ? { ...source, text: `${carried.text}\n${source.text}` } : source;
    // Text that isn't finished goes on in the next part: `-e 'a\' -e text`.
    if (next && /(?:^|[\n;}\s\d$/])[aic]\\$/.test(whole.text)) {
      carried = whole;
      return;
    }
    carried = null;
    new Parser({ ...whole, text: withBytes(whole.text) }, expression, extended, commands, open).read();
  });
  if (open.length > 0) throw new ScriptError("-e expression #1, char 0: unmatched `{'");
  const labels = new Set(commands.filter(({ letter }) => letter === ':').map(({ text }) => text));
  const lost = commands.find(({ letter, text }) => /[btT]/.test(letter) && text !== '' && !labels.has(text));
  if (lost) throw new ScriptError(`can't find label for jump to \`${lost.text}'`, 4);
  return commands;
}

const simple: Readonly<Record<string, string>> = { a: '\x07', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' };

/** A character that is given by its code: `x41`, `o101`, `d065`, `cA`. */
function coded(rest: string): { text: string; length: number } | null {
  const match = /^(?:x([\da-f]{1,2})|o([0-7]{1,3})|d(\d{1,3})|c([\x20-\x7e]))/i.exec(rest);
  if (!match) return null;
  const [whole, hexadecimal, octal, decimal, control] = match;
  const code =
    hexadecimal !== undefined
      ? Number.parseInt(hexadecimal, 16)
      : octal !== undefined
        ? Number.parseInt(octal, 8)
        : decimal !== undefined
          ? Number(decimal)
          : (control as string).toUpperCase().charCodeAt(0) ^ 64;
  return { text: String.fromCharCode(code), length: whole.length };
}

class Parser {
  #at = 0;

  constructor(
    readonly source: Source,
    readonly expression: number,
    readonly extended: boolean,
    readonly commands: Command[],
    readonly open: Command[],
  ) {}

  #fail(message: string, at = this.#at): never {
    const { file, text } = this.source;
    const line = text.slice(0, at).split('\n').length;
    throw new ScriptError(
      file === null
        ? `-e expression #${this.expression}, char ${at}: ${message}`
        : `file ${file} line ${line}: ${message}`,
    );
  }

  #peek(): string {
    return this.source.text.charAt(this.#at);
  }

  #next(): string {
    const character = this.#peek();
    this.#at += character.length;
    return character;
  }

  #take(pattern: RegExp): string {
    const found = pattern.exec(this.source.text.slice(this.#at))?.[0] ?? '';
    this.#at += found.length;
    return found;
  }

  read(): void {
    if (this.expression <= 1 && this.source.text.startsWith('#n') && /^#n(\n|$)/.test(this.source.text)) this.#at = 2;
    for (;;) {
      this.#take(/^[\s;]+/);
      if (this.#at >= this.source.text.length) return;
      if (this.#peek() === '#') this.#take(/^[^\n]*/);
      else this.#command();
    }
  }

  #command(): void {
    const from = this.#address(true);
    let to: Address | null = null;
    this.#take(/^[ \t]+/);
    if (from && this.#peek() === ',') {
      this.#next();
      this.#take(/^[ \t]+/);
      to = this.#address(false);
      if (!to) {
        this.#next();
        this.#fail("unexpected `,'");
      }
    }
    this.#take(/^[ \t]+/);
    const negated = this.#peek() === '!';
    if (negated) {
      this.#next();
      this.#take(/^[ \t]+/);
      if (this.#peek() === '!') {
        this.#next();
        this.#fail("multiple `!'s");
      }
    }
    const letter = this.#next();
    if (letter === '' || letter === '\n') this.#fail('missing command');
    if (from?.kind === 'line' && from.number === 0 && to?.kind !== 'match')
      this.#fail('invalid usage of line address 0');
    this.#body(letter, { letter, from, to, negated, text: '', number: null, end: 0 });
  }

  #address(isFirst: boolean): Address | null {
    const relative = this.#take(/^[+~]\d*/);
    if (relative !== '') {
      if (isFirst) this.#fail('invalid usage of +N or ~N as first address');
      return { kind: relative.startsWith('+') ? 'more' : 'multiple', number: Number(relative.slice(1)) };
    }
    const digits = this.#take(/^\d+/);
    if (digits !== '') {
      const step = this.#take(/^[ \t]*~[ \t]*\d*/);
      if (step === '') return { kind: 'line', number: Number(digits) };
      return { kind: 'step', first: Number(digits), step: Number(step.replace(/[ \t~]/g, '')) };
    }
    if (this.#peek() === '$') {
      this.#next();
      return { kind: 'last' };
    }
    if (this.#peek() !== '/' && this.#peek() !== '\\') return null;
    if (this.#peek() === '\\') this.#next();
    const text = this.#delimited(this.#next(), true);
    if (text === null) this.#fail('unterminated address regex');
    const flags = this.#take(/^[IM]+/);
    return { kind: 'match', pattern: this.#pattern(text, flags.includes('I'), flags.includes('M')) };
  }

  /** What stands before the next delimiter, which is passed over; null when there is none. */
  #delimited(delimiter: string, isRegex: boolean): string | null {
    let text = '';
    for (let character = this.#next(); character !== ''; character = this.#next()) {
      if (character === delimiter) return text;
      if (character === '\n') {
        this.#at--;
        return null;
      }
      if (isRegex && character === '[') {
        // Within brackets the delimiter stands for itself.
        const rest = this.source.text.slice(this.#at);
        const inner = /^\^?\]?(?:\[[:.=][^\]]*[:.=]\]|[^\]])*\]/.exec(rest)?.[0];
        if (inner === undefined || inner.includes('\n')) {
          this.#at = this.source.text.length;
          return null;
        }
        text += `[${inner}`;
        this.#at += inner.length;
        continue;
      }
      if (character !== '\\') {
        text += character;
        continue;
      }
      const escaped = this.#next();
      if (escaped !== delimiter) text += `\\${escaped}`;
      else
        text +=
          isRegex && /[\w]/.test(delimiter)
            ? delimiter
            : isRegex && !'()|+?{}'.includes(delimiter)
              ? this.#plain(delimiter)
              : delimiter;
    }
    return null;
  }

  /** An escaped delimiter stands for itself, whatever it means elsewhere. */
  #plain(delimiter: string): string {
    return /[.*[\]^$]/.test(delimiter) ? `\\${delimiter}` : delimiter;
  }

  #pattern(text: string, ignoreCase: boolean, multiline: boolean): Pattern {
    const options = { extended: this.extended, escapes: 'sed', ignoreCase, multiline } as const;
    try {
      if (text !== '') posixRegex(text, options);
    } catch (error) {
      if (!(error instanceof RegexError)) throw error;
      this.#fail(error.message);
    }
    return { text, options };
  }

  #body(letter: string, command: Command): void {
    const add = (more: Partial<Command> = {}) => this.commands.push({ ...command, ...more });
    switch (letter) {
      case '{':
        add();
        this.open.push(this.commands.at(-1) as Command);
        return;
      case '}': {
        if (command.from) this.#fail("} doesn't want any addresses");
        const start = this.open.pop();
        if (!start) this.#fail("unexpected `}'");
        start.end = this.commands.length;
        this.#end();
        return;
      }
      case 's':
        add({ substitution: this.#substitution() });
        return;
      case 'y':
        add({ table: this.#table() });
        this.#end();
        return;
      case 'a':
      case 'i':
      case 'c':
        add({ text: this.#text() });
        return;
      case ':': {
        if (command.from) this.#fail(": doesn't want any addresses");
        const label = this.#take(/^[ \t]*[^\s;]*/).trim();
        if (label === '') this.#fail('":" lacks a label');
        add({ text: label });
        return;
      }
      case 'b':
      case 't':
      case 'T':
        add({ text: this.#take(/^[ \t]*[^\s;}]*/).trim() });
        this.#take(/^[^\n;}]*/);
        return;
      case 'r':
      case 'R':
      case 'w':
      case 'W': {
        const file = this.#take(/^[^\n]*/).trimStart();
        if (file === '') this.#fail('missing filename in r/R/w/W commands');
        add({ text: file });
        return;
      }
      case 'e':
        add({ text: this.#take(/^[^\n]*/).trim() });
        return;
      case 'q':
      case 'Q':
      case 'l':
      case 'L': {
        if (/[qQ]/.test(letter) && command.to) this.#fail('command only uses one address');
        const digits = this.#take(/^[ \t]*\d+/);
        add({ number: digits === '' ? null : Number(digits) });
        this.#end();
        return;
      }
      case 'v':
        this.#take(/^[^\n;]*/);
        return;
      default:
        if (!'=dDgGhHnNpPxzF'.includes(letter)) this.#fail(`unknown command: \`${letter}'`);
        add();
        this.#end();
    }
  }

  /** Behind a command only another one may follow, or a comment. */
  #end(): void {
    this.#take(/^[ \t]+/);
    const next = this.#peek();
    if (next === '' || next === '}' || next === '#') return;
    this.#next();
    if (next !== '\n' && next !== ';') this.#fail('extra characters after command');
  }

  #text(): string {
    this.#take(/^[ \t]+/);
    if (this.#at >= this.source.text.length) this.#fail("expected \\ after `a', `c' or `i'");
    if (this.#peek() === '\\') {
      this.#next();
      this.#take(/^[ \t]*\n/);
    }
    let text = '';
    for (let character = this.#next(); character !== '' && character !== '\n'; character = this.#next()) {
      if (character !== '\\') {
        text += character;
        continue;
      }
      const rest = this.source.text.slice(this.#at);
      const code = coded(rest);
      if (code) this.#at += code.length;
      const escaped = code ? code.text : this.#next();
      text += code ? escaped : (entryOf(simple, escaped) ?? escaped);
    }
    return text === '' && this.#at >= this.source.text.length ? '' : `${text}\n`;
  }

  #substitution(): Substitution {
    const delimiter = this.#next();
    const unterminated = () => this.#fail("unterminated `s' command");
    if (delimiter === '' || delimiter === '\n' || delimiter === '\\') unterminated();
    const text = this.#delimited(delimiter, true) ?? unterminated();
    const from = this.#at;
    const replaced = this.#delimited(delimiter, false);
    if (replaced === null) unterminated();
    const raw = this.source.text.slice(from, this.#at - 1);
    const flags = this.#flags();
    const pattern = this.#pattern(text, flags.ignoreCase, flags.multiline);
    const replacement = this.#replacement(raw, delimiter);
    const groups =
      text === '' ? 9 : (new BoundedRegExp(`${posixRegex(text, pattern.options).source}|`, 'us').exec('')?.length ?? 1);
    for (const piece of replacement) {
      if (piece.kind === 'group' && piece.number >= groups && text !== '')
        this.#fail(`invalid reference \\${piece.number} on \`s' command's RHS`);
    }
    return { ...flags, pattern, replacement };
  }

  #flags() {
    const flags = {
      number: 0,
      isGlobal: false,
      prints: false,
      runs: false,
      ignoreCase: false,
      multiline: false,
      file: null as string | null,
    };
    for (;;) {
      this.#take(/^[ \t]+/);
      const digits = this.#take(/^\d+/);
      if (digits !== '') {
        if (flags.number > 0) this.#fail("multiple number options to `s' command");
        if (Number(digits) === 0) this.#fail("number option to `s' command may not be zero");
        flags.number = Number(digits);
        continue;
      }
      const next = this.#peek();
      if (next === '' || next === '}' || next === '#') return flags;
      this.#next();
      switch (next) {
        case ';':
        case '\n':
          return flags;
        case 'g':
          if (flags.isGlobal) this.#fail("multiple `g' options to `s' command");
          flags.isGlobal = true;
          break;
        case 'p':
          if (flags.prints) this.#fail("multiple `p' options to `s' command");
          flags.prints = true;
          break;
        case 'i':
        case 'I':
          flags.ignoreCase = true;
          break;
        case 'm':
        case 'M':
          flags.multiline = true;
          break;
        case 'e':
          flags.runs = true;
          break;
        case 'w':
          flags.file = this.#take(/^[^\n]*/).trimStart();
          if (flags.file === '') this.#fail('missing filename in r/R/w/W commands');
          return flags;
        default:
          this.#fail("unknown option to `s'");
      }
    }
  }

  #replacement(raw: string, delimiter: string): Piece[] {
    const pieces: Piece[] = [];
    let text = '';
    const push = (piece: Piece) => {
      if (text !== '') pieces.push({ kind: 'text', text });
      text = '';
      pieces.push(piece);
    };
    for (let i = 0; i < raw.length; i++) {
      const character = raw.charAt(i);
      if (character === '&') push({ kind: 'group', number: 0 });
      else if (character !== '\\') text += character;
      else {
        const escaped = raw.charAt(++i);
        const code = escaped === delimiter ? null : coded(raw.slice(i));
        if (/\d/.test(escaped) && escaped !== delimiter) push({ kind: 'group', number: Number(escaped) });
        else if (/[LUluE]/.test(escaped)) push({ kind: 'case', letter: escaped });
        else if (code) {
          text += code.text;
          i += code.length - 1;
        } else text += escaped === delimiter ? escaped : (entryOf(simple, escaped) ?? escaped);
      }
    }
    if (text !== '') pieces.push({ kind: 'text', text });
    return pieces;
  }

  #table(): Map<string, string> {
    const delimiter = this.#next();
    const unterminated = () => this.#fail("unterminated `y' command");
    if (delimiter === '') unterminated();
    const [from, to] = [0, 1].map(() => {
      const text = this.#delimited(delimiter, false) ?? unterminated();
      return [...text.matchAll(/\\([\s\S])|([\s\S])/gu)].map(([, escaped, plain]) =>
        escaped === undefined ? (plain as string) : (entryOf(simple, escaped) ?? escaped),
      );
    }) as [string[], string[]];
    if (from.length !== to.length) this.#fail("strings for `y' command are different lengths");
    return new Map(from.map((character, i) => [character, to[i] as string]));
  }
}
