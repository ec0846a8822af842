import { rounded, type Score } from './score';

/**
 * The rule of grading: your best attempt counts, as a share of the lab's points. Every view, export and LMS gets its grade from
 * `bestAttempt`. Which revisions of a lab may score an attempt is decided in engine/revisions.
 */

export const shareOf = ({ points, of, passed }: Score): number => (of === 0 ? Number(passed) : points / of);

/** The same share of a lab that has `of` points. */
export const scaledTo = (score: Score, of: number): Score => ({
  points: rounded(shareOf(score) * of),
  of,
  passed: score.passed,
});

/** No other attempt can be better. */
export const isFullMarks = (score: Score): boolean => score.passed && shareOf(score) === 1;

/** Whether an attempt would change a grade. */
export const improves = (score: Score, grade: Score): boolean =>
  shareOf(score) > shareOf(grade) || (score.passed && !grade.passed);

/** The same, apart from the little that scaling a rounded grade may be off. */
export const exceeds = (score: Score, grade: Score): boolean =>
  improves({ ...score, points: score.points - 0.01 }, { ...grade, points: grade.points + 0.01 });

/** The attempt that counts, which is the first of equal ones, and the grade. A lab that any attempt completed stays complete. */
export function bestAttempt<Attempt>(
  attempts: readonly Attempt[],
  scoreOf: (attempt: Attempt) => Score | undefined,
): { attempt: Attempt; grade: Score } | undefined {
  const scored = attempts.flatMap((attempt) => {
    const score = scoreOf(attempt);
    return score ? { attempt, score } : [];
  });
  const [best] = scored.sort(
    (a, b) => shareOf(b.score) - shareOf(a.score) || Number(b.score.passed) - Number(a.score.passed),
  );
  return best && { attempt: best.attempt, grade: { ...best.score, passed: scored.some(({ score }) => score.passed) } };
}

export const bestGrade = (scores: readonly (Score | undefined)[]): Score | undefined =>
  bestAttempt(scores, (score) => score)?.grade;
