import type { Millis } from './time';

/** A running boothd, on a site or an arbitrator. */
export interface BoothDaemon {
  readonly pid: number;
  readonly startedAt: Millis;
  /** This member's address. */
  readonly address: string;
  readonly config: BoothConfig;
  /** The other members, by address. */
  peers: Record<string, BoothPeer>;
  tickets: Ticket[];
}

export interface BoothConfig {
  readonly path: string;
  readonly name: string;
  readonly port: number;
  /** A digest of the key that all members share; 0 without one. */
  readonly key: number;
  readonly members: readonly { readonly kind: 'site' | 'arbitrator'; readonly address: string }[];
  readonly tickets: readonly TicketRules[];
}

export interface TicketRules {
  name: string;
  expire: Millis;
  acquireAfter: Millis;
  /** 0: half of `expire`. */
  renewal: Millis;
  timeout: Millis;
  retries: number;
  isManual: boolean;
  /** Command line of `before-acquire-handler`; empty without one. */
  handler: readonly string[];
  prerequisites: readonly { byHand: boolean; name: string; equals: boolean; value: string }[];
}

export interface BoothPeer {
  heardAt: Millis | null;
  sent: number;
  resent: number;
  received: number;
  unauthentic: number;
  invalid: number;
}

/** The holder of a ticket. The later of two leases wins. */
export interface Lease {
  readonly term: number;
  /** Null if the ticket is revoked. */
  readonly leader: string | null;
  readonly since: Millis;
  readonly expires: Millis;
}

/** One member's view of a ticket. */
export interface Ticket {
  readonly rules: TicketRules;
  /** The latest lease that a majority has agreed to. */
  lease: Lease;
  /** The lease it acknowledged last. It acknowledges no other site until this expires. */
  promise?: Lease;
  vote?: { site: string; until: Millis };
  /** The lease expired without being revoked. */
  isLost?: true;
  /** Why this site is trying to acquire the ticket. */
  wish?: ElectionReason;
  /** When to grant the ticket to the cluster. Delayed because an unreachable site may still be using it. */
  commitAt?: Millis;
  round?: Round;
  /** Why the last attempt to acquire it was given up. */
  denial?: 'before-acquire-handler' | 'attr-prereq';
  /** Another site that has the same manual ticket. */
  rival?: string;
}

export type ElectionReason = 'granted' | 'forced' | 'lost';

/** A request to all other members, resent to those that don't answer. The kinds are named as in booth's log. */
export interface Round {
  readonly id: number;
  /** Status, request for votes, heartbeat, update, revocation. */
  readonly kind: 'Stat' | 'RVot' | 'HrtB' | 'UpdE' | 'Revk';
  /** The proposed lease. */
  readonly lease: Lease;
  /** Whether each member has agreed. */
  answers: Record<string, boolean>;
  tries: number;
}
