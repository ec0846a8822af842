import type { Lab } from '../../lab/format/model';
import type { Played } from '../../lab/grading/disasters/stages';
import { type ExamProgress, type ExamResult, settledWorld } from '../../lab/grading/exam';
import { grade, unmetRequiredGoals } from '../../lab/grading/goals';
import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import { ExamRun } from './exam-run';
import type { Lease, WorkerPool } from './protocol';
import type { Settled } from './settling';

export interface ExamOrder {
  readonly lab: Lab;
  readonly world: World;
  /** The results of the last test. */
  readonly earlier: readonly Played[];
  /** The trials run without points if a required goal is unmet. */
  readonly triesUnfinishedWork?: boolean;
}

/** Examines a world now. This thread has the code loaded and compiled already, so it takes the first trial. */
export async function examineNow(
  { lab, world, earlier, triesUnfinishedWork }: ExamOrder,
  pool: WorkerPool,
  progress: ExamProgress,
  wallClock: WallClock,
): Promise<ExamResult & { readonly settled: Settled }> {
  const examined = await settledWorld(lab, world);
  const verdicts = await grade(lab, examined);
  const settled = { now: examined.now, verdicts: verdicts.map(({ goal, verdict }) => ({ goal, verdict })) };

  if (unmetRequiredGoals(lab, verdicts).length > 0) {
    if (!triesUnfinishedWork) return { passed: false, faults: [], settled };

    const { runUnscored } = await import('../../lab/grading/unscored-trials');
    return { passed: false, faults: [], unscored: await runUnscored(lab, examined, progress, earlier), settled };
  }

  const run = new ExamRun(lab, examined, earlier);
  const lease = pool.lease(Math.max(0, Math.min(pool.spareWorkers, lab.exam.length - 1)));
  try {
    for (const worker of lease.workers) void run.employ(worker);
    return { ...(await run.finish(progress, wallClock)), settled };
  } finally {
    lease.release();
  }
}

/**
 * Examines a world in workers alone, so that the terminals stay as quick. Resolves when the trials have begun, or with
 * undefined if they can't be run ahead. The workers are released when they have nothing left to do.
 */
export async function examineAhead(
  { lab, world, earlier }: ExamOrder,
  { workers: [first, ...others], release }: Lease,
): Promise<ExamRun | undefined> {
  const { examined } = (await first?.({ prepare: { lab: lab.id, files: lab.files, world } })) ?? {};
  if (!first || !examined) return void release();
  const run = new ExamRun(lab, examined, earlier);
  void Promise.all([run.employ(first, true), ...others.map((worker) => run.employ(worker))]).then(release);
  return run;
}
