import { explain, firstQuestion } from '../../explain/explain';
import { cameToRest, Replay } from '../../explain/work/replay';
import { readLab } from '../../lab/format/read-lab';
import { offerStart } from '../../lab/worlds/starts';
import { MistakeError } from '../../text/mistake';
import { branchesOf } from '../replay/input-log';
import { stageWithLab } from '../replay/lab-stage';
import { SessionReader } from '../replay/session-work';
import type { Stage } from '../replay/stage';
import { rememberOwnStart } from '../steps/own-starts';
import type { ExplainOrder } from './order';
import type { ExplainReport } from './report';

/** A student asks again a few commands later. Their earlier lines have been played by then. */
let latest: { readonly key: string; readonly reader: SessionReader; readonly replay: Replay } | undefined;

async function replayOf({ lab: id, files, moment, begun, seed }: ExplainOrder, stage: Stage): Promise<Replay> {
  rememberOwnStart(moment, begun);
  const [{ origin }] = branchesOf(moment);
  const key = JSON.stringify([id, files, origin]);
  const known = latest?.key === key ? latest : undefined;
  const reader = known?.reader ?? new SessionReader(await stageWithLab(stage, id, files));
  const work = await reader.workAt(moment);
  if (known) {
    latest = { key, reader, replay: await known.replay.continued(work) };
    return latest.replay;
  }

  const lab = readLab(id, files).variant(seed);
  offerStart(lab, async () => work.start);
  latest = { key, reader, replay: await Replay.of(lab, work) };
  return latest.replay;
}

/** Replays a session's input, and searches its lines. What `report` throws for a step of progress ends the search. */
export async function runOrder(
  order: ExplainOrder,
  stage: Stage,
  report: (report: ExplainReport) => void | Promise<void>,
): Promise<void> {
  const { search } = order;
  try {
    const work = await replayOf(order, stage);
    if (!search) return;

    const { lab } = work;
    const { present } = search;
    const question =
      search.question === 'first' ? await firstQuestion(lab, await cameToRest(lab, present)) : search.question;
    if (!question) return await report({ explanation: null, isFinal: true, isSolved: true });

    const explanation = await explain(work, question, {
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
