import { notSimulated } from '../../../kernel/support';
import { refuse } from '../../kit/errors';
import { tokenNumber } from './token-numbers';

export const BAD_CONFIG = 10;

/** Going on without one of these would set up another resource than the one described. */
const UNSIMULATED_KEYWORDS = ['floating', 'ignore-on', 'proxy', 'stacked-on-top-of', 'template-file'];

/** A comment, a string that may lack its end, a word, or any other character. */
const TOKEN = /#.*|"(?:\\.|[^"\\])*"?|[\w/.-]+|\S/g;

const isUnterminated = (word: string) => word.startsWith('"') && !/.+"$/.test(word);

/** What the files of one configuration share while they are read. */
export interface Reading {
  readonly isDrbd9: boolean;
  /** Mistakes after which drbdadm reads on, to fail in the end. */
  readonly complaints: string[];
  /** Where each thing that must be unique was first used. */
  readonly claims: Map<string, string>;
}

export function abort({ complaints }: Reading, message: string, status = BAD_CONFIG): never {
  refuse([...complaints, message].join('\n'), status);
}

export function claim(reading: Reading, what: string, place: string): void {
  const first = reading.claims.get(what);
  if (first !== undefined)
    abort(reading, `${place}: conflicting use of ${what} ...\n${first}: ${what} first used here.`);

  reading.claims.set(what, place);
}

/** The words and marks of one of DRBD's configuration files. */
export class Tokens {
  readonly #tokens: { text: string; line: number }[] = [];
  readonly #lastLine: number;
  #at = -1;

  /** Messages call the file `name`, as its `include` does. */
  constructor(
    readonly reading: Reading,
    readonly path: string,
    readonly name: string,
    text: string,
  ) {
    let line = 1;
    for (const content of text.split('\n')) {
      const words = (content.match(TOKEN) ?? []).filter((word) => !word.startsWith('#'));
      this.#tokens.push(...words.map((word) => ({ text: word, line })));
      // An unterminated string takes the end of its line, which then isn't counted.
      if (!words.some(isUnterminated)) line++;
    }
    this.#lastLine = line - 1;
  }

  /** That of the last one taken. */
  get line(): number {
    return this.#tokens[this.#at]?.line ?? this.#lastLine;
  }

  get place(): string {
    return `${this.name}:${this.line}`;
  }

  /** For the checks that follow the parsing, in which DRBD 9 gives the whole path. */
  get laterPlace(): string {
    return this.reading.isDrbd9 ? `${this.path}:${this.line}` : this.place;
  }

  get #current(): string {
    return this.#tokens[this.#at]?.text ?? '';
  }

  /** Empty at the end. */
  peek(): string {
    return this.#tokens[this.#at + 1]?.text ?? '';
  }

  next(): string {
    this.#at++;
    const word = this.#current;
    if (!this.reading.isDrbd9 && isUnterminated(word))
      this.fail(`Unterminated double quoted string\n  we don't allow embedded newlines\n  >>>${word}\n...<<<`);

    return word;
  }

  fail(message: string): never {
    abort(this.reading, `${this.place}: ${message}`);
  }

  complain(message: string): void {
    this.reading.complaints.push(`${this.place}: ${message}`);
  }

  claim(what: string): void {
    claim(this.reading, what, this.place);
  }

  /** The last token is none of these keywords. */
  unknown(expected: string, detail = ''): never {
    this.fail(`Parse error: '${expected}' expected,\n\tbut got '${this.#current}'${detail}`);
  }

  /** The last token is of another kind. */
  unexpected(expected: string): never {
    this.unknown(expected, ` (TK ${tokenNumber(this.#current, this.reading.isDrbd9)})`);
  }

  /** Refuses real syntax that the simulation lacks. */
  lacks(what: string): never {
    this.fail(notSimulated(what));
  }

  /** Passes over `{ … }` with all that it contains. */
  skipBlock(): true {
    this.expect('{');
    while (!this.takes('}'))
      if (this.peek() === '{') this.skipBlock();
      else if (this.next() === '') this.unexpected('}');
    return true;
  }

  /** Passes over `{ … }`, and gives a function that comes back to read it. */
  postpone(read: () => void): () => void {
    const start = this.#at;
    this.skipBlock();
    return () => {
      const end = this.#at;
      this.#at = start;
      read();
      this.#at = end;
    };
  }

  /** Takes a word if it comes next. */
  takes(word: string): boolean {
    return this.peek() === word && this.next() === word;
  }

  expect(mark: string): void {
    if (this.next() !== mark) this.unexpected(mark);
  }

  string(expected = 'TK_STRING'): string {
    const word = this.next();
    if (!/^["\w/.-]/.test(word)) this.unexpected(expected);
    return word.startsWith('"') ? word.replace(/^"|"$/g, '').replace(/\\(.)/g, '$1') : word;
  }

  integer(): number {
    const word = this.next();
    return /^\d+$/.test(word) ? Number(word) : this.unexpected('TK_INTEGER');
  }

  /** Takes the first word of a statement. */
  keyword(): string {
    const keyword = this.next();
    return UNSIMULATED_KEYWORDS.includes(keyword) ? this.lacks(`'${keyword}'`) : keyword;
  }

  /** `skip` comments out the section that follows. */
  skipSection(): void {
    while (this.peek() !== '{') this.string();
    this.skipBlock();
  }

  /** Reads `{ … }`. `statement` gets each first word, and says whether it knows it. */
  block(expected: string, statement: (keyword: string) => boolean): true {
    this.expect('{');
    while (!this.takes('}')) {
      if (!statement(this.keyword())) this.unknown(expected);
    }
    return true;
  }

  /** Ends a statement. */
  end(): true {
    this.expect(';');
    return true;
  }
}
