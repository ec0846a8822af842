import { ANSWER_KEY } from '../../drills/lab-files';
import type { CautionReport } from '../../explain/changes/report';
import { reportCautions } from '../../explain/changes/report-changes';
import { Replay } from '../../explain/work/replay';
import { exactStartOf } from '../../lab/worlds/start-of';
import { MistakeError } from '../../text/mistake';
import type { EngineContext } from '../context';
import { branchesOf } from '../replay/input-log';
import { workOfSession } from '../replay/session-work';
import { stageOf } from '../replay/stage-of';
import { BackgroundJob } from './background-job';

const job = new BackgroundJob();

export const cancelChanges = (engine: EngineContext): void => job.cancel(engine);

/** The cautions for the work in the open lab. Null if they can't be told. Rejects if it is cancelled. */
export async function answerChanges(engine: EngineContext): Promise<CautionReport | null> {
  const { factory, wallClock } = engine.options;
  const pause = job.begin(engine, wallClock);

  await engine.labLoaded();
  const { id, world, moment, policy } = await engine.act(() => ({
    id: engine.lab,
    world: engine.world,
    moment: engine.timeline.log.moment,
    policy: engine.policy,
  }));
  const registry = await engine.labSession.catalogue.registry?.();
  if (!registry || id === null || !policy.offersChanges) return null;

  const lab = (await registry.catalogue.load(id)).variantFor(world);

  try {
    const work = await workOfSession(moment, stageOf(engine, factory), { pause });
    const [{ origin }] = branchesOf(moment);
    const start = 'start' in origin ? work.start : await exactStartOf(lab, world);
    return await reportCautions(await Replay.of(lab, work, pause), start, { isRepair: ANSWER_KEY in lab.files, pause });
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return null;
  }
}
