import { notSimulated } from '../../../../kernel/support';
import { CommandError } from '../../../kit/errors';

export interface Token {
  readonly text: string;
  readonly at: number;
}

const TOKEN = /#.*|\\\n|"[^"]*"|[{};,\n]|[!=]=|[^\s{};,"#]+/g;
const NAMES: Readonly<Record<string, string>> = { '': 'end of file', '\n': 'newline', ';': 'semicolon' };

/** nft's input, and errors that point into it. */
export class Tokens {
  readonly #tokens: Token[];
  #next = 0;

  constructor(
    readonly source: string,
    readonly file: string | undefined,
  ) {
    this.#tokens = [...`${source}\n`.matchAll(TOKEN)]
      .filter(([text]) => !/^[#\\]/.test(text))
      .map((match) => ({ text: match[0], at: match.index }));
  }

  get current(): Token {
    return this.#tokens[this.#next] ?? { text: '', at: this.source.length };
  }

  get atStatementEnd(): boolean {
    return ['', '\n', ';', '}'].includes(this.current.text);
  }

  /** Takes the next token if it is one of these. */
  accept<Word extends string>(...words: readonly Word[]): Word | undefined {
    const found = words.find((word) => word === this.current.text);
    if (found !== undefined) this.#next++;
    return found;
  }

  expect<Word extends string>(...words: readonly Word[]): Word {
    return this.accept(...words) ?? this.unexpected(words.length > 4 ? undefined : words.join(' or '));
  }

  /** Takes a name or a value, without its quotes. */
  word(): Token {
    const { text, at } = this.current;
    if (this.atStatementEnd || text === '{' || text === ',') this.unexpected('string');
    this.#next++;
    return { text: text.replace(/^"(.*)"$/s, '$1'), at };
  }

  skipSeparators(): void {
    while (this.accept('\n', ';'));
  }

  unexpected(expected?: string): never {
    const { text } = this.current;
    const name = Object.hasOwn(NAMES, text) ? NAMES[text] : /^[{},]$/.test(text) ? `'${text}'` : 'string';
    this.fail(this.current, `syntax error, unexpected ${name}${expected ? `, expecting ${expected}` : ''}`);
  }

  /** Refuses the next token if it is one of these words, which are separated by spaces. */
  refuseUnsimulated(words: string, context = ''): void {
    const { text } = this.current;
    if (words.split(' ').includes(text)) this.fail(this.current, notSimulated(`${context}${text}`));
  }

  fail({ text, at }: Token, message: string): never {
    const before = this.source.slice(0, at).split('\n');
    const column = before.at(-1)?.length ?? 0;
    const width = Math.max(1, text.length);
    const place = this.file === undefined ? '' : `${this.file}:${before.length}:${column + 1}-${column + width}: `;
    const line = this.source.split('\n')[before.length - 1];
    throw new CommandError(`${place}Error: ${message}\n${line}\n${' '.repeat(column)}${'^'.repeat(width)}`);
  }
}
