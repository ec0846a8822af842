import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { awaitsGrading } from '../../../lab/grading/display';
import { isBrokenGuard, isOpen, isOptionalQuestion, tickOn } from './goal-state';
import { isAnswered } from './steps/plan';

/** The first goal that the student has lost, in whichever step. */
function lostGoal(goals: readonly Goal[], lab: LabView): Goal | undefined {
  return goals.find((goal) => isBrokenGuard(goal, lab)) ?? goals.find((goal) => tickOn(goal, lab)?.kind === 'undone');
}

/** The goal to work on, or else the last that was reached. A guard that holds is no progress. */
function currentGoal(goals: readonly Goal[], lab: LabView): Goal | undefined {
  const work = goals.filter((goal) => !isOptionalQuestion(goal) && (!goal.guard || goal.latent));
  const open = work.filter((goal) => isOpen(goal, lab));

  return open.find(({ level }) => level === 'required') ?? open[0] ?? work.at(-1);
}

/** Which of the `goals` stay in view below the text. The `relevant` ones are those that the text in view is about. */
export function pinnedGoals(goals: readonly Goal[], relevant: readonly Goal[], lab: LabView): Goal[] {
  const unanswered = relevant.filter((goal) => goal.question && !isAnswered(goal, lab));
  if (awaitsGrading(lab)) return unanswered.slice(0, 1);

  const lost = lostGoal(goals, lab);
  const current = currentGoal(relevant, lab);
  const isAtWork = current !== undefined && isOpen(current, lab);
  const question = unanswered.find((goal) => !isAtWork || relevant.indexOf(goal) < relevant.indexOf(current));
  // Its row explains the win.
  const wonPuzzle = relevant.findLast((goal) => goal.puzzle && !isOpen(goal, lab));

  return goals.filter((goal) => [lost, question, wonPuzzle, current].includes(goal));
}
