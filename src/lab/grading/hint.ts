import type { Command } from '../../analysis/diagnosis/cause';
import type { Translated } from '../../text/translated';

/** One of the student's lines, as it is shown. */
export interface ShownLine extends Command {
  /** Its number in the script, or its position in the session. */
  readonly number: number;
  /** All that was entered with it, and where: this is what its terminal shows. */
  readonly entered: Command;
  /** The part of `text` that is wrong. */
  readonly word?: string;
}

/** One step of a hint: what to look at, the cause, or the command. */
export interface Hint {
  readonly goal: string;
  /** Zero-based. */
  readonly step: number;
  readonly steps: number;
  readonly text: Translated;
  /** The command to type. Only the last step has it. */
  readonly type: Command | null;
  /** The commands that follow `type`. */
  readonly thenType?: readonly Command[];
  /** The student's lines that are the cause, and the machines on which the work has to change. */
  readonly lines?: readonly ShownLine[];
  readonly machines?: readonly string[];
  /** The failed trials that have this cause. */
  readonly trials?: readonly string[];
  /** The step is still being looked for. `of` is 0 until the first change is tried. */
  readonly progress?: { readonly done: number; readonly of: number };
  /** The student has changed something since. */
  readonly isStale?: true;
}

export const HINT_STEPS = 3;

/** Stands for a goal in the hints about a failed test. No goal has this id. */
export const TEST_HINTS = '#test';

/** The same for whatever fails first in work that has no verdicts yet. */
export const WORK_HINTS = '#work';

/** The same for a goal that a result shows as failed. */
export const causesOfGoal = (goal: string): string => `#goal:${goal}`;

/** These get only causes, and none of the author's hints. */
export const isResultSubject = (subject: string | null): boolean => subject?.startsWith('#') === true;
