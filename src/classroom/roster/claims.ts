import type { Claim } from '../../engine/class/claim';
import { bestGrade, improves } from '../../lab/grading/grade';
import type { Score } from '../../lab/grading/score';
import type { Language } from '../../text/translated';
import { rosterMessages } from './messages';

/** A grade that the instructor can accept for a result that was left open. */
export interface AcceptableGrade {
  readonly kind: 'replayed' | 'claimed' | 'withTest';
  readonly score: Score;
}

/** The grades that a student's claims offer, from the most certain to the least. Each is better than `grade` and than the last. */
export function acceptableGrades(claims: readonly (Claim | undefined)[], grade?: Score): AcceptableGrade[] {
  const best = [
    { kind: 'replayed', score: bestGrade(claims.map((claim) => claim?.replayed?.score)) },
    { kind: 'claimed', score: bestGrade(claims.map((claim) => claim?.score)) },
    { kind: 'withTest', score: bestGrade(claims.map((claim) => claim?.withTest)) },
  ] as const;

  const offered: AcceptableGrade[] = [];
  for (const { kind, score } of best) {
    const last = offered.at(-1)?.score ?? grade;
    if (score && (!last || improves(score, last))) offered.push({ kind, score });
  }
  return offered;
}

/** What is known of the grade of a result that was left open. */
export function claimText(claim: Claim, language: Language): string {
  const words = rosterMessages[language];
  const verdicts = Object.values(claim.verdicts);
  const met = verdicts.filter((verdict) => verdict === 'met');
  const goals = claim.replayed || verdicts.length === 0 ? [] : [words.recorded(met.length, verdicts.length)];
  const grades = acceptableGrades([claim]).map(({ kind, score }) => words.mayEarn[kind](score.points, score.of));
  return [...goals, ...grades].join(' ');
}
