import type { Element } from '../../../../../world/xml';

/** What the warnings of `pcs status` leave out. */
export interface StatusProfile {
  /** Fence agents for which `method=cycle` is not dangerous. */
  readonly cyclingAgents: readonly string[];
  /** Whether a constraint that a move or ban left behind still counts. */
  readonly isInEffect: (constraint: Element, now: number) => boolean;
}

export const status: StatusProfile = { cyclingAgents: [], isInEffect: () => true };
