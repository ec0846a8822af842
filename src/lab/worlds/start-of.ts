import { withToolSet } from '../../simulation/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { knownStart } from './starts';

/** What a student's start depends on, besides the lab. */
interface Origin {
  readonly seed?: number;
  readonly tools?: ToolSetName;
  readonly begun?: World;
}

export const originOf = (world: World): Origin => ({
  seed: world.lab?.seed,
  tools: world.tools,
  begun: world.lab?.begun,
});

const builtStart = async (lab: Lab, seed: number) => (await import('./lab-world')).labWorld(lab, seed, async () => lab);

const beginningOf = async (lab: Lab, seed = 1): Promise<World> => knownStart(lab) ?? builtStart(lab, seed);

/** The world in which a student began a lab. */
export async function startOf(lab: Lab, origin: Origin): Promise<World> {
  return origin.begun ?? withToolSet(await beginningOf(lab, origin.seed), origin.tools);
}

/** The start of this very world. The known start may be another attempt's, with other random values. */
export async function exactStartOf(lab: Lab, world: World): Promise<World> {
  if (world.lab?.begun) return world.lab.begun;

  const setupSeed = world.lab?.setupSeed;
  const start = await beginningOf(lab, setupSeed ?? world.lab?.seed);
  const isExact = setupSeed === undefined || start.lab?.setupSeed === setupSeed;

  // Only the catalogue can build a lab that follows another.
  return withToolSet(isExact || lab.after !== null ? start : await builtStart(lab, setupSeed), world.tools);
}
