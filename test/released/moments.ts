import { parseWorld } from '../../src/simulation/saved-world';
import { validateWorld } from '../../src/simulation/validation/validate-world';
import type { World } from '../../src/world/world';
import { readLines } from '../../tools/evidence/files';

const MOMENTS = readLines<{ id: string; world: string }>('test/released/1.4.0/moments.jsonl.br');

/** Opens one of the worlds that 1.4.0 exported, without letting any time pass. */
export function savedMoment(id: string): World {
  const moment = MOMENTS.find((each) => each.id === id);
  if (!moment) throw new Error(`1.4.0 has no moment "${id}"`);

  const world = parseWorld(moment.world);
  validateWorld(world);
  return world;
}
