import type { World } from '../../world/world';

/** Notes goals of a lab as reached, on a draft. */
export function noteReached(world: World, lab: string, goals: readonly string[]): void {
  if (world.lab?.id !== lab) world.lab = { id: lab, reached: {} };
  for (const goal of goals) world.lab.reached[goal] ??= world.now;
}
