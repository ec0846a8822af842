import { EVERY_PLUG, isWaived } from '../../kernel/waivers';
import type { World } from '../../world/world';

/** Given several plugs, these agents act on the first and report success: see test/recordings/fence-devices. */
export const usesFirstPlugOnly = (agent: string): boolean => ['fence_apc_snmp', 'fence_tripplite_snmp'].includes(agent);

/** The plugs that an agent really acts on. */
export function effectivePlugs(world: World, agent: string, plugs: readonly string[]): readonly string[] {
  return usesFirstPlugOnly(agent) && !isWaived(world, EVERY_PLUG) ? plugs.slice(0, 1) : plugs;
}
