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

/** The start of this very world. The known start may be another attempt's, with other random values. */
export async function exactStartOf(lab: Lab, { lab: progress, tools }: World): Promise<World> {
  const seed = progress?.setupSeed ?? progress?.seed;
  const known = await startOf(lab, { seed, tools });
  if (progress?.setupSeed === undefined || known.lab?.setupSeed === seed) return known;

  // Only the catalogue can build a lab that follows another.
  if (lab.after !== null) return known;

  const { labWorld } = await import('./lab-world');
  return withToolSet(await labWorld(lab, progress.setupSeed, async () => lab), tools);
}
