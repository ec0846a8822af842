import type { Millis } from '../world/time';

/** How one node ranks for a resource. */
export interface ScoreView {
  readonly resource: string;
  readonly machine: string;
  /** The sum of everything but the stickiness. */
  readonly base: number;
  readonly stickiness: number;
  /** The node can't run resources now, whatever its score. */
  readonly isRuledOut: boolean;
  /** The resource last stopped here. */
  readonly hasLeft: boolean;
}

/** What only a figure about one mechanism draws. Each part is present with its focus. */
export interface FocusView {
  readonly scores?: readonly ScoreView[];
  readonly timeouts?: { readonly token: Millis; readonly consensus: Millis };
  readonly pauses?: readonly { readonly machine: string; readonly since: Millis }[];
}
