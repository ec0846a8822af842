import { rounded, type Score } from '../../../lab/grading/score';

/** Whether a grade that is changed to `points` passes, unless the instructor says otherwise. */
export function suggestedPass(points: number, total: number, passMark?: number, before?: Score): boolean {
  if (passMark === undefined) return before?.passed ?? false;

  const needed = rounded((total * passMark) / 100);
  const isReached = points >= needed;
  const wasReached = before !== undefined && before.points >= needed;
  // A broken rule or an earlier change may have overruled the points.
  return before && isReached === wasReached ? before.passed : isReached;
}
