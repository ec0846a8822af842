import type { World } from '../world/world';
import { seedRandom } from './random';

/** A world without machines, in which nothing has happened yet. */
export function blankWorld(name: string, epoch: number): World {
  return {
    format: 3,
    name,
    now: 0,
    epoch,
    random: seedRandom(1),
    sequence: 1,
    queue: [],
    cause: null,
    history: [],
    machines: {},
    networks: {},
    faults: [],
  };
}
