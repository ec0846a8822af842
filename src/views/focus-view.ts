import type { Millis } from '../world/time';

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
  readonly quorumPolicy?: LossPolicy;
  readonly hasLastManStanding?: boolean;
  readonly ticketRules?: readonly TicketRuleView[];
  readonly pauses?: readonly { readonly machine: string; readonly since: Millis }[];
}
