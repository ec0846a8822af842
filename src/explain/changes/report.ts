import type { CautionId } from '../../lab/effects/cautions/messages';
import type { WeaknessId } from '../../lab/format/weakness-ids';
import type { Translated } from '../../text/translated';

/** Something to say about a command. */
export interface Remark {
  /** With its prompt, or several on a line each. Null if no command was found. */
  readonly command: string | null;
  readonly text: Translated;
}

export interface CautionRemark extends Remark {
  readonly id: CautionId | WeaknessId;
  /** In a repair: the model repair takes the same risk. */
  readonly isNeeded?: true;
}

/** What a student's result says besides its grade. */
export interface CautionReport {
  readonly cautions: readonly CautionRemark[];
  /** The model solution's further cautions. They name machines but no command, since the solution may be withheld. */
  readonly solutionCautions: readonly CautionRemark[];
}

/** The instructor also gets the other changes. Most of them are only another way to the goal. */
export interface ChangeReport extends CautionReport {
  /** Without a solution, the changes include those that the lab asks for. */
  readonly hasSolution: boolean;
  readonly changes: readonly Remark[];
}
