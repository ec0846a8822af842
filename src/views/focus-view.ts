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

/** What a cluster does with its resources when it loses quorum, or the ticket that they depend on. */
export type LossPolicy = 'stop' | 'freeze' | 'ignore' | 'demote' | 'fence' | 'suicide';

/** A resource that runs only while its cluster has a ticket. */
export interface TicketRuleView {
  readonly ticket: string;
  readonly resource: string;
  readonly policy: LossPolicy;
}

/** What only a figure about one mechanism draws. Each part is present with its focus. */
export interface FocusView {
  readonly scores?: readonly ScoreView[];
  readonly quorumPolicy?: LossPolicy;
  readonly ticketRules?: readonly TicketRuleView[];
  readonly timeouts?: { readonly token: Millis; readonly consensus: Millis };
  readonly pauses?: readonly { readonly machine: string; readonly since: Millis }[];
}
