import { RELEASE } from '../../kernel/release';
import { Runtime } from '../../kernel/runtime';
import { familyLoader } from '../../simulation/families';
import { makeKernel } from '../../simulation/kernel';
import { dropWaivers, keptBehaviours } from '../../simulation/migration/kept-behaviours';
import type { World } from '../../world/world';

export function withCurrentBehaviour(world: World): World {
  if (keptBehaviours(world).length === 0) return world;

  // In a transaction, so that monitors which were skipped as steady run again.
  const runtime = new Runtime(makeKernel(world), familyLoader);
  runtime.transact((draft) => dropWaivers(draft, RELEASE));
  return runtime.world;
}
