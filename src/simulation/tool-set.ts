import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';

const upgrades = new WeakMap<World, Promise<World>>();

/**
 * Gives a start world its tool set. Start worlds are built and downloaded once, with the course's tools, so `current` is
 * applied like a finished package upgrade. There is no downgrade: a world that has the current tools keeps them.
 */
export async function withToolSet(world: World, tools: ToolSetName = 'course'): Promise<World> {
  if (tools === 'course' || world.tools === tools) return world;
  const known = upgrades.get(world) ?? import('./tool-upgrade').then(({ upgraded }) => upgraded(world));
  upgrades.set(world, known);
  return known;
}
