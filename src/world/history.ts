import type { Millis } from './time';

/** One recorded event, for the timeline and for explanations. */
export interface HistoryEntry {
  readonly id: number;
  readonly time: Millis;
  /** A dotted name, e.g. `power.off`, `membership.formed`, `resource.started`. */
  readonly kind: string;
  readonly machine: string | null;
  /** Details, which depend on the kind. */
  readonly facts: Record<string, string | number | boolean | readonly string[] | readonly number[]>;
  /** Id of the entry that caused it. */
  readonly cause: number | null;
}
