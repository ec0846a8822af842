/** What a text states already. The guessers take it as given, and as the context of the rest. */

import type { Part } from '../build/command';
import { commandsOf } from '../build/passages';
import { isCommandStep } from '../explicit/commands';
import { fencedAt } from '../explicit/fences';
import { marksIn } from '../explicit/marks';
import type { Cell } from '../explicit/model';
import { readExplicit } from '../explicit/read';
import type { Entry } from './entries';
import { promptOf } from './prompt';

/** In "shell script" and "bash Terminal", the second word is no machine. */
const CAPTIONED = /^(bash|shell|console) [a-z]+$|^sh (copy|showLineNumbers)$/i;

/** Nor is it in "sh Terminal" or "bash setup.sh". */
export const namesNoMachine = (machines: readonly string[]): boolean => machines.some((name) => /[A-Z.]/.test(name));

function isStated({ kind, lines, steps }: Cell): boolean {
  if (kind === 'prose' || steps.length === 0) return steps.length > 0;

  const hasPrompts = steps.some((step) => isCommandStep(step) && step.reading.action !== 'show' && promptOf(step.text));
  const hasCaption = steps.some(({ reading }) => reading.action !== 'show' && namesNoMachine(reading.machines));
  return !hasPrompts && !hasCaption && !CAPTIONED.test(fencedAt(lines, 0)?.info ?? '');
}

export class StatedSteps {
  /** The text with spaces in place of its marks. */
  readonly unmarked: string;
  readonly #lines: readonly string[];
  readonly #blocks: readonly Cell[];
  readonly #entries: readonly Entry[];

  constructor(text: string) {
    const exercise = readExplicit(text);
    const commands = commandsOf(exercise);
    const cells = exercise.cells.filter(isStated);

    this.#lines = text.split('\n');
    this.#blocks = cells.filter(({ kind }) => kind === 'block');
    this.#entries = cells
      .flatMap(({ steps }) => steps.flatMap(({ index }) => commands.get(index) ?? []))
      .map((stated) => ({
        ...stated,
        stated,
        hosts: stated.machines,
        input: [...stated.input],
        answers: [],
        output: [...(stated.file?.lines ?? stated.output)],
      }));
    this.unmarked = text.replace(/<!-- sh(?: [^>\n]*)? -->/g, (mark) => ' '.repeat(mark.length));
  }

  /** Whether a block states its steps, or is the input or output of one that does. */
  covers({ kind, line }: Part): boolean {
    return kind === 'code' && this.#blocks.some((cell) => line >= cell.line && line < cell.line + cell.lines.length);
  }

  /** No guesser takes output for a file's text. A step's own input and output are in its entry already. */
  masked(part: Part): Part {
    if (!this.covers(part)) return part;
    return { ...part, info: 'output', lines: /^(in|out)put$/.test(part.info) ? [] : part.lines };
  }

  entriesIn({ line, lines }: Part): Entry[] {
    return this.#entries.filter((entry) => entry.line >= line && entry.line < line + lines.length);
  }

  /** The offsets in some prose at which marked commands begin. */
  markedIn({ line, lines }: Part): number[] {
    return marksIn(this.#lines.slice(line - 1, line - 1 + lines.length).join('\n')).map(({ from }) => from);
  }
}
