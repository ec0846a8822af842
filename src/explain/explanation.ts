import type { Command } from '../analysis/diagnosis/cause';
import type { ShownLine } from '../lab/grading/hint';
import type { Translated } from '../text/translated';
import type { Card } from './card';
import type { TypedCommand } from './work/line';

/** Why a check fails. */
export interface Cause {
  /** `change`: a misconception, a rule, a slip or lost data. `refused`: only the cluster's diagnosis. `next`: only an open goal. */
  readonly kind: 'change' | 'refused' | 'next';
  /** A few words that are the same for all students with this cause. */
  readonly label: Translated;
  readonly text: Translated;
  /** A command that shows what `text` states. */
  readonly look?: Command;
  /** The written explanation, if `text` is something else. */
  readonly mechanism?: Translated;
  /** The student's lines that it is about. */
  readonly lines: readonly ShownLine[];
  /** Where the work has to change. */
  readonly machines: readonly string[];
  /** What the replay typed in place of a slip. */
  readonly corrected: readonly Command[];
  /** The first command that has to be undone to take the lines back. */
  readonly undoBefore?: TypedCommand;
}

/** Plain data, which a worker can send and `--json` prints. */
export interface Explanation {
  readonly subject: {
    readonly kind: 'goal' | 'trial';
    readonly id: string;
    readonly title: Translated;
    /** The lab can be passed without this goal. */
    readonly isOptional?: true;
  };
  readonly seen: Translated;
  /** A command that shows it. */
  readonly look?: Command;
  /** Null if none is known. */
  readonly cause: Cause | null;
  /** There is one. */
  readonly cards: readonly Card[];
  /** The failed trial that the card is about. */
  readonly trials: readonly string[];
  /** The commands of the next hint. Null if it has none; absent until they are tried. */
  readonly repair?: readonly Command[] | null;
  /** In a copy, the goal was met or the trial was passed right after those commands. Only with `checksRepair`; a disaster isn't played. */
  readonly isRepaired?: boolean;
  /** The goal is a question. It gets no cause, since that would be its answer. */
  readonly isQuestion?: true;
  /** The trial is a disaster, which any design may survive. */
  readonly isDisaster?: true;
  /** How many corrections were replayed. */
  readonly replays: number;
}
