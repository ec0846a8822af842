import { withToolSet } from '../../simulation/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { knownStart } from './starts';

/** The world in which a student began a lab. */
export async function startOf(lab: Lab, { seed = 1, tools }: { seed?: number; tools?: ToolSetName }): Promise<World> {
  const start = knownStart(lab) ?? (await import('./lab-world')).labWorld(lab, seed, async () => lab);
  return withToolSet(await start, tools);
}
