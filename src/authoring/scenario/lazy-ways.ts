/** Tries the blind recipes on a scenario's start. */
import { votersOf } from '../../analysis/stress/faults';
import type { Lab } from '../../lab/format/model';
import { countedTrials } from '../../lab/grading/counted-trials';
import { grade } from '../../lab/grading/goals';
import { type Score, scoreOf } from '../../lab/grading/score';
import { settle } from '../../lab/grading/settle';
import { runTrial } from '../../lab/grading/trial';
import { afterRecipe, blindRecipes, type Recipe, rollbacks } from '../../lab/puzzles/blind-recipes';
import { MistakeError } from '../../text/mistake';
import type { World } from '../../world/world';
import type { LazyWay } from './model';
import type { Subject } from './subject';

export function recipesFor({ repair, repaired, services }: Subject): Recipe[] {
  const start = repair.states[0] as World;
  const nodes = votersOf(repaired);
  if (nodes.length === 0) return [];

  const guarded = Object.values(start.machines).flatMap(({ name, kind }) => (kind === 'hypervisor' ? [] : name));
  const [cleanup, ...others] = blindRecipes({ nodes, guarded, services: services.map(({ id }) => id) });

  // Each rollback ends with a cleanup, and must not get the credit for it.
  return [cleanup ?? [], rollbacks(start, nodes), others].flat();
}

/** The score, or an upper bound of it as soon as that `isEnough`. Trials take most of a proof's time. */
async function boundedScore(
  lab: Lab,
  world: World,
  first: 'weaknesses' | 'tasks',
  isEnough: (bound: Score) => boolean,
) {
  const settled = await settle(lab, world);
  const verdicts = await grade(lab, settled);
  const counted = countedTrials(lab);
  const results = new Map(counted.map(({ id }) => [id, { id, verdict: 'passed' }]));
  const bound = () => scoreOf(lab.goals, verdicts, counted, { faults: [...results.values()] }, lab.passMark);

  // The inspection is the quickest, and the search for weaknesses the likeliest to cost all points.
  const leader = first === 'weaknesses' ? 'weaknesses' : 'review';
  const trials = lab.exam.filter(({ id }) => results.has(id));
  for (const trial of trials.toSorted((one, other) => Number(other.id === leader) - Number(one.id === leader))) {
    if (isEnough(bound())) break;
    results.set(trial.id, await runTrial(trial, settled));
  }
  return bound();
}

/** Undefined if the recipe fails and, where it gives up a safeguard, earns nothing. */
export async function lazyWay(lab: Lab, start: World, recipe: Recipe): Promise<LazyWay | undefined> {
  const { name, weakens = false } = recipe;
  try {
    const end = await afterRecipe(start, recipe, lab.goals.find(({ id }) => id === 'approved')?.checks ?? []);
    if (!end) return undefined;

    const { passed, points } = weakens
      ? await boundedScore(lab, end, 'weaknesses', (bound) => bound.points === 0)
      : await boundedScore(lab, end, 'tasks', (bound) => !bound.passed);

    if (passed) return { name, outcome: weakens ? 'passes' : 'cures' };
    return weakens && points > 0 ? { name, outcome: 'earns' } : undefined;
  } catch (error) {
    if (!(error instanceof MistakeError)) throw error;
    return undefined;
  }
}
