import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import type { Evidence } from './evidence';
import { grade, unmetRequiredGoals, worldToGrade } from './goals';
import { settle } from './settle';
import { type Attempt, attemptTrial, type TrialResult } from './trial';

export interface ExplainedTrial extends TrialResult {
  /** Only for a failure, and never stored. */
  readonly evidence?: Evidence;
}

export interface ExamResult {
  readonly passed: boolean;
  /** Empty if a required goal was unmet, in which case no trial runs. */
  readonly faults: readonly ExplainedTrial[];
}

export type ExamProgress = (done: number, of: number, attempt?: Attempt) => void | Promise<void>;

/**
 * Runs each trial on its own copy of the world, provided that all required goals are met. `progress` is called and
 * awaited after each trial, which lets the caller yield.
 */
export async function runExam(lab: Lab, world: World, progress: ExamProgress = () => {}): Promise<ExamResult> {
  const examined = await settle(lab, worldToGrade(world));
  if (unmetRequiredGoals(lab, await grade(lab, examined)).length > 0) return { passed: false, faults: [] };
  const faults: ExplainedTrial[] = [];
  for (const trial of lab.exam) {
    const attempt = await attemptTrial(trial, examined);
    faults.push(await explained(attempt));
    await progress(faults.length, lab.exam.length, attempt);
  }
  return { passed: faults.every((fault) => fault.verdict === 'passed'), faults };
}

/** A trial's result, with the evidence if it failed. */
export async function explained(attempt: Attempt): Promise<ExplainedTrial> {
  const { result } = attempt;
  if (result.verdict === 'passed') return result;
  return { ...result, evidence: await (await import('./evidence')).evidenceOf(attempt) };
}

/** Runs one trial of the exam by itself. */
export async function recordTrial(lab: Lab, id: string, world: World): Promise<Attempt> {
  const trial = lab.exam.find((each) => each.id === id);
  if (!trial) throw new Error(`the exam has no trial ${id}`);
  return attemptTrial(trial, await settle(lab, worldToGrade(world)));
}
