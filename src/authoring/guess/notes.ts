/** Lists what a guide shows, and `run --check` doesn't play. */
import { type Problem, problemIn } from '../../lab/format/problem';
import { listOf } from '../build/notes';
import { IMPORT } from '../messages';
import type { Entry } from './entries';
import type { Command, Passage } from './exercise';
import type { IsCommand } from './known-commands';
import { strayLines } from './stray-lines';

export const strayNotes = (
  file: string,
  passages: readonly Passage[],
  asides: readonly Entry[],
  isCommand: IsCommand,
): Problem[] =>
  strayLines(passages, asides, isCommand).map(({ command, line }) => problemIn(file, IMPORT.stray(command), line));

export const asideNotes = (file: string, asides: readonly Entry[]): Problem[] =>
  [...Map.groupBy(asides, ({ aside }) => aside)].flatMap(([aside, alike]) =>
    aside ? problemIn(file, IMPORT.aside(aside, listOf(alike)), alike[0].line) : [],
  );

/** Without prompts, only their looks tell these lines from commands. */
export const outputNotes = (file: string, commands: readonly Command[]): Problem[] =>
  commands.flatMap(({ isBare, file: written, output, line }) => {
    const shown = isBare && !written && output.find((each) => /^\s*[^\s#]/.test(each));
    return shown ? problemIn(file, IMPORT.takenForOutput(shown.trim()), line) : [];
  });
