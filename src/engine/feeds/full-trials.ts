import { healthOf } from '../../analysis/health/health';
import { runTrials } from '../../analysis/health/run-trials';
import type { Trials } from '../../analysis/health/trials';
import { observe } from '../../analysis/judge/observe';
import type { Pause } from '../../kernel/runtime';
import type { World } from '../../world/world';

/** The trials behind the headline. A cluster that passes the others may still have a broken way to fence, behind one that works. */
export async function runFullTrials(world: World, pause?: Pause, observation = observe(world)): Promise<Trials> {
  const trials = await runTrials(world, pause, observation);
  const wasFenced = trials.requirements.some(([, { kind }]) => kind === 'unfenceable');
  if (!wasFenced || healthOf(observation, trials).issues.length > 0) return trials;

  const { tryPaths } = await import('../../views/stage/fencing/try-paths');
  const { requirements, cause } = await tryPaths(world, pause);
  return {
    ...trials,
    requirements: [...trials.requirements, ...requirements],
    ...(cause && { cause, isCauseLatent: true }),
  };
}
