import { readCommandLine, textOf, type Word } from '../../../shell/bash/command-line';
import { isDirective, type ScriptStep } from '../../../simulation/scripts/script';

export const MUTANT_KINDS = ['spelling', 'harm', 'typo', 'variant', 'option', 'weakening'] as const;
export type MutantKind = (typeof MUTANT_KINDS)[number];

/** A solution with one change. */
export interface Mutant {
  /** `OLD → NEW`, or `+ COMMAND` for one that is typed after the solution. */
  readonly change: string;
  /** The index of the first step that differs. */
  readonly at: number;
  /** The steps from that one on. */
  readonly steps: readonly ScriptStep[];
}

/** The solution with one more command at its end. */
export const appended = (steps: readonly ScriptStep[], machine: string, command: string): Mutant => ({
  change: `+ ${machine}# ${command}`,
  at: steps.length,
  steps: [{ machine, user: 'root', command, line: steps.at(-1)?.line ?? 1 }],
});

/** New text for a part of a command line. */
export interface Edit {
  readonly pos: number;
  readonly end: number;
  readonly text: string;
}

export function edited(step: ScriptStep, edits: readonly Edit[]): ScriptStep {
  const command = edits
    .toSorted((one, other) => other.pos - one.pos)
    .reduce((line, { pos, end, text }) => line.slice(0, pos) + text + line.slice(end), step.command);
  return { ...step, command };
}

/** One mutant for each edit that is proposed for a step. */
export function mutantsOf(steps: readonly ScriptStep[], editsOf: (line: string) => readonly Edit[]): Mutant[] {
  return steps.flatMap((step, at) =>
    (isDirective(step) ? [] : editsOf(step.command)).map((edit) => ({
      change: `${step.command.slice(edit.pos, edit.end)} → ${edit.text || "''"}`,
      at,
      steps: [edited(step, [edit]), ...steps.slice(at + 1)],
    })),
  );
}

/** Rewrites what `from` matches: a single word of the commands that match `within`, or else a whole command. */
export interface Rule {
  readonly within?: RegExp;
  readonly from: RegExp;
  readonly to: string | ((...match: string[]) => string);
}

export function editsBy(rules: readonly Rule[], line: string): Edit[] {
  return readCommandLine(line).commands.flatMap((words) => {
    const whole = { text: textOf(words), pos: (words[0] as Word).pos, end: (words.at(-1) as Word).end };
    return rules.flatMap(({ within, from, to }) =>
      (within ? (within.test(whole.text) ? words : []) : [whole]).flatMap((part) => {
        const text = part.text.replace(from, (...match) =>
          typeof to === 'string' ? match[0].replace(from, to) : to(...match),
        );
        return text === part.text ? [] : { ...part, text };
      }),
    );
  });
}
