import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import type { Verdict } from '../../../lab/grading/goals';
import { goalsToReach, scoreOf } from '../../../lab/grading/score';

export const verdictOn = ({ id }: Goal, { verdicts }: LabView): Verdict | undefined =>
  verdicts.find(({ goal }) => goal === id);

/** The lab has not been graded since it was opened. */
export const isChecking = ({ verdicts }: LabView): boolean => verdicts.length === 0;

/** A latent goal is met while a fault is still hidden, so it doesn't look met until the test is passed. */
export const awaitsTest = (goal: Goal, lab: LabView): boolean =>
  goal.latent === true && lab.exam?.passed !== true && verdictOn(goal, lab)?.verdict === 'met';

export const isOpen = (goal: Goal, lab: LabView): boolean =>
  verdictOn(goal, lab)?.verdict !== 'met' || awaitsTest(goal, lab);

export const isBrokenGuard = (goal: Goal, lab: LabView): boolean =>
  goal.guard === true && verdictOn(goal, lab)?.verdict === 'unmet';

/** Optional goals hold a step up only if it has no others. */
export function isStepDone(goals: readonly Goal[], lab: LabView): boolean {
  const required = goals.filter(({ level }) => level === 'required');
  return goals.length > 0 && !(required.length > 0 ? required : goals).some((goal) => isOpen(goal, lab));
}

/** The goals in "3 of 4". An optional prediction without points may be wrong for good, and mustn't make the lab look unfinished. */
export const countedGoals = ({ goals }: LabView): Goal[] =>
  goalsToReach(goals).filter(({ level, question, weight }) => level === 'required' || !question || Boolean(weight));

/** What the progress bar shows. Most goals of a drill are met from the start, so its progress is the causes repaired. */
export function progressOf(lab: LabView): { met: number; of: number } {
  if (lab.isDrill) {
    const { points, of } = scoreOf(lab.goals, lab.verdicts, lab.trials, lab.exam);
    return { met: points, of };
  }
  const goals = countedGoals(lab);
  return { met: goals.filter((goal) => !isOpen(goal, lab)).length, of: goals.length };
}
