import type { EarlierDowntime, ExamFault, ExamResult } from '../../../../engine/ports';
import { harmOutcome, OUTCOMES } from '../../../../views/tiles/messages';
import type { TestTile } from '../../../../views/tiles/tile-view';

function passedOutcome({ downtime, account }: EarlierDowntime): Pick<TestTile, 'outcome' | 'outageMs'> {
  const [harm] = account?.harms ?? [];
  if (harm) return { outcome: harmOutcome(harm) };
  if (downtime.isDown) return { outcome: OUTCOMES.asExpected };
  if (downtime.ms === 0) return { outcome: OUTCOMES.noOutage };

  return { outcome: OUTCOMES.back(Math.round(downtime.ms / 1000)), outageMs: downtime.ms };
}

/** An earlier release stored only the verdict of each trial, and not its fault. */
function earlierTile({ id, title, verdict, watchedMs }: ExamFault, { downtimes }: ExamResult): TestTile {
  const isPassed = verdict === 'passed';
  const measured = downtimes?.find((each) => each.id === id);

  return {
    id,
    picture: watchedMs > 0 ? 'command' : 'review',
    name: title,
    state: verdict,
    outcome: isPassed ? OUTCOMES.asExpected : OUTCOMES.checkFailed,
    trials: [id],
    failures: isPassed ? [] : [id],
    played: watchedMs > 0 ? id : undefined,
    ...(measured && passedOutcome(measured)),
  };
}

export const tilesOf = (result: ExamResult): readonly TestTile[] =>
  result.tiles ?? result.faults.map((fault) => earlierTile(fault, result));
