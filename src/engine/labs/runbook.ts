import { runbookOf } from '../../explain/runbook/runbook';
import { runbookText } from '../../explain/runbook/text';
import type { WallClock } from '../clock/wall-clock';
import type { EngineContext } from '../context';
import type { SimulationFactory } from '../ports';
import type { RunbookAnswer } from '../protocol';
import { workOfSession } from '../replay/session-work';
import { stageOf } from '../replay/stage-of';
import { BackgroundJob } from './background-job';

const job = new BackgroundJob();

export const cancelRunbook = (engine: EngineContext): void => job.cancel(engine);

/** The runbook of the work in the open lab. Null without a lab, or without commands. Rejects if it is cancelled. */
export async function answerRunbook(
  engine: EngineContext,
  { factory, wallClock }: { factory: SimulationFactory; wallClock: WallClock },
): Promise<RunbookAnswer | null> {
  const pause = job.begin(engine, wallClock);

  const { lab: id, world, language } = engine;
  const moment = await engine.act(() => engine.timeline.log.moment);
  const registry = await engine.labSession.catalogue.registry?.();
  if (!registry || id === null) return null;

  const lab = (await registry.catalogue.load(id)).variantFor(world);
  const work = await workOfSession(moment, stageOf(engine, factory), { withChecks: true });
  const runbook = await runbookOf(lab, work, language, pause);
  const isEmpty = runbook.sections.every(({ entries }) => entries.length === 0);
  if (isEmpty) return null;

  return { text: runbookText(lab, runbook, language), passes: runbook.passes, survived: runbook.survived?.length };
}
