import type { Command } from '../../analysis/diagnosis/cause';
import type { Translated } from '../../text/translated';
import type { TypedCommand } from '../work/line';

/** One line that the student typed: a command, or a line of a file that they wrote. */
export interface CardLine {
  readonly machine: string;
  readonly text: string;
  /** The wrong word, as `text.slice(start, end)`. */
  readonly mark?: { readonly start: number; readonly end: number };
  /** Where `text` is, if it is a line of a file. Lines count from 1. */
  readonly file?: { readonly path: string; readonly line: number };
  /** The command's number in the script, or its position in the session. */
  readonly number: number;
  /** All that was entered with it, and where: this is what its terminal shows. */
  readonly entered: TypedCommand;
  /** It destroyed the last copy of data that the goal asks for. */
  readonly losesData?: true;
}

export interface CardRepair {
  /** What the commands achieve, with a warning if they erase data. Without commands, what is left to do. */
  readonly text: Translated;
  readonly commands: readonly Command[];
  /** The text says to undo to before this line. */
  readonly undoBefore?: TypedCommand;
}

/** One cause of a failure, as plain data, in the order in which it is shown. Texts mark code with backticks. */
export interface Card {
  /** `line`: the student's mistake. `missing`: a step not taken. `given`: it was so at the start. `unknown`: no cause was found. */
  readonly kind: 'line' | 'missing' | 'given' | 'unknown';
  /** What fails. */
  readonly title: Translated;
  readonly seen?: Translated;
  /** At most two, or three for a misconception. */
  readonly lines: readonly CardLine[];
  /** What the lines don't show by themselves, or the step that is missing. */
  readonly note?: Translated;
  /** What the student's world has. Where repairs are withheld it replaces the note, which may name the right value. */
  readonly fact?: Translated;
  /** Why that leads to the failure, in one sentence. */
  readonly rule?: Translated;
  /** A command with which to see it. */
  readonly look?: Command;
  /** The id of a chapter about the rule. */
  readonly reading?: string;
  /** Absent while it is looked for. The repairs of several cards are typed in their order. */
  readonly repair?: CardRepair;
}
