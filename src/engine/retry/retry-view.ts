import type { Outage } from '../../analysis/judge/availability';
import type { Downtime } from '../../analysis/judge/downtime';
import type { Millis } from '../../world/time';

/** One run of a fault. Its times count from the fault. */
export interface RunView {
  readonly outages: readonly Outage[];
  /** Null if the cluster had no working service. */
  readonly downtime: Downtime | null;
  /** The machines that were fenced, and the first failure to fence each. */
  readonly fencings: readonly { readonly machine: string; readonly at: Millis; readonly ok: boolean }[];
  /** How many confirmed writes are gone. Null if the services have nothing to write to. */
  readonly lostWrites: number | null;
  /** What was active or mounted on two nodes at once. */
  readonly doubled: readonly string[];
}

export type RetryView =
  | {
      readonly kind: 'compared';
      readonly changes: readonly string[];
      readonly before: RunView;
      readonly after: RunView;
    }
  /** `forgotten`: the undo steps no longer reach back to the fault. `impossible`: the changed cluster can't suffer it. */
  | { readonly kind: 'unchanged' | 'forgotten' | 'impossible' }
  /** The earlier cluster doesn't take the settings, or a script never ends. */
  | { readonly kind: 'refused'; readonly reason: string };
