import type { LabFiles } from '../../lab/format/files';
import { continuesStart } from '../../lab/format/repeated-start';
import { labRevision } from '../../lab/format/revision';
import type { Engine } from '../engine';
import { courseLabFiles, labIdOf, stageWithOriginalStart } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { readAs } from './code';
import { earlierRevisionOf, gradingBasisOf } from './grading-basis';
import { replayForOtherGoals, reproduceRun, watchdog } from './reproduce-run';
import { printOf, type Result, resultSchema } from './result';
import { momentOf, type Run, runOf, timelineOf } from './run';

/** What the student did, without its timing, which compacting and replaying change. */
const inputOf = (run: Run): string =>
  timelineOf(run)
    .map(({ deed }) => {
      if (deed.kind === 'keys') return deed.data;
      return deed.kind === 'fault' || deed.kind === 'answer' ? `${printOf(deed)}\r` : '';
    })
    .join('')
    .replace(/(^|\r)[^\r]*$/, '$1');

/** Whether a result was made for a revision that an earlier release handed out, and whose start `files` continues. */
async function beganAlike(result: Result, files: LabFiles, stage: Stage): Promise<boolean> {
  const course = await courseLabFiles(stage, result.lab);
  const basis = gradingBasisOf(result, files, course);
  const own = basis.kind === 'released' ? basis.files : earlierRevisionOf(result, files, [], course);
  return own !== undefined && continuesStart(own, files);
}

/**
 * Continues a result of the open lab that was made elsewhere. If this computer has other work, it answers `conflict` and changes
 * nothing, until the student has chosen the result. The replaced work is an undo step. Throws RefusalError.
 */
export async function resume(
  engine: Engine,
  stage: Stage,
  code: string,
  isChosen = false,
): Promise<'resumed' | 'nothing-new' | 'conflict'> {
  const result = readAs(resultSchema, code);
  const here = await engine.act(() => runOf(engine.timeline.log.moment));
  const { lab } = engine;
  if (!result.run?.start.lab || lab === null) return 'nothing-new';
  const files = (await stage.labs.files?.(lab)) ?? {};
  const isSameLab = result.run.start.lab === lab || result.revision === labRevision(files);
  if (!isSameLab && !(result.lab === labIdOf(lab) && (await beganAlike(result, files, stage)))) return 'nothing-new';

  const ownInput = here && inputOf(here);
  if (ownInput !== '' && !isChosen)
    return (ownInput ?? '').startsWith(inputOf(result.run)) ? 'nothing-new' : 'conflict';

  const run = { ...result.run, start: { ...result.run.start, lab } };
  const original = stageWithOriginalStart(stage, momentOf(run));
  // A slow computer must be able to continue too.
  const limit = isChosen ? undefined : watchdog();
  const { closed, moment } = await (isSameLab
    ? reproduceRun(run, result.worldPrint, { stage: original, recorded: result, observe: () => ({}), watchdog: limit })
    : replayForOtherGoals(run, original, limit));
  await engine.replace(closed, 'shared run', { from: moment });
  return 'resumed';
}
