import { isChecked, type Submission, unchecked } from './submissions';

/** A replay that runs out of time says something about the computer, and nothing about the student's work. */

export const DEFAULT_LIMIT_SECONDS = 60;
export const LIMIT_SECONDS_MAX = 86_400;
/** A run may be endless, so further tries are the instructor's choice. */
const RETRIES = 2;
const LIMIT_FACTOR = 4;

/** The time limit of a submission's next replay. */
export const limitFor = ({ pending }: Submission, seconds: number): number =>
  Math.min(Math.max(seconds, LIMIT_FACTOR * (pending?.seconds ?? 0)), LIMIT_SECONDS_MAX);

export const isDue = (submission: Submission): boolean => !isChecked(submission) && submission.pending?.retries !== 0;

/** The submission after a replay with a limit of `seconds`. */
export function withOutcome(submission: Submission, outcome: Partial<Submission>, seconds: number): Submission {
  const replayed = { ...unchecked(submission), ...outcome };
  if (replayed.refused?.reason !== 'time') return replayed;
  const retries = submission.pending ? submission.pending.retries - 1 : RETRIES;
  return { ...unchecked(replayed), pending: { seconds, retries } };
}

export const needsRetry = ({ pending }: Submission): boolean => pending?.retries === 0;

/** Grants one more try to a submission that has used up its own. */
export const retried = (submission: Submission): Submission =>
  submission.pending?.retries === 0 ? { ...submission, pending: { ...submission.pending, retries: 1 } } : submission;

/** Releases before 0.13 stored a replay that ran out of time as refused. */
export const withoutTimeRefusal = (submission: Submission): Submission =>
  submission.refused?.reason === 'time' ? unchecked(submission) : submission;
