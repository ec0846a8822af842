import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import type { Evidence } from './evidence';
import { grade, unmetRequiredGoals, worldToGrade } from './goals';
import { settle } from './settle';
import { type Attempt, attemptTrial, type TrialResult, type TriedTrial } from './trial';

export interface ExplainedTrial extends TrialResult {
  /** Only for a failure, and never stored. */
  readonly evidence?: Evidence;
  /** The trials that were derived from a promise that was kept. They aren't stored either. */
  readonly tried?: readonly Translated[];
}

export interface ExamResult {
  readonly passed: boolean;
  /** Empty if a required goal was unmet. */
  readonly faults: readonly ExplainedTrial[];
  /** The trials that the student's page ran all the same. */
  readonly unscored?: readonly ExplainedTrial[];
}

export type ExamProgress = (done: number, of: number, attempt?: Attempt, tried?: TriedTrial) => void | Promise<void>;

/** The world that the trials begin in. */
export const settledWorld = (lab: Lab, world: World): Promise<World> => settle(lab, worldToGrade(world));

/** The settled world; null if a required goal is unmet. */
export async function worldToExamine(lab: Lab, world: World): Promise<World | null> {
  const examined = await settledWorld(lab, world);
  return unmetRequiredGoals(lab, await grade(lab, examined)).length === 0 ? examined : null;
}

export const examResult = (faults: readonly ExplainedTrial[]): ExamResult => ({
  passed: faults.every((fault) => fault.verdict === 'passed'),
  faults,
});

/**
 * Runs each trial on its own copy of the world, provided that all required goals are met. `progress` is called and
 * awaited after each trial, also a derived one, which lets the caller yield, or cancel by throwing.
 */
export async function runExam(lab: Lab, world: World, progress: ExamProgress = () => {}): Promise<ExamResult> {
  const examined = await worldToExamine(lab, world);
  if (!examined) return { passed: false, faults: [] };
  const faults: ExplainedTrial[] = [];
  for (const trial of lab.exam) {
    const attempt = await attemptTrial(trial, examined, {
      progress: (tried) => progress(faults.length, lab.exam.length, undefined, tried),
    });
    faults.push(await explained(attempt));
    await progress(faults.length, lab.exam.length, attempt);
  }
  return examResult(faults);
}

/** A trial's result, with the evidence if it failed. */
export async function explained(attempt: Attempt): Promise<ExplainedTrial> {
  const { result, tried } = attempt;
  if (result.verdict === 'passed') return tried ? { ...result, tried } : result;
  return { ...result, evidence: await (await import('./evidence')).evidenceOf(attempt) };
}
