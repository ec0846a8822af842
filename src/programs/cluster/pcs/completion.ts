import type { Completer } from '../../../shell/completion';
import { wordsAfter } from '../../kit/verbs';
import { screens } from './usage/screens';

/** The plain words that begin each synopsis; the completion of the real pcs reads its usage too. */
const COMMANDS = Object.entries(screens).flatMap(([section, { entries }]) =>
  entries.map(([[synopsis = '']]) => `${section} ${/^([a-z][a-z-]*( |$))*/.exec(synopsis)?.[0] ?? ''}`.trim()),
);

/** What may follow these words of a pcs command (`pcs` first left out); undefined: nothing is known. */
export function pcsSubcommands(words: readonly string[]): readonly string[] | undefined {
  const next = wordsAfter(COMMANDS, words).sort();
  return next.length > 0 ? next : undefined;
}

/** Proposes subcommands; where there are none, or none fits, file names are completed. */
export const completePcs: Completer = ({ words, current }) => {
  const proposals = pcsSubcommands(words.slice(1, -1))?.filter((word) => word.startsWith(current));
  return proposals && proposals.length > 0 ? proposals : undefined;
};
