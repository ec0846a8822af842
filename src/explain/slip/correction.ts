/** The wrong word of a line, and one that has worked in its place. Others may work too. */
import type { Translated } from '../../text/translated';
import { MESSAGES } from '../messages';

const WORD = /[^\s<>"';]+/g;
/** A backtick would end the quotation. */
const QUOTABLE = /^[^\n`]{0,100}$/;
const QUOTED_SETTING = /^[\w.-]+=(['"])[^'"]*\1/;

/** One of the two is empty if a word is only added or removed. */
export interface Correction {
  readonly from: string;
  readonly to: string;
}

/** Whether a command may have a password, which a card doesn't show. */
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
  const whole = new RegExp(`(?<![\\w-])${RegExp.escape(word)}(?![\\w-])`, 'g');
  return [...text.matchAll(whole)].at(-1)?.index ?? text.indexOf(word);
}

/** Undefined for a password, and for a text that can't be quoted. */
export function adviceFor({ from, to }: Correction, command: string): Translated | undefined {
  if (!QUOTABLE.test(to || from)) return undefined;
  if (to === '') return MESSAGES.tryWithout(from);

  const account = /\bpasswd (?:--stdin )?(\S+)$/.exec(command)?.[1];
  if (from === account) return MESSAGES.tryValue(to);

  // A setting has its own name, but a bare word is known only by its line. The word may stand in several places.
  const places = from ? command.split(/\s+/).filter((word) => word.includes(from)) : [];
  const settings = places.every((word) => QUOTED_SETTING.test(word)) ? places.join(' ') : '';
  if (isSecret(/^'?[\w.-]+[= ]/.test(to) ? to : `${settings || command} ${to}`)) return undefined;
  return from ? MESSAGES.tryValue(to) : MESSAGES.tryAdding(to);
}
