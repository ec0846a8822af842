/**
 * The configured constraints, with sets expanded into pairs. The implicit constraints of groups, clones and bundles are
 * not included.
 */

import type { Node, Resource } from './resource';
import type { Role } from './role';
import type { Task } from './task';

/** An `rsc_location` as it applies to one resource. A constraint with several rules yields one entry for each rule. */
export interface Location {
  /** The constraint's id. */
  readonly source: string;
  readonly rule: string | null;
  readonly resource: Resource;
  /** The role that the constraint is limited to, or Unknown if it applies to every role. */
  readonly role: Role;
  readonly discovery: 'always' | 'never' | 'exclusive';
  /** The score of each node that the constraint names or its rule matches. */
  readonly scores: ReadonlyMap<Node, number>;
}

export interface Colocation {
  readonly source: string;
  readonly dependent: Resource;
  readonly primary: Resource;
  /** The colocation score. It is never 0, because such constraints are dropped. */
  readonly score: number;
  /** The dependent's role, or Unknown if the constraint applies to every role. */
  readonly dependentRole: Role;
  readonly primaryRole: Role;
  /** The node attribute whose value must match; `#uname` by default. */
  readonly nodeAttribute: string;
  /**
   * Whether the dependent influences the primary's placement. Defaults to the dependent's `critical` meta attribute.
   */
  readonly influence: boolean;
}

export interface Step {
  readonly resource: Resource;
  readonly task: Task;
}

interface OrderingBase {
  readonly source: string;
  readonly kind: 'Mandatory' | 'Optional' | 'Serialize';
  /** A symmetrical constraint yields a `forward` ordering, and a `reverse` ordering of the opposite actions. */
  readonly direction: 'forward' | 'reverse' | 'one-way';
}

export interface PairOrdering extends OrderingBase {
  readonly form: 'pair';
  readonly first: Step;
  readonly next: Step;
  /**
   * The number of runnable instances required if `first` is a clone: its `clone-min`, or 1 with `require-all=false`.
   * Otherwise 0.
   */
  readonly minimum: number;
}

/** An ordering from a set with `require-all=false`: every `next` action waits for any one `first` action. */
export interface AnyOfOrdering extends OrderingBase {
  readonly form: 'any-of';
  /** The id of the resource set. */
  readonly set: string;
  readonly first: readonly Step[];
  readonly next: readonly Step[];
}

export type Ordering = PairOrdering | AnyOfOrdering;

export interface Ticket {
  readonly id: string;
  readonly granted: boolean;
  readonly standby: boolean;
  /** When the ticket was last granted, in Unix seconds. */
  readonly lastGranted: number | null;
}

export interface TicketDependency {
  readonly source: string;
  readonly resource: Resource;
  readonly role: Role;
  readonly ticket: Ticket;
  readonly lossPolicy: 'stop' | 'demote' | 'fence' | 'freeze';
}

/** All constraints of a cluster, each kind in configuration order. */
export interface Constraints {
  readonly locations: readonly Location[];
  readonly colocations: readonly Colocation[];
  readonly orderings: readonly Ordering[];
  /** Ticket constraints. Their effects are already applied to `Cluster.bans`, `Node.unclean` and `Resource.blocked`. */
  readonly tickets: readonly TicketDependency[];
}
