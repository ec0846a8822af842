import { explain } from '../../explain/explain';
import { Replay } from '../../explain/work/replay';
import { readLab } from '../../lab/format/read-lab';
import { offerStart } from '../../lab/worlds/starts';
import { MistakeError } from '../../text/mistake';
import { stageWithLab } from '../replay/lab-stage';
import { workOfSession } from '../replay/session-work';
import type { Stage } from '../replay/stage';
import type { ExplainOrder } from './order';
import type { ExplainReport } from './report';

/** Replays a session's input, and searches its lines. What `report` throws for a step of progress ends the search. */
export async function runOrder(
  { lab: id, files, moment, present, question }: ExplainOrder,
  stage: Stage,
  report: (report: ExplainReport) => void | Promise<void>,
): Promise<void> {
  try {
    const work = await workOfSession(moment, await stageWithLab(stage, id, files));
    const lab = readLab(id, files).variant(present.lab?.seed ?? 1);
    offerStart(lab, async () => work.start);
    const explanation = await explain(await Replay.of(lab, work), question, {
      present,
      progress: (done, of) => report({ done, of }),
      onCause: (found) => void report({ explanation: found, isFinal: false }),
    });
    await report({ explanation, isFinal: true, isSolved: explanation === null });
  } catch (error) {
    // The student's lines do more work than a replay may.
    if (error instanceof MistakeError) await report({ explanation: null, isFinal: true });
    else await report({ error: error instanceof Error ? error.message : String(error) });
  }
}
