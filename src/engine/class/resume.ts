import { labRevision } from '../../lab/format/revision';
import type { Engine } from '../engine';
import { stageWithOriginalStart } from '../replay/lab-stage';
import type { Stage } from '../replay/stage';
import { readAs } from './code';
import { reproduceRun, watchdog } from './reproduce-run';
import { printOf, resultSchema } from './result';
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
  const isSameLab =
    result.run.start.lab === lab || result.revision === labRevision((await stage.labs.files?.(lab)) ?? {});
  if (!isSameLab) return 'nothing-new';

  const ownInput = here && inputOf(here);
  if (ownInput !== '' && !isChosen)
    return (ownInput ?? '').startsWith(inputOf(result.run)) ? 'nothing-new' : 'conflict';

  const run = { ...result.run, start: { ...result.run.start, lab } };
  const { closed, moment } = await reproduceRun(run, result.worldPrint, {
    stage: stageWithOriginalStart(stage, momentOf(run)),
    recorded: result,
    observe: () => ({}),
    // A slow computer must be able to continue too.
    watchdog: isChosen ? undefined : watchdog(),
  });
  await engine.replace(closed, 'shared run', { from: moment });
  return 'resumed';
}
