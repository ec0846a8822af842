import { lostGoalOf } from '../../explain/lost-goal';
import type { Goal, Lab } from '../../lab/format/model';
import { grade, gradeQuickly } from '../../lab/grading/goals';
import { causesOfGoal, isResultSubject, TEST_HINTS, WORK_HINTS } from '../../lab/grading/hint';
import { isOptional } from '../../lab/grading/optional-goal';
import type { World } from '../../world/world';
import type { ExamResult } from '../ports';
import type { OrderedQuestion } from './order';

/**
 * The wanted goal, unless it is met. Or else the first visible one: one that is lost, then the required, then the optional.
 * It doesn't wait for the slow checks of other goals.
 */
async function openGoal(lab: Lab, world: World, wanted: string | null): Promise<Goal | undefined> {
  const quick = await gradeQuickly(lab, world);
  const lost = lostGoalOf(lab, world);
  const rankOf = (goal: Goal) => (goal === lost ? -1 : Number(isOptional(lab, goal)));

  for (const [at, goal] of [...lab.goals.entries()].sort(([, one], [, other]) => rankOf(one) - rankOf(other))) {
    if (goal.hidden || goal.id !== (wanted ?? goal.id)) continue;
    const verdicts = quick[at]?.isChecking ? await grade(lab, world) : quick;
    if (verdicts[at]?.verdict !== 'met') return goal;
  }
  return undefined;
}

/** What to search for, and the name of its hints. Null if only the author can help: with a question, a puzzle, or a met goal. */
export async function questionFor(
  lab: Lab,
  world: World,
  exam: ExamResult | null,
  wanted: string | null,
): Promise<{ subject: string; question: OrderedQuestion } | null> {
  if (wanted === WORK_HINTS) return { subject: wanted, question: 'first' };
  if (wanted === TEST_HINTS) {
    const trials = exam?.faults.flatMap(({ id, verdict }) => (verdict === 'passed' ? [] : id)) ?? [];
    return trials.length > 0 ? { subject: wanted, question: { trials } } : null;
  }

  const goal = isResultSubject(wanted)
    ? lab.goals.find(({ id, hidden }) => causesOfGoal(id) === wanted && (!hidden || world.lab?.handedIn))
    : await openGoal(lab, world, wanted);
  if (!goal || goal.question || goal.checks.some(({ behaviour }) => behaviour?.brokenBy)) return null;

  return { subject: wanted ?? goal.id, question: { goal: goal.id } };
}
