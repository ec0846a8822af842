/** The wrong word of a line, and one that has worked in its place. Others may work too. */
import type { Translated } from '../../text/translated';
import { NOTES } from './notes';

const WORD = /[^\s<>"';]+/g;
/** A backtick would end the quotation. */
const QUOTABLE = /^[^\n`]{0,100}$/;

/** One of the two is empty if a word is only added or removed. */
export interface Correction {
  readonly from: string;
  readonly to: string;
  /** The line of a file that has `from`. */
  readonly written?: string;
  /** The words are resources, and the line's setting has to move from one to the other. */
  readonly isOwner?: boolean;
}

/** Whether a fact's key or a command may go with a password, which only the repair shows. */
const isSecret = (text: string): boolean => /pass|secret|auth\b|identified by|community| -p ?[^\s/]/i.test(text);

/** What lies between the words that both texts begin and end with. */
export function correctionBetween(wrong: string, right: string): Correction {
  const own = [...wrong.matchAll(WORD)];
  const other = [...right.matchAll(WORD)];
  for (const end of [0, -1])
    while (own.length > 0 && own.at(end)?.[0] === other.at(end)?.[0]) {
      own.splice(end, 1);
      other.splice(end, 1);
    }

  const spanOf = (words: readonly RegExpExecArray[]) => {
    const last = words.at(-1);
    return last ? last.input.slice(words[0]?.index, last.index + last[0].length) : '';
  };
  const correction = { from: spanOf(own), to: spanOf(other) };
  return correction.from || correction.to ? correction : { from: wrong.trim(), to: right.trim() };
}

/** A word may also occur inside a longer one, or earlier as a name or a search pattern. */
export function positionOf(word: string, text: string): number {
  const whole = new RegExp(`(?<![\\w-])${word.replace(/\W/g, '\\$&')}(?![\\w-])`, 'g');
  return [...text.matchAll(whole)].at(-1)?.index ?? text.indexOf(word);
}

/** The command as a reader of the card would change it: at the mark, or else at its end. */
export function withCorrection(command: string, { from, to, written }: Correction): string {
  if (from === '' && !written) return command.includes('\n') ? command : `${command} ${to}`;

  const fileLine = written?.trim();
  if (fileLine && command.includes(fileLine))
    return withCorrection(command, { from: fileLine, to: withCorrection(fileLine, { from, to }) });

  const start = from ? positionOf(from, command) : -1;
  return start < 0 ? command : command.slice(0, start) + to + command.slice(start + from.length);
}

/** Undefined for a password, and for a text that can't be quoted. */
export function adviceFor({ from, to, written, isOwner }: Correction, command: string): Translated | undefined {
  if (isOwner) return NOTES.moveSetting(from, to);
  if (!QUOTABLE.test(to || from)) return undefined;
  if (to === '') return NOTES.tryWithout(from);

  const account = /\bpasswd (?:--stdin )?(\S+)$/.exec(command)?.[1];
  if (from === account) return NOTES.tryValue(to);

  // A setting has its own name, but a bare word is known only by its line.
  if (isSecret(/^'?[\w.-]+[= ]/.test(to) ? to : `${written ?? command} ${to}`)) return undefined;
  return from ? NOTES.tryValue(to) : NOTES.tryAdding(to);
}
