import { entryOf } from '../../kernel/records';
import type { Verdict } from '../../lab/grading/goals';

/** The goals as the user saw them when a run was recorded. */
export interface RecordedOutcome {
  readonly verdicts: Readonly<Record<string, Verdict['verdict']>>;
  /** The share earned of each open goal that gives partial credit. Not written before 0.2.0. */
  readonly credits?: Readonly<Record<string, number>>;
}

export function recordOutcome(verdicts: readonly Verdict[]): RecordedOutcome {
  const credits = verdicts.flatMap(({ goal, credit }) => (credit === undefined ? [] : [[goal, credit] as const]));
  return {
    verdicts: Object.fromEntries(verdicts.map(({ goal, verdict }) => [goal, verdict])),
    ...(credits.length > 0 && { credits: Object.fromEntries(credits) }),
  };
}

const shareOf = ({ verdict, credit = 0 }: Pick<Verdict, 'verdict' | 'credit'>) => (verdict === 'met' ? 1 : credit);

/** The goals that earn less in `verdicts` than was recorded. Goals that the lab no longer has are not among them. */
export function shortfall({ verdicts: recorded, credits }: RecordedOutcome, verdicts: readonly Verdict[]): string[] {
  return verdicts.flatMap((replayed) => {
    const { goal } = replayed;
    const claimed = shareOf({ verdict: entryOf(recorded, goal) ?? 'unmet', credit: entryOf(credits, goal) });
    return shareOf(replayed) < claimed ? [goal] : [];
  });
}

const OPEN_AT_HAND_IN = {
  ko: '제출할 때 달성되지 않은 상태였습니다.',
  en: 'It was not met when the result was handed in.',
};

/** Limits verdicts to what was recorded, so that a faster simulator or the replay's own waiting never raises a grade. */
export function capped({ verdicts: recorded, credits }: RecordedOutcome, verdicts: readonly Verdict[]): Verdict[] {
  return verdicts.map((replayed) => {
    const { goal } = replayed;
    const [verdict, credit] = Object.hasOwn(recorded, goal) ? [recorded[goal], entryOf(credits, goal)] : [];
    if (verdict === undefined || verdict === 'met') return replayed;
    if (replayed.verdict === 'met') return { goal, verdict, reason: OPEN_AT_HAND_IN, credit };
    return credit !== undefined && credit < shareOf(replayed) ? { ...replayed, credit } : replayed;
  });
}
