/** How far a student has come in a lab whose disasters open one at a time. A grade plays them all. */

import type { Trial } from '../../format/model';

export interface Played {
  readonly id: string;
  readonly verdict: string;
}

export const stagedIn = (exam: readonly Trial[]): Trial[] => exam.filter(({ disaster }) => disaster?.isStaged);

/**
 * The trials that a test may play, given the `earlier` test and the results of this one so far. What was reached stays
 * open, and the next disaster opens when this test has seen all of those survived.
 */
export function unlockedTrials(
  exam: readonly Trial[],
  earlier: readonly Played[],
  results: readonly Played[],
): Trial[] {
  const staged = stagedIn(exam);
  const isSurvived = ({ id }: Trial) => results.some((result) => result.id === id && result.verdict === 'passed');

  const reached = staged.findLastIndex(({ id }) => earlier.some((result) => result.id === id));
  const open = staged.findIndex((trial) => !isSurvived(trial));
  const locked = open < 0 ? [] : staged.slice(Math.max(reached, open) + 1);

  return exam.filter((trial) => !locked.includes(trial));
}
