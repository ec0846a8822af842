/** How a part begins on the machines that a student has. */
import { worldFacts } from '../../analysis/facts/world-facts';
import { asTranslated, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { holds } from '../expressions/predicate';
import type { Goal, Lab } from '../format/model';
import { grade, unmetRequiredGoals } from '../grading/goals';
import { progressAtStart } from '../worlds/progress';

/** Why an exercise can't begin yet. */
export interface Obstacle {
  /**
   * `unfinished`: a goal of its slides is open. `built`: one of its own goals is met already, and would earn points for the
   * demonstration. `broken`: something that must hold all the time doesn't, and could never be made good. `down`: an
   * earlier service doesn't work, and so wouldn't be guarded. `goal` is then its name.
   */
  readonly kind: 'unfinished' | 'built' | 'broken' | 'down';
  readonly goal: Translated;
  readonly reason?: Translated;
}

/** The world as the start of `lab`. It keeps a copy of itself, with which guards and the test compare. */
export function entered(lab: Lab, world: World, seed: number): World {
  const begun = { ...world, lab: progressAtStart(lab, world, seed) };
  return { ...begun, lab: { ...begun.lab, begun } };
}

/** What keeps a student from leaving `from` for `to`. */
export async function obstaclesToLeave(from: Lab, to: Lab, world: World): Promise<Obstacle[]> {
  if (from.part?.kind !== 'slides' || to.part?.kind !== 'exercise') return [];

  const textOf = (id: string) => (from.goals.find((goal) => goal.id === id) as Goal).text;
  return unmetRequiredGoals(from, await grade(from, world)).map(({ goal, reason }) => ({
    kind: 'unfinished',
    goal: textOf(goal),
    reason,
  }));
}

async function servicesDown({ goals }: Lab, start: World): Promise<Obstacle[]> {
  const [check] = goals.flatMap(({ checks }) => checks.flatMap(({ behaviour }) => behaviour?.stillWorks ?? []));
  if (!check) return [];

  const down = await (await import('../grading/still-works')).downAtStart(check, start);
  return down.map(({ id, reason }) => ({ kind: 'down', goal: asTranslated(id), reason }));
}

/** What keeps `start` from being a fair start of `lab`. */
export async function obstaclesToBegin(lab: Lab, start: World): Promise<Obstacle[]> {
  if (lab.part?.kind !== 'exercise') return [];

  const earning = lab.goals.filter(({ guard, weight }) => !guard && weight > 0);
  const verdicts = await grade({ ...lab, goals: earning }, start);
  const built = earning.filter((_, at) => verdicts[at]?.verdict === 'met');

  const facts = worldFacts(start);
  const broken = lab.goals.filter(({ checks }) =>
    checks.some(({ invariant, predicate }) => invariant !== undefined && predicate && !holds(predicate, facts, start)),
  );

  return [
    ...built.map(({ text }): Obstacle => ({ kind: 'built', goal: text })),
    ...broken.map(({ text }): Obstacle => ({ kind: 'broken', goal: text })),
    ...(await servicesDown(lab, start)),
  ];
}
