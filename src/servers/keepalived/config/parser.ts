/** The block structure of keepalived.conf. keepalived reports most mistakes and carries on. */
import { entryOf } from '../../../kernel/records';
import { namesIn, type SupportTable } from '../../../kernel/support';
import type { Line } from './source';

export interface Problem {
  readonly text: string;
  readonly line?: Line;
  /** Which of keepalived's processes reports it. Each reads the file, and skips the others' blocks. */
  readonly reader: 'parent' | 'vrrp' | 'all';
  /** A `note` is logged but passes `--config-test`. A `fatal` or `incomplete` one stops the daemon. */
  readonly severity: 'note' | 'error' | 'insecure' | 'fatal' | 'incomplete';
}

export type Keywords = Readonly<Record<string, () => unknown>>;

/** A keyword lacks its value, which ends the reading. */
export class IncompleteLine extends Error {}

const isListed = (list: string | undefined, word: string) =>
  namesIn(list).some((name) => (name.endsWith('*') ? word.startsWith(name.slice(0, -1)) : name === word));

export class Parser {
  readonly problems: Problem[] = [];
  readonly unsimulated = new Set<string>();
  reader: Problem['reader'] = 'all';
  readonly #lines: readonly Line[];
  #at = -1;
  #depth = 0;

  constructor(lines: readonly Line[]) {
    this.#lines = lines;
  }

  get words(): readonly string[] {
    return this.#lines[this.#at]?.words ?? [];
  }

  /** Reports a problem, with the current line unless the whole file has been read. */
  report(text: string, severity: Problem['severity'] = 'error'): void {
    const line = severity === 'note' ? undefined : this.#lines[this.#at];
    this.problems.push({ text, line, reader: this.reader, severity });
  }

  /** Throws `IncompleteLine`. */
  value(at = 1): string {
    const { words } = this;
    const word = words[at];
    if (word !== undefined) return word;
    throw new IncompleteLine(
      `*** Configuration line starting \`${words[0]}\` is missing a parameter after keyword \`${words[at - 1]}\` at word position ${at + 1}`,
    );
  }

  /** Reads a number. Reports `complaint` if it is invalid. */
  number(min: number, max: number, complaint: string, text = this.value(), digits = 0): number | undefined {
    const value = Number(text);
    if (!(digits ? /^\d*\.?\d+$/ : /^[-+]?\d+$/).test(text)) this.report(`invalid number '${text}'`);
    else if (value >= min && value <= max) return value;
    else this.report(`number '${text}' outside range [${min.toFixed(digits)}, ${max.toFixed(digits)}]`);
    this.report(complaint);
    return undefined;
  }

  decimal(min: number, max: number, complaint: string): number | undefined {
    return this.number(min, max, complaint, this.value(), 6);
  }

  file(keywords: Keywords, others: SupportTable): void {
    while (this.#advance()) {
      this.#dispatch(keywords, others);
      this.reader = 'all';
    }
    if (this.#depth > 0) this.report(`There are ${this.#depth} missing '}'s or extra '{'s`);
    this.reader = 'vrrp';
  }

  block(keywords: Keywords, others: SupportTable = {}): void {
    this.list(() => this.#dispatch(keywords, others));
  }

  /** Calls `entry` for each line of the block that follows. */
  list(entry: () => unknown): void {
    this.#advance();
    if (this.words[0] === '{') this.#advance();
    else this.report("Missing '{' at beginning of configuration block");
    for (; this.words.length > 0 && this.words[0] !== '}'; this.#advance()) entry();
  }

  skipBlock(): void {
    if (this.#lines[this.#at + 1]?.words[0] !== '{') return;
    const depth = this.#depth;
    while (this.#advance() && this.#depth > depth);
  }

  #advance(): boolean {
    this.#at++;
    const [word] = this.words;
    // keepalived 2.2.7 crashed on one.
    if (this.words.some((each) => each.startsWith('"'))) this.unsimulated.add('an unterminated quote');

    if (word === '{') this.#depth++;
    else if (word === '}' && this.#depth > 0) this.#depth--;
    else if (word === '}') this.report("Extra '}' found");
    return word !== undefined;
  }

  #dispatch(keywords: Keywords, others: SupportTable): void {
    const word = this.value(0);
    const handler = entryOf(keywords, word);
    if (handler) handler();
    else if (isListed(others.harmless, word)) this.skipBlock();
    else if (isListed(others.unsimulated, word)) {
      this.unsimulated.add(word);
      this.skipBlock();
    } else this.report(word === '{' ? "Unexpected '{' - ignoring" : `Unknown keyword '${word}'`);
  }
}

/** The problems as one of keepalived's processes words them. */
export const messagesOf = (problems: readonly Problem[], process: Problem['reader']): string[] =>
  problems
    .filter(({ reader }) => reader === 'all' || reader === process)
    .map(({ text, line }) =>
      line ? `(${process === 'parent' ? '' : `${line.path}: `}Line ${line.number}) ${text}` : text,
    );
