import type { ExamFault } from '../../../../engine/ports';

/** A finding of the review comes from no fault, so there is nothing to watch. */
export const isReplayable = ({ watchedMs, evidence }: ExamFault): boolean =>
  watchedMs > 0 || Boolean(evidence?.done.length);
