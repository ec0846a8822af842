import { labRevision } from '../../lab/format/revision';
import type { Engine } from '../engine';
import { labIdOf } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { asBegun } from '../revisions/first-format';
import { sharesStart } from '../revisions/legacy';
import { moveRun } from '../revisions/move-run';
import { stageWithOwnStart } from '../revisions/own-start';
import { lineageOf } from '../revisions/registry';
import { readAs } from './code';
import { reproduceRun, watchdog } from './reproduce-run';
import { resultSchema } from './result';
import { inputOf, momentOf, runOf } from './run';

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
  if (result.lab !== labIdOf(lab)) return 'nothing-new';

  const { start } = await lineageOf(result, files, stage);
  const forms = [files, asBegun(files, result.run)];
  const hasOtherStart = start ? !forms.some((form) => sharesStart(start, form)) : result.run.start.setup !== undefined;
  if (hasOtherStart && !isSameLab) return 'nothing-new';

  const ownInput = here && inputOf(here);
  const theirInput = inputOf(result.run);
  // Keeping an earlier state of an exam would take back its finish.
  const isExamBehind =
    engine.examClock.isRunning && ownInput !== null && theirInput !== ownInput && theirInput.startsWith(ownInput);
  const hasOwnWork = ownInput !== '' && !isExamBehind;
  // Work whose start is unknown may not fit this lab, so the student decides.
  if ((hasOwnWork || !(start || isSameLab)) && !isChosen)
    return (ownInput ?? '').startsWith(theirInput) ? 'nothing-new' : 'conflict';

  const run = { ...result.run, start: { ...result.run.start, lab } };
  const original = stageWithOwnStart(stage, momentOf(run));
  // A slow computer must be able to continue too.
  const limit = isChosen ? undefined : watchdog();
  const { closed, moment } = await (isSameLab
    ? reproduceRun(run, result.worldPrint, { stage: original, recorded: result, observe: () => ({}), watchdog: limit })
    : moveRun(stage, run, { lab, revision: result.revision, start, watchdog: limit }));
  await engine.replace(closed, 'shared run', { from: moment });
  engine.examClock.continueFrom(result);
  return 'resumed';
}
