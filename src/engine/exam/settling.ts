import type { Verdict } from '../../lab/grading/goals';
import type { Millis } from '../../world/time';

/** The test's copy once it had settled, which may be some time ahead of the student's own cluster. */
export interface Settled {
  readonly now: Millis;
  readonly verdicts: readonly Pick<Verdict, 'goal' | 'verdict'>[];
}

/** Simulated time for the student's cluster to be graded once it has reached the copy's time. */
const GRADING_MS = 5_000;

/** Whether the student's cluster, with these verdicts at this time, has yet to get where the test's copy got. */
export function isBehind(settled: Settled, verdicts: readonly Verdict[], now: Millis): boolean {
  if (now > settled.now + GRADING_MS) return false;

  return settled.verdicts.some(({ goal, verdict }) => {
    const own = verdicts.find((each) => each.goal === goal)?.verdict ?? 'unsettled';
    return verdict === 'met' ? own !== 'met' : verdict === 'unmet' && own === 'unsettled';
  });
}
