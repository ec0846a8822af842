import type { LabView } from '../../../engine/view';
import { scoreOf } from '../../../lab/grading/score';

interface Outcome {
  readonly state: 'met' | 'partlyMet' | 'unmet';
  readonly points: number;
  readonly of: number;
}

/** What one request earned. A task that stands alone also answers for its guards. */
export function outcomeOf(
  { goals, verdicts }: Pick<LabView, 'goals' | 'verdicts'>,
  goal: string,
  isAlone: boolean,
): Outcome {
  const { points, of } = scoreOf(isAlone ? goals : goals.filter(({ id }) => id === goal), verdicts);
  if (points === 0) return { state: 'unmet', points, of };

  return { state: points < of ? 'partlyMet' : 'met', points, of };
}
