import type { Card } from '../../explain/card';
import { explain, firstQuestion } from '../../explain/explain';
import type { Cause, Explanation } from '../../explain/explanation';
import type { Work } from '../../explain/work/line';
import { cameToRest, Replay } from '../../explain/work/replay';
import type { LabFiles } from '../../lab/format/files';
import type { Lab } from '../../lab/format/model';
import { readLab } from '../../lab/format/read-lab';
import { offerStart } from '../../lab/worlds/starts';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { PendingWork } from '../exam/pending-work';
import { gradedWork } from '../explain/graded-work';
import { labIdOf, stageWithLab } from '../replay/lab-stage';
import { WorkObserver } from '../replay/session-work';
import type { Stage } from '../replay/stage';
import { onStart } from '../revisions/own-start';
import { lineageOf } from '../revisions/registry';
import { readAs } from './code';
import { RefusalError } from './refusal';
import { reproduceRun } from './reproduce-run';
import { resultSchema } from './result';

/** The lines in a result's file or code, the world that it ends in, and the lab with that student's values. Throws RefusalError. */
export async function workOfResult(
  stage: Stage,
  files: LabFiles,
  text: string,
): Promise<{ lab: Lab; work: Work; present: World; pendingWork: PendingWork[] }> {
  const result = readAs(resultSchema, text);
  const { run } = result;
  const template = readLab(null, files);
  if (result.lab !== template.id) throw new RefusalError('other-lab', result.lab);
  if (!run?.start.lab || labIdOf(run.start.lab) !== result.lab) throw new RefusalError('start');

  const { start, current } = await lineageOf(result, files, stage);
  const { observer, closed } = await reproduceRun(run, result.worldPrint, {
    stage: await stageWithLab(stage, run.start.lab, onStart(current.files, start)),
    recorded: result,
    observe: () => new WorkObserver(),
  });
  const { work } = observer;
  // In a set, each student has another drill or paper.
  const lab = readLab(null, current.files).variant(work.start.lab?.seed ?? 1);
  offerStart(lab, async () => work.start);
  return { lab, work, present: gradedWork(closed), pendingWork: observer.pendingWork };
}

/** Results without a known cause are grouped by the first goal or trial that they fail. */
function openSubject({ subject: { kind, title }, seen }: Explanation): Cause {
  const label =
    kind === 'goal'
      ? { ko: `달성하지 못한 목표: ${title.ko}`, en: `goal not met: ${title.en}` }
      : { ko: `실패한 테스트: ${title.ko}`, en: `failed trial: ${title.en}` };

  return { kind: 'next', label, text: seen, lines: [], machines: [], corrected: [] };
}

export interface ResultCause extends Cause {
  readonly cards: readonly Card[];
}

/** Why a result misses a goal or fails the test; null if it does neither, or can't be replayed. Throws RefusalError. */
export async function causeOfResult(stage: Stage, files: LabFiles, text: string): Promise<ResultCause | null> {
  const { lab, work, present } = await workOfResult(stage, files, text);
  try {
    const replay = await Replay.of(lab, work);
    const question = await firstQuestion(lab, await cameToRest(lab, present));
    const found = question && (await explain(replay, question, { present, withoutRepair: true }));
    return found && { ...(found.cause ?? openSubject(found)), cards: found.cards };
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}
