// docs/instructors/class.md: a replay that runs out of time is tried twice more, each time with four times the limit.
import { expect, test } from 'vitest';
import { isDue, limitFor, needsRetry, retried, withOutcome, withoutTimeRefusal } from './pending';
import type { Submission } from './submissions';

const FRESH: Submission = { source: 'kim.json', text: 'result' };
const refusal = (reason: string) => ({ ...FRESH, refused: { reason } }) as Submission;
const timedOut = (submission: Submission) => withOutcome(submission, refusal('time'), limitFor(submission, 60));

test('a slow result gets three tries, and one more on request, and is never refused', () => {
  let submission = FRESH;
  for (const seconds of [60, 240, 960]) {
    expect([isDue(submission), needsRetry(submission), limitFor(submission, 60)]).toEqual([true, false, seconds]);
    submission = timedOut(submission);
  }
  expect([isDue(submission), needsRetry(submission), submission.refused]).toEqual([false, true, undefined]);

  expect(isDue(retried(submission))).toBe(true);
  expect(isDue(timedOut(retried(submission)))).toBe(false);
});

test.each([{ ...FRESH, verified: {} } as Submission, refusal('backup')])('the outcome %j ends the wait', (outcome) => {
  const replayed = withOutcome(timedOut(FRESH), outcome, 240);
  expect(replayed).toEqual(outcome);
  expect(isDue(replayed)).toBe(false);
});

test('of the stored refusals, only those for time are replayed', () => {
  expect(isDue(withoutTimeRefusal(refusal('time')))).toBe(true);
  expect(isDue(withoutTimeRefusal(refusal('backup')))).toBe(false);
});
