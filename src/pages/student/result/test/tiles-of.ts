import type { ExamFault, ExamResult } from '../../../../engine/ports';
import { OUTCOMES } from '../../../../views/tiles/messages';
import type { TestTile } from '../../../../views/tiles/tile-view';

/** An earlier release stored only the verdict of each trial, and not its fault. */
function earlierTile({ id, title, verdict, watchedMs }: ExamFault, { downtimes }: ExamResult): TestTile {
  const isPassed = verdict === 'passed';
  const downtime = downtimes?.find((each) => each.id === id)?.downtime;
  const outageMs = downtime && !downtime.isDown && downtime.ms > 0 ? downtime.ms : undefined;
  const passed = outageMs ? OUTCOMES.back(Math.round(outageMs / 1000)) : OUTCOMES.asExpected;

  return {
    id,
    picture: watchedMs > 0 ? 'command' : 'review',
    name: title,
    state: verdict,
    outcome: isPassed ? passed : OUTCOMES.checkFailed,
    trials: [id],
    failures: isPassed ? [] : [id],
    played: watchedMs > 0 ? id : undefined,
    outageMs,
  };
}

export const tilesOf = (result: ExamResult): readonly TestTile[] =>
  result.tiles ?? result.faults.map((fault) => earlierTile(fault, result));
