import { addScores, INFINITY } from '../../pacemaker/scheduler/model/score';
import type { RankingView, ScoreView } from './placement-view';

/** The score that fills a bar's room unless one is higher, so that most settings of a figure share one scale. */
const FULL = 150;
/** Leaves the finite scores well below an infinite one. */
const BESIDE_INFINITY = 1.6;

const topOf = ({ terms }: ScoreView) => terms.reduce((total, { value }) => addScores(total, Math.max(0, value)), 0);

/** The score of the longest bar on a scale that suits all these rankings. */
export function fullScoreOf(...rankings: readonly RankingView[]): number {
  const tops = rankings.flatMap(({ scores, lost }) => [...scores.map(topOf), lost?.total ?? 0]);
  const highest = Math.max(0, ...tops.filter((top) => top < INFINITY));

  return Math.max(FULL, tops.some((top) => top >= INFINITY) ? BESIDE_INFINITY * highest : highest);
}
