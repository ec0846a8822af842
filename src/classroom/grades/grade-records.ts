import { scaledResult } from '../../engine/class/scaled-result';
import { fingerprint } from '../../engine/replay/fingerprint';
import { RELEASE } from '../../kernel/release';
import { bestAttempt, exceeds } from '../../lab/grading/grade';
import { type Submission, unchecked } from '../roster/submissions';
import { type Basis, stillStands } from './basis';
import { RECORD } from './keys';

export type Outcome = Pick<Submission, 'verified' | 'refused' | 'recorded' | 'pending'>;

/** What one release made of one result. Only the instructor's page and the server write these. */
interface GradeRecord extends Outcome {
  readonly release: string;
  readonly basis: Basis;
}

/** A replay that crashed or ran out of time may succeed on another try. */
export const isConclusive = ({ verified, refused }: Outcome): boolean =>
  Boolean(verified ?? (refused && refused.reason !== 'crash' && refused.reason !== 'time'));

const outcomeOf = ({ verified, refused, recorded, pending }: Outcome): Outcome => ({
  verified,
  refused,
  recorded,
  pending,
});

/** The key has the kind of outcome, so that no failure can overwrite a grade. */
export function recordEntry(digest: string, outcome: Outcome, basis: Basis, release = RELEASE): [string, string] {
  const failure = isConclusive(outcome) ? 'refused' : 'unfinished';
  const key = `${RECORD}${digest}/${release}/${fingerprint(basis.print)}/${outcome.verified ? 'confirmed' : failure}`;
  const record: GradeRecord = { release, basis, ...outcomeOf(outcome) };
  return [key, JSON.stringify(record)];
}

/** The grade records among a class's entries, by the digest of their result. */
export class GradeRecords {
  readonly #byDigest = new Map<string, Map<string, GradeRecord>>();

  constructor(entries: Iterable<readonly [string, string]> = []) {
    for (const [key, value] of entries) this.set(key, value);
  }

  /** Takes any entry, and ignores those that are no records. */
  set(key: string, value: string): void {
    if (!key.startsWith(RECORD)) return;

    const digest = key.split('/')[1] ?? '';
    const records = this.#byDigest.get(digest) ?? new Map();
    if (value) records.set(key, JSON.parse(value));
    else records.delete(key);
    this.#byDigest.set(digest, records);
  }

  keysOf(digest: string): string[] {
    return [...(this.#byDigest.get(digest)?.keys() ?? [])];
  }

  /**
   * The submission with the outcome that counts. Any outcome that it has must be this release's, for `basis`. If it comes back
   * without one, it has to be replayed.
   */
  applyTo(submission: Submission, basis: Basis): Submission {
    const records = [...(this.#byDigest.get(submission.label?.digest ?? '')?.values() ?? [])];
    if (records.length === 0) return submission;

    const latest = latestOutcome(
      submission,
      records.filter((record) => record.basis.print === basis.print),
    );
    if (!latest) return submission;

    const standing = records.filter((record) => stillStands(record.basis.withdrawn, basis.withdrawn));
    const isGradedByOwn = standing.some(({ verified, release }) => verified && release === submission.label?.release);
    const best = withEarlierGrades(latest, standing, basis);
    const outcome = isGradedByOwn ? withoutDoubtAboutTest(best) : best;
    return outcome === submission ? submission : { ...unchecked(submission), ...outcomeOf(outcome) };
  }
}

/** A grade holds in every release. A failure is tried again in the next, which may have corrected its cause. */
function latestOutcome(own: Submission, records: readonly GradeRecord[]): Outcome | undefined {
  const confirmed = bestAttempt([own, ...records], ({ verified }) => verified?.score);
  if (confirmed) return confirmed.attempt;

  const failures = [own, ...records.filter(({ release }) => release === RELEASE)];
  const failure = failures.find(isConclusive) ?? failures.find(({ refused, pending }) => refused ?? pending);
  if (failure?.refused?.reason !== 'unverified') return failure;

  // A claim that its own release has disproved doesn't become credible with age.
  const disproves = ({ refused, release }: GradeRecord) =>
    refused?.reason === 'verdicts' || (refused?.reason === 'log' && release === own.label?.release);
  return records.find(disproves) ?? failure;
}

/** Once the result's own release has graded it, opening it there would show nothing new. */
function withoutDoubtAboutTest(outcome: Outcome): Outcome {
  if (!outcome.verified?.failsTestAfterUpgrade) return outcome;

  const { failsTestAfterUpgrade: _fails, ...verified } = outcome.verified;
  return { verified };
}

/** After a correction, a replay finds the earlier grades again only as long as the simulator is the same. */
function withEarlierGrades(latest: Outcome, records: readonly GradeRecord[], { points, print }: Basis): Outcome {
  if (latest.pending && latest.pending.retries > 0) return latest;

  const confirmedIn = records.flatMap(({ verified, basis, release }) =>
    verified && basis.print === print ? release : [],
  );
  const earlier = latest.verified
    ? records.filter(({ release }) => ![RELEASE, ...confirmedIn].includes(release))
    : records;
  const best = bestAttempt([latest, ...earlier], ({ verified }) => verified?.score);
  const kept = best?.attempt.verified;
  if (!kept || (latest.verified && !exceeds(best.grade, latest.verified.score))) return latest;

  const of = latest.verified?.score.of ?? points ?? kept.score.of;
  const scaled = scaledResult({ ...kept, score: best.grade }, of);
  const gradedBy = of === kept.score.of ? kept.gradedBy : { kind: 'earlier' as const, earned: kept.score };
  return { verified: { ...scaled, gradedBy } };
}
