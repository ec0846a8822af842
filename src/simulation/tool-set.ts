import type { ToolSetName } from '../world/tool-set';
import type { World } from '../world/world';

/**
 * Gives a start world its tool set. Start worlds are built and downloaded once, with the course's tools, so `current` is
 * applied like a finished package upgrade. There is no downgrade: a world that has the current tools keeps them.
 */
export async function withToolSet(world: World, tools: ToolSetName = 'course'): Promise<World> {
  if (tools === 'course' || world.tools === tools) return world;
  return (await import('./tool-upgrade')).upgraded(world);
}
