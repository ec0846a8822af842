/** Trials of work that hasn't met its goals yet. They are only watched, and no score or result rests on them. */

import { serversIn } from '../../analysis/judge/clusters';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { Lab, Trial } from '../format/model';
import { type Played, unlockedTrials } from './disasters/stages';
import { type ExamProgress, type ExplainedTrial, explained, settledWorld } from './exam';
import { grade } from './goals';
import { type Attempt, attemptTrial, type TrialOptions } from './trial';

/** A fault can't lose a goal that was never met. */
async function withMetGoalsOnly(trial: Trial, lab: Lab, world: World): Promise<Trial> {
  if (!trial.promise) return trial;

  const verdicts = await grade(lab, world);
  const goals = lab.goals.filter(({ id }) => verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met'));
  const reduced = { ...lab, goals };

  return { ...trial, promise: { ...trial.promise, lab: () => reduced } };
}

/** Runs a trial in a settled world, which may lack what its author took for granted. */
async function attemptUnscored(trial: Trial, lab: Lab, world: World, options?: TrialOptions): Promise<Attempt> {
  try {
    return await attemptTrial(await withMetGoalsOnly(trial, lab, world), world, options);
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;

    const { id, title } = trial;
    const result = { id, title, verdict: 'failed', detail: error.mistake.message, watchedMs: 0 } as const;
    return { result, isUnjudged: true, actions: [], moments: [world] };
  }
}

/** Runs all trials, as `runExam` does. Undefined if there is no cluster to try yet. */
export async function runUnscored(
  lab: Lab,
  world: World,
  progress: ExamProgress,
  earlier: readonly Played[] = [],
): Promise<ExplainedTrial[] | undefined> {
  // A disaster needs no cluster. Nothing is survived without points, so no further one opens.
  if (serversIn(world).length === 0 && !lab.exam.some(({ disaster }) => disaster)) return undefined;
  const exam = unlockedTrials(lab.exam, earlier, []);

  const results: ExplainedTrial[] = [];
  await progress(0, exam.length);
  for (const trial of exam) {
    const attempt = await attemptUnscored(trial, lab, world, {
      progress: (tried) => progress(results.length, exam.length, undefined, tried && { ...tried, isUnscored: true }),
    });
    results.push(await explained(attempt));
    await progress(results.length, exam.length, { ...attempt, isUnscored: true });
  }

  return results;
}

/** Runs one trial by itself, for a replay. */
export async function recordTrial(lab: Lab, id: string, world: World, options?: TrialOptions): Promise<Attempt> {
  const trial = lab.exam.find((each) => each.id === id);
  if (!trial) throw new Error(`the exam has no trial ${id}`);

  return attemptUnscored(trial, lab, await settledWorld(lab, world), options);
}
