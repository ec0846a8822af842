import type { CautionId } from '../../lab/effects/cautions/messages';
import type { Translated } from '../../text/translated';

/** Something to say about a command. */
export interface Remark {
  /** With its prompt, or several on a line each. Null if no command was found. */
  readonly command: string | null;
  readonly text: Translated;
}

export interface CautionRemark extends Remark {
  readonly id: CautionId;
}

/** What a result says besides its grade. */
export interface ChangeReport {
  /** Without a solution, the changes include those that the lab asks for. */
  readonly hasSolution: boolean;
  readonly changes: readonly Remark[];
  readonly cautions: readonly CautionRemark[];
  /** The model solution's further cautions. They name machines but no command, since the solution may be withheld. */
  readonly solutionCautions: readonly CautionRemark[];
}

/** For a page that gives some of the cautions elsewhere. */
export function withoutCautions(report: ChangeReport, given: readonly CautionId[]): ChangeReport {
  const isNew = ({ id }: CautionRemark) => !given.includes(id);

  return {
    ...report,
    cautions: report.cautions.filter(isNew),
    solutionCautions: report.solutionCautions.filter(isNew),
  };
}
