import { weakMemoize } from '../../kernel/memoize';
import { EVERY_PLUG, isWaived } from '../../kernel/waivers';
import { withToolSet } from '../../simulation/tool-set';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import type { Lab } from '../format/model';
import { knownStart } from './starts';

/** The last release whose prepared clusters had one fence device for all of a server's outlets on a PDU. */
const LAST_WITH_SHARED_DEVICE = '1.2.0';

/** What a student's start depends on, besides the lab. */
interface Origin {
  readonly seed?: number;
  readonly tools?: ToolSetName;
  readonly hasEarlierFencing?: boolean;
}

export const originOf = (world: World): Origin => ({
  seed: world.lab?.seed,
  tools: world.tools,
  hasEarlierFencing: isWaived(world, EVERY_PLUG),
});

/** A copy with a known start of its own, so that a new attempt is still compared with today's. */
const withEarlierFencing = weakMemoize(async ({ id, files }: Lab) =>
  (await import('../format/read-lab')).readLab(id, files, 1, LAST_WITH_SHARED_DEVICE),
);

const builtStart = async (lab: Lab, seed: number) => (await import('./lab-world')).labWorld(lab, seed, async () => lab);

/** The form of the lab that the student began in, and its start. */
async function beginningOf(lab: Lab, { seed = 1, hasEarlierFencing }: Origin): Promise<{ form: Lab; start: World }> {
  const start = await (knownStart(lab) ?? builtStart(lab, seed));
  if (!hasEarlierFencing || !lab.topology?.pdus) return { form: lab, start };

  const form = (await withEarlierFencing(lab)).variant(seed);
  return { form, start: isWaived(start, EVERY_PLUG) ? start : await (knownStart(form) ?? builtStart(form, seed)) };
}

/** The world in which a student began a lab. */
export async function startOf(lab: Lab, origin: Origin): Promise<World> {
  const { start } = await beginningOf(lab, origin);
  return withToolSet(start, origin.tools);
}

/** The start of this very world. The known start may be another attempt's, with other random values. */
export async function exactStartOf(lab: Lab, world: World): Promise<World> {
  const setupSeed = world.lab?.setupSeed;
  const { form, start } = await beginningOf(lab, { ...originOf(world), seed: setupSeed ?? world.lab?.seed });
  const isExact = setupSeed === undefined || start.lab?.setupSeed === setupSeed;

  // Only the catalogue can build a lab that follows another.
  return withToolSet(isExact || lab.after !== null ? start : await builtStart(form, setupSeed), world.tools);
}
