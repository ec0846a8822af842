/** What a lab asks of students, as far as its words tell. Its code blocks only show a way. */

import { secondsOf } from '../../../analysis/facts/durations';
import type { Translated } from '../../../text/translated';
import type { Lab } from '../../format/model';

const proseOf = (text: Translated, goals: Lab['goals']) =>
  [text, ...goals.map((goal) => goal.text)]
    .flatMap(({ ko, en }) => [ko, en])
    .map((prose) => prose.replace(/^ *```[\s\S]*?^ *```/gm, ''))
    .join('\n');

const wordsOf = (prose: string) => new Set(prose.match(/\w(?:[\w.-]*\w)?/g));

export const wordsOfTask = ({ text, goals }: Lab): Set<string> => wordsOf(proseOf(text, goals));

export const goalsMention = ({ goals }: Lab, pattern: RegExp): boolean =>
  goals.some(({ text }) => pattern.test(`${text.ko} ${text.en}`));

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const TIME = /\b(\d+|[a-z]+(?= )) ?(?:(min(?:utes?)?\b|분)|s(?:ec(?:onds?)?)?\b|초)/g;

const secondsIn = (prose: string): number[] =>
  [...prose.matchAll(TIME)].map(
    ([, count = '', minutes]) =>
      (NUMBERS.includes(count) ? NUMBERS.indexOf(count) : Number(count)) * (minutes ? 60 : 1),
  );

/** Whether the task gives a setting's value. A guided text also explains options that it doesn't demand, so the challenge counts. */
export function asksFor(
  { text, challenge, goals }: Pick<Lab, 'text' | 'challenge' | 'goals'>,
  name: string,
  value: string,
): boolean {
  const isTime = /interval|timeout|delay/.test(name);
  return proseOf(challenge ?? text, goals)
    .split('\n')
    .some((line) => {
      const words = wordsOf(line);
      if (line.includes(`${name}=${value}`) || (words.has(name) && words.has(value))) return true;
      return isTime && secondsIn(line).some((seconds) => seconds === secondsOf(value));
    });
}
