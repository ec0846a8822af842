import type { MachineState } from '../world/machine';
import type { World } from '../world/world';

/**
 * What libvirt on a node sees: a world of that node, its domains and its virtual networks. The code that manages the
 * host's guests works on it unchanged. It is made for one call and never stored.
 */
export interface NodeView extends World {
  readonly node: string;
  readonly outer: World;
  startProblem(domain: MachineState): string | undefined;
  pressPowerKey(domain: string, reboots: boolean): void;
}

export const isNodeView = (world: World): world is NodeView => 'outer' in world;

/** The world in which the disks and cables are. */
export const outerWorld = (world: World): World => (isNodeView(world) ? world.outer : world);
