import type { Command } from '../analysis/diagnosis/cause';
import type { Translated } from '../text/translated';
import type { TypedCommand } from './work/line';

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

/** The lab's next hint. */
export interface CardRepair {
  /** The hint's first step. */
  readonly nudge?: Translated;
  /** The hint's diagnosis, with a warning if its commands erase data. Without commands, what is left to do. */
  readonly text: Translated;
  readonly commands: readonly Command[];
  /** The commands do just what the cause advises, so the text would repeat that. */
  readonly isTold?: true;
  /** The text says to undo to before this line. */
  readonly undoBefore?: TypedCommand;
}

/** A failure, as plain data, in the order in which it is shown. Texts mark code with backticks. */
export interface Card {
  /** `line`: it shows the student's line. `missing`: it has a written explanation, but no line. `unknown`: it has neither. `given`: a drill's planted fault. */
  readonly kind: 'line' | 'missing' | 'unknown' | 'given';
  /** What fails. */
  readonly title: Translated;
  readonly seen?: Translated;
  /** One, or up to three for a misconception. */
  readonly lines: readonly CardLine[];
  /** What the lines don't show by themselves, and the word to try. */
  readonly note?: Translated;
  /** The note without the word to try. It replaces the note where repairs are withheld. */
  readonly fact?: Translated;
  /** A written misconception or rule. */
  readonly rule?: Translated;
  /** A command with which to see it. */
  readonly look?: Command;
  /** The id of a chapter about the rule. */
  readonly reading?: string;
  /** Absent while it is tried, and if there is neither a hint nor a line to undo. */
  readonly repair?: CardRepair;
}
