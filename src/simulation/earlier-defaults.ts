import { Runtime } from '../kernel/runtime';
import { withoutBuildDefaults } from '../pacemaker/cib/build-defaults';
import { editLiveCib } from '../pacemaker/cib/write';
import type { World } from '../world/world';
import { familyLoader } from './families';
import { makeKernel } from './kernel';

/**
 * A start world with the defaults that releases before 0.3.0 simulated. Their runs are replayed in it, because stickiness
 * changes the scores and placements that those runs relied on.
 */
export function withEarlierDefaults({ buildDefaults, ...world }: World): World {
  if (!buildDefaults) return world;
  const runtime = new Runtime(makeKernel(world), familyLoader);
  runtime.transact((draft) => {
    for (const name of Object.keys(draft.machines)) editLiveCib(draft, name, withoutBuildDefaults);
  });
  return runtime.world;
}
