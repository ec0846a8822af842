import type { Timer } from './timer-view';

/** A booth member's support for one site. */
export interface TicketVoteView {
  /** The machine that the member's boothd runs on. */
  readonly voter: string;
  /** The lease that it runs out with, if the site can't renew it. */
  readonly expiry?: Timer;
}

/** How one site stands in the vote on one ticket. */
export interface BallotView {
  readonly ticket: string;
  /** As in `ClusterView.site`. */
  readonly site: string;
  readonly votes: readonly TicketVoteView[];
  /** The number of sites and arbitrators, running or not. */
  readonly voters: number;
  /** The site's lease, if it has no majority to renew it with. */
  readonly expiry?: Timer;
}

export interface BoothView {
  /** The machines that run boothd, each with those that it exchanges packets with. */
  readonly members: readonly { readonly machine: string; readonly peers: readonly string[] }[];
  readonly ballots: readonly BallotView[];
}

/** What `pcs dr` has made of a cluster. */
export interface SiteRoleView {
  readonly site: string;
  readonly role: 'primary' | 'recovery';
}

/** What decides between partitions or sites, besides the count of the nodes' votes. */
export interface VotingView {
  /** The machines whose side auto_tie_breaker would let win. */
  readonly tieBreakers: readonly string[];
  /** Absent unless a boothd runs. */
  readonly booth?: BoothView;
  readonly siteRoles: readonly SiteRoleView[];
}
