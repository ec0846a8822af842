import { entryOf, setEntry } from '../../kernel/records';
import type { World } from '../../world/world';

/** Records in a draft world when latched goals were first met. */
export function recordReached(world: World, lab: string, goals: readonly string[]): void {
  if (world.lab?.id !== lab) world.lab = { id: lab, reached: {} };
  for (const goal of goals)
    if (entryOf(world.lab.reached, goal) === undefined) setEntry(world.lab.reached, goal, world.now);
}
