import type { World } from '../world/world';

/** A start world in which SELinux's file labels do or don't deny access. */
export function withLabelEnforcement({ enforcesLabels, ...world }: World, isEnforced: boolean): World {
  return isEnforced ? { ...world, enforcesLabels: true } : world;
}
