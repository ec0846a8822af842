import type { Downtime } from '../../analysis/judge/downtime';
import type { Account } from '../../views/account/account-view';
import { harmOutcome, OUTCOMES } from '../../views/tiles/messages';
import type { TestTile } from '../../views/tiles/tile-view';
import type { ExamFault } from '../ports';

/** What releases before 1.4 stored of a passed trial, instead of a tile. */
export interface EarlierDowntime {
  readonly id: string;
  readonly downtime: Downtime;
  /** Release 1.0 didn't store it. */
  readonly account?: Pick<Account, 'harms'>;
}

function passedOutcome({ downtime, account }: EarlierDowntime): Pick<TestTile, 'outcome' | 'outageMs'> {
  const [harm] = account?.harms ?? [];
  if (harm) return { outcome: harmOutcome(harm) };
  if (downtime.isDown) return { outcome: OUTCOMES.mayBeDown([]) };
  if (downtime.ms === 0) return { outcome: OUTCOMES.noOutage };

  return { outcome: OUTCOMES.back(Math.round(downtime.ms / 1000)), outageMs: downtime.ms };
}

/** An earlier release stored only the verdict of each trial, and not its fault. */
export function earlierTile(
  { id, title, verdict, watchedMs }: ExamFault,
  downtimes: readonly EarlierDowntime[],
): TestTile {
  const isPassed = verdict === 'passed';
  const measured = downtimes.find((each) => each.id === id);

  return {
    id,
    picture: watchedMs > 0 ? 'command' : 'review',
    name: title,
    state: verdict,
    outcome: isPassed ? OUTCOMES.works : OUTCOMES.wentWrong,
    trials: [id],
    failures: isPassed ? [] : [id],
    played: watchedMs > 0 ? id : undefined,
    ...(measured && passedOutcome(measured)),
  };
}
