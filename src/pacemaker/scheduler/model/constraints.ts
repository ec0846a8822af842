/** The configured constraints as plain pairs. What groups, clones and bundles imply is not among them. */

import type { Node, Resource } from './resource';
import type { Role } from './role';

/** One resource's share of an `rsc_location`; a constraint with several rules gives one for each. */
export interface Location {
  /** The id of the constraint, here and below. */
  readonly source: string;
  readonly rule: string | null;
  readonly resource: Resource;
  /** Promoted if it concerns only that role, else Unknown (or Unpromoted, which a rule can name). */
  readonly role: Role;
  readonly discovery: 'always' | 'never' | 'exclusive';
  /** Only the nodes that it names, or on which its rule holds. */
  readonly scores: ReadonlyMap<Node, number>;
}

export interface Colocation {
  readonly source: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  /** Never 0: such a constraint is left out. */
  readonly score: number;
  /** Unknown where any role will do. */
  readonly dependentRole: Role;
  readonly primaryRole: Role;
  /** `#uname` by default. */
  readonly nodeAttribute: string;
  /** With the default from the dependent's `critical`. */
  readonly influence: boolean;
}

export interface Step {
  readonly resource: Resource;
  /** `start`, `stop`, `promote` or `demote`. */
  readonly task: string;
}

interface OrderingBase {
  readonly source: string;
  readonly kind: 'Mandatory' | 'Optional' | 'Serialize';
  /** A symmetrical constraint gives a `forward` ordering and the `reverse` one of the opposite actions. */
  readonly direction: 'forward' | 'reverse' | 'one-way';
}

export interface PairOrdering extends OrderingBase {
  readonly form: 'pair';
  readonly first: Step;
  readonly next: Step;
  /** If `first` is a clone, how many instances are enough: its `clone-min`, or 1 under `require-all=false`. Else 0. */
  readonly minimum: number;
}

/** From a set with `require-all=false`: all of `next` wait for any one of `first`. */
export interface AnyOfOrdering extends OrderingBase {
  readonly form: 'any-of';
  /** The id of that set. */
  readonly set: string;
  readonly first: readonly Step[];
  readonly next: readonly Step[];
}

export type Ordering = PairOrdering | AnyOfOrdering;

export interface Ticket {
  readonly id: string;
  readonly granted: boolean;
  readonly standby: boolean;
  /** Unix seconds. */
  readonly lastGranted: number | null;
}

export interface TicketDependency {
  readonly source: string;
  readonly resource: Resource;
  readonly role: Role;
  readonly ticket: Ticket;
  readonly lossPolicy: 'stop' | 'demote' | 'fence' | 'freeze';
}

/** Each list is in the order of the configuration. */
export interface Constraints {
  readonly locations: readonly Location[];
  readonly colocations: readonly Colocation[];
  readonly orderings: readonly Ordering[];
  /** Their consequences are already in `Cluster.bans`, `Node.unclean` and `Resource.blocked`. */
  readonly tickets: readonly TicketDependency[];
}
