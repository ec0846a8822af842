import { recordOutcome } from '../../engine/replay/outcome';
import type { Entries } from '../gradebook/entries';
import { isChecked, type Submission, unchecked } from '../roster/submissions';
import { RECEIVED, SITTING, valuesUnder } from './keys';
import { admittedIn, servedExamsIn } from './served-exams';

/** What the gradebook knows of a sitting. The server keeps it among the entries, so that every view and backup has it. */
export interface SittingSummary extends Pick<Submission, 'refused'> {
  readonly id: string;
  readonly student: string;
  readonly name: string;
  readonly lab: string;
  readonly number: number;
  /** Absent while it runs. */
  readonly endedAt?: number;
  /** Names the input that counts, once it has ended. */
  readonly input?: string;
  /** The digest of the result that was made from that input. If that failed, `refused` says why. */
  readonly counted?: string;
  /** The digests of all results that were made for it. The instructor may have chosen other input since. */
  readonly results: readonly string[];
}

export const summaryEntry = (summary: SittingSummary): [string, string] => [
  SITTING + summary.id,
  JSON.stringify(summary),
];

export const summariesIn = (entries: Entries): SittingSummary[] => valuesUnder(entries, SITTING);

/** The sittings that have ended, and of which no result has been made. */
export const sittingsWithoutResult = (entries: Entries): SittingSummary[] =>
  summariesIn(entries).filter(({ input, counted }) => input !== undefined && !counted);

/** The digests of the results that were made from input which no longer counts. */
export const replacedResults = (entries: Entries): Set<string> =>
  new Set(summariesIn(entries).flatMap(({ results, counted }) => results.filter((digest) => digest !== counted)));

/** Gives each sitting exactly one submission. Other work on its exam counts only if the server let it in, or if it is older. */
export function withSittings(submissions: readonly Submission[], entries: Entries): readonly Submission[] {
  const exams = servedExamsIn(entries);
  if (exams.size === 0) return submissions;

  const summaries = summariesIn(entries);
  const admitted = admittedIn(entries);
  const made = new Set(summaries.flatMap(({ results }) => results));
  const others = submissions.flatMap((submission): Submission | [] => {
    const { lab = '', digest = '' } = submission.label ?? {};
    if (made.has(digest)) return [];
    if (!exams.has(lab)) return submission;
    if (admitted.has(digest) || entries.has(RECEIVED + digest)) return { ...submission, isUntimed: true };
    return withoutSitting(submission);
  });

  const byDigest = Map.groupBy(submissions, ({ label }) => label?.digest);
  const sat = summaries.map((summary) => {
    const copies = (summary.counted && byDigest.get(summary.counted)) || [];
    return submissionOf(summary, copies.find(isChecked) ?? copies[0]);
  });
  return [...others, ...sat];
}

/** Its points become a claim, which the instructor may accept. */
function withoutSitting(submission: Submission): Submission {
  const { verified, recorded } = submission;
  return {
    ...unchecked(submission),
    refused: { reason: 'no-sitting', about: '' },
    recorded: verified
      ? { ...recordOutcome(verified.verdicts), steps: verified.steps, score: verified.score }
      : recorded,
  };
}

function submissionOf(summary: SittingSummary, result?: Submission): Submission {
  const { id, student, name, lab, number, endedAt, refused } = summary;
  const date = endedAt === undefined ? '' : new Date(endedAt).toISOString();
  return {
    ...(result ?? { source: '', text: '', refused }),
    label: { release: '', ...result?.label, name, sender: student, lab, date },
    // The server drew the paper, so it is never that of the student's name.
    verified: result?.verified && { ...result.verified, otherValues: false },
    sitting: { id, number, isRunning: endedAt === undefined },
  };
}
