import { entryOf } from '../kernel/records';
import type { World } from '../world/world';

const ANSWER_LENGTH_MAX = 500;

interface AskedGoal {
  readonly id: string;
  readonly question?: { readonly tries?: number } | null;
}

/** Infinity if the question takes any number of answers. */
export const triesLeft = (
  { id, question }: AskedGoal,
  { tries }: { readonly tries?: Readonly<Record<string, readonly string[]>> },
): number =>
  (question?.tries ?? Number.POSITIVE_INFINITY) - (tries && Object.hasOwn(tries, id) ? (tries[id]?.length ?? 0) : 0);

/** Records a student's answer in a draft world. Ignored after the time limit, after the right answer, and without tries left. */
export function recordAnswer(world: World, goal: AskedGoal, text: string): void {
  const { lab } = world;
  const { id } = goal;
  if (!lab || lab.handedIn || Object.hasOwn(lab.reached, id) || triesLeft(goal, lab) <= 0) return;
  const answer = text.trim().slice(0, ANSWER_LENGTH_MAX);
  if (goal.question?.tries !== undefined && entryOf(lab.answers, id) !== answer)
    lab.tries = { ...lab.tries, [id]: [...triesOf(world, id), answer] };
  lab.answers = { ...lab.answers, [id]: answer };
}

const triesOf = ({ lab }: World, goal: string): readonly string[] =>
  (lab?.tries && Object.hasOwn(lab.tries, goal) && lab.tries[goal]) || [];

/** The wrong tries that were spent in the world `left`, and that going to the world `to` would give back. */
export function spentTries(left: World, to: World): { readonly goal: string; readonly text: string }[] {
  const { lab } = left;
  if (!lab?.tries || lab.id !== to.lab?.id) return [];
  return Object.entries(lab.tries).flatMap(([goal, answers]) => {
    const wrong = Object.hasOwn(lab.reached, goal) ? answers.slice(0, -1) : answers;
    return wrong.slice(triesOf(to, goal).length).map((text) => ({ goal, text }));
  });
}
