import { readCommandLine, type Word } from '../../../shell/bash/command-line';
import type { ScriptStep } from '../../../simulation/scripts/script';
import { type Edit, type Mutant, mutantsOf } from './mutant';

/** A number or an address is off by one, and any other value has a letter twice. */
function mistyped(value: string): string {
  return /^['"]?[\d./]+[a-zA-Z%]?['"]?$/.test(value)
    ? value.replace(/\d(?=(\/\d+)?\D*$)/, (digit) => String((Number(digit) + 1) % 10))
    : value.replace(/\p{L}(?=\P{L}*$)/u, '$&$&');
}

/** Subcommands are plain words in the middle. A typo in them only makes the command fail, like leaving it out. */
const isValue = ({ text }: Word, at: number, words: readonly Word[]) =>
  !text.startsWith('-') && (at === words.length - 1 || /[^a-z-]/.test(text) || /^-/.test(words[at - 1]?.text ?? ''));

function typosIn(word: Word, at: number, words: readonly Word[]): Edit[] {
  if (at === 0 || /[$`]|^--wait/.test(word.text)) return [];
  const name = /^['"]?[\w.-]+=/.exec(word.text)?.[0] ?? '';
  if (name === '' && !isValue(word, at, words)) return [];
  const value = word.text.slice(name.length);
  // Each entry of a host map or list is a value of its own.
  const parts = name.includes('pcmk_host_') ? value.split(/(?<=[;:, ])/) : [value];
  return parts.flatMap((part, index) => {
    const text = name + parts.with(index, mistyped(part)).join('');
    return text === word.text ? [] : { ...word, text };
  });
}

/** The solution with a slip in one value. */
export const typos = (steps: readonly ScriptStep[]): Mutant[] =>
  mutantsOf(steps, (line) =>
    readCommandLine(line).commands.flatMap((words) => (words[0]?.text === 'sleep' ? [] : words.flatMap(typosIn))),
  );
