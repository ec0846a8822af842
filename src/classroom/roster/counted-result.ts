import { bestAttempt, isFullMarks } from '../../lab/grading/grade';
import type { Score } from '../../lab/grading/score';
import { type Override, overriddenGrade } from '../grades/overrides';
import { acceptableGrades } from './claims';
import { isChecked, type Submission } from './submissions';

/** The result that stands for a student's work in one lab. */
export interface CountedResult {
  readonly submission: Submission;
  readonly grade: Score;
  /** The change that gives the grade. */
  readonly override?: Override;
  /** Another of their results awaits its replay, and may raise the grade. */
  readonly isProvisional: boolean;
  /** Some of their work was done in a revision that the grader doesn't have, and which might give more points. */
  readonly lacksRevision: boolean;
  /** One of their sittings might have earned more in the release that it was typed in. */
  readonly spansUpgrade: boolean;
  /** Another of their results was left open, and may be worth more. */
  readonly hasOpenResult: boolean;
}

const isOfUnknownRevision = ({ verified, refused }: Submission) =>
  verified?.gradedBy?.kind === 'equivalent' || refused?.reason === 'altered-lab' || refused?.isOtherRevision;

/** A sitting claims nothing, so it may be worth any grade. */
const mayRaise = ({ refused, recorded }: Submission, grade: Score) =>
  refused?.reason === 'unverified' && (!recorded?.score || acceptableGrades([recorded], grade).length > 0);

/** `own` has the newest first. `total` is the lab's points, if anybody's result shows them. */
export function countedResult(
  own: readonly Submission[],
  override?: Override,
  total?: number,
): CountedResult | undefined {
  const best = bestAttempt(own, ({ verified }) => verified?.score);
  const changed = overriddenGrade(override, best?.grade, best?.grade.of ?? total);
  const submission = best?.attempt ?? own[0];
  const grade = changed ?? best?.grade;
  if (!submission || !grade) return undefined;

  const mayRise = !isFullMarks(grade) && !(changed && !override?.isMinimum);
  return {
    submission,
    grade,
    override: changed && override,
    isProvisional: mayRise && !own.every(isChecked),
    lacksRevision: mayRise && own.some(isOfUnknownRevision),
    spansUpgrade: mayRise && own.some(({ verified }) => verified?.spansUpgrade),
    hasOpenResult: mayRise && !override?.to && own.some((each) => mayRaise(each, grade)),
  };
}
