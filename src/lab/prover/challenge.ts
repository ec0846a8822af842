import { readCommandLine, textOf } from '../../shell/bash/command-line';
import { CHALLENGE_TEXTS } from '../format/challenge';
import type { Lab } from '../format/model';
import { lineAt, type Problem, problemIn } from '../format/problem';
import { filled } from '../format/variables';
import { PROOFS } from './messages';

/** Finds commands of the solutions in the challenge texts. A program's name alone gives nothing away. */
export function commandsGivenAway({ files, solutions, values }: Lab): Problem[] {
  const written = CHALLENGE_TEXTS.filter((file) => files[file]);
  if (written.length === 0) return [];
  const commands = solutions.flatMap(({ steps }) =>
    steps.flatMap(({ command }) => readCommandLine(command).commands.map(textOf)),
  );
  return written.flatMap((file) => {
    const text = filled(files[file] as string, values);
    return [...new Set(commands)]
      .filter((command) => command.includes(' ') && text.includes(command))
      .map((command) => problemIn(file, PROOFS.givenAway(command), lineAt(text, text.indexOf(command))));
  });
}
