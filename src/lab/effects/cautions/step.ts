import type { World } from '../../../world/world';

/** The worlds around one command. */
export interface Step {
  /** Where it ran. */
  readonly machine: string;
  readonly before: World;
  readonly after: World;
  /** When the next command that changes something begins, or the cluster has come to rest. */
  readonly settled: World;
}
