import type { Command } from '../analysis/diagnosis/cause';
import type { ShownLine } from '../lab/grading/hint';
import type { Translated } from '../text/translated';
import type { Card } from './card/card';
import type { TypedCommand } from './work/line';

/** Why a check fails, as confirmed in a copy. */
export interface Cause {
  /** `next`: nothing is wrong, the work is just not finished. `refused`: no cure was found, but this is refused. */
  readonly kind: 'change' | 'leave-out' | 'add' | 'repeat' | 'move' | 'machine' | 'next' | 'refused';
  /** A few words that are the same for all students with this cause. */
  readonly label: Translated;
  /** The facts, and the notes of the cards. */
  readonly text: Translated;
  /** A command that shows the fact that `text` states. */
  readonly look?: Command;
  /** How it leads to the failure, if that is known. */
  readonly mechanism?: Translated;
  /** The student's lines that it is about. A missing step has none, unless one failed in its place. */
  readonly lines: readonly ShownLine[];
  /** Where the work has to change. */
  readonly machines: readonly string[];
  /** What the replay typed instead, or in addition. */
  readonly corrected: readonly Command[];
  /** The first command that has to be undone if there is no repair. */
  readonly undoBefore?: TypedCommand;
}

/** Plain data, which a worker can send and `--json` prints. */
export interface Explanation {
  readonly subject: { readonly kind: 'goal' | 'trial'; readonly id: string; readonly title: Translated };
  readonly seen: Translated;
  /** A command that shows it. */
  readonly look?: Command;
  /** Null if no change was found that makes the check pass, and nothing is refused. */
  readonly cause: Cause | null;
  /** One for each cause, or one that says that none was found. */
  readonly cards: readonly Card[];
  /** The failed trials that pass with the same change. */
  readonly trials: readonly string[];
  /** Commands that make the check pass from the present state. Null if none were found; absent until they are looked for. */
  readonly repair?: readonly Command[] | null;
  /** Right after the repair, the whole goal was met in the copy, or every trial that had failed was passed. */
  readonly isRepaired?: boolean;
  /** The goal is a question. It isn't searched, since the cause would be its answer. */
  readonly isQuestion?: true;
  /** The trial is a disaster. It isn't searched, since any design is allowed. */
  readonly isDisaster?: true;
  /** How many experiments it took. */
  readonly replays: number;
}
