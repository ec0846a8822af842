/**
 * Data that explains why a resource is placed where it is, or why it is stopped. It contains only the scheduler's
 * decisions; the interface supplies the wording.
 */
import type { ScoreTerm } from '../scheduler/placement/terms';

export interface ExplainedScore {
  readonly node: string;
  readonly score: number;
  readonly terms: readonly ScoreTerm[];
}

/** Why a node cannot run a resource. `unknown-node` means that no constraint allows it there in an opt-in cluster. */
export type Obstacle =
  'offline' | 'unclean' | 'pending' | 'shutdown' | 'standby' | 'standby-on-fail' | 'maintenance' | 'unknown-node';

/** A node that cannot run the resource, with the first reason that excludes it. */
export interface RuledOut {
  readonly node: string;
  readonly obstacle: Obstacle | null;
  readonly term: ScoreTerm | null;
}

export interface NodeScore {
  readonly node: string;
  /** The allocation score that crm_simulate prints; null if it prints none. */
  readonly score: number | null;
  readonly terms: readonly ScoreTerm[];
  readonly obstacle: Obstacle | null;
  /** Whether the resource is currently active on the node. */
  readonly running: boolean;
  /** Whether the scheduler assigned the resource to the node. */
  readonly chosen: boolean;
}

export interface Failure {
  /** The primitive that failed. */
  readonly resource: string;
  readonly node: string;
  readonly operation: string;
  readonly rc: number;
  /** The agent's exit reason, or an empty string. */
  readonly reason: string;
  readonly timedOut: boolean;
  /** The time of the failure in Unix seconds; 0 if unknown. */
  readonly time: number;
}

export interface FailCountView {
  readonly node: string;
  /** The fail count, where 1,000,000 means INFINITY. */
  readonly count: number;
  readonly threshold: number;
}

/** Why the scheduler chose this node for a resource. */
export interface Choice {
  readonly node: string;
  /**
   * What decided the choice. `terms`: the node outscores `rival` because of the listed score terms. `only`: all other
   * nodes are excluded. `stays`: no node beats the current one. `equal`: the scores tie, so the resource count and then
   * the node name decide.
   */
  readonly by: 'terms' | 'only' | 'stays' | 'equal';
  readonly terms: readonly ScoreTerm[];
  readonly rival: string | null;
  readonly ruledOut: readonly RuledOut[];
}

export type Why =
  | { readonly is: 'placed'; readonly choice: Choice }
  /** The resource is a group member and follows the previous member. */
  | { readonly is: 'member'; readonly node: string; readonly before: string; readonly group: string }
  | {
      readonly is: 'clone';
      readonly instances: readonly { readonly node: string; readonly promoted: boolean }[];
      readonly most: number;
      readonly idle: readonly RuledOut[];
      readonly promotion: ExplainedScore | null;
    }
  /** The cluster does not manage the resource. */
  | {
      readonly is: 'unmanaged';
      readonly by: 'maintenance-mode' | 'node-maintenance' | 'maintenance' | 'is-managed';
      readonly on: string;
    }
  /** Fencing is enabled but no fence device is configured, so no resource is managed. */
  | { readonly is: 'no-fencing' }
  | { readonly is: 'orphan' }
  /** `on` is the resource that sets target-role=Stopped, or null if rsc_defaults sets it. */
  | { readonly is: 'disabled'; readonly on: string | null }
  | { readonly is: 'stop-all' }
  | { readonly is: 'no-quorum'; readonly policy: string }
  | { readonly is: 'blocked'; readonly failure: Failure | null }
  /** An operation with on-fail=stop has failed. */
  | { readonly is: 'stopped-by-failure'; readonly failure: Failure | null }
  /** No node is available to run resources. */
  | { readonly is: 'no-node'; readonly ruledOut: readonly RuledOut[] }
  /** All usable nodes are banned for the same reason. */
  | { readonly is: 'banned'; readonly term: ScoreTerm; readonly ruledOut: readonly RuledOut[] }
  | { readonly is: 'failures'; readonly counts: readonly FailCountView[]; readonly ruledOut: readonly RuledOut[] }
  /** The resource had a hard or fatal failure, such as an invalid configuration or a missing agent. */
  | { readonly is: 'hard-failure'; readonly failure: Failure | null }
  | { readonly is: 'ruled-out'; readonly ruledOut: readonly RuledOut[] }
  /** The resource is colocated with another that cannot run anywhere. */
  | { readonly is: 'without-primary'; readonly other: string; readonly constraint: string | null }
  /** An action that is ordered before the resource's action cannot run. */
  | { readonly is: 'waits-for'; readonly other: string; readonly task: string }
  /** Too few of the resources ordered first (a set, or a clone with clone-min) can run. */
  | { readonly is: 'waits-for-enough' }
  | { readonly is: 'waits-for-fencing'; readonly node: string }
  /** The resource has not been probed on every node yet. */
  | { readonly is: 'waits-for-probe'; readonly node: string }
  /** No node has enough free utilization capacity for the resource. */
  | { readonly is: 'no-capacity' }
  | { readonly is: 'unknown'; readonly reason: string | null };

/** Why a healthy resource is restarted: its parameters changed, or an ordering constraint requires it. */
export type Restart =
  { readonly by: 'definition' } | { readonly by: 'ordering'; readonly other: string; readonly task: string };

/**
 * A node on which the resource is active and that must be fenced. `resource` names the failed resource that caused
 * this, if any.
 */
export interface Fencing {
  readonly node: string;
  readonly by: 'loss' | 'failure' | 'request' | 'ticket' | 'quorum';
  readonly resource: string | null;
}

export interface Outcome {
  /** The resource that `why` refers to. For a group, this is the first member that is failed, blocked or stopped. */
  readonly about: string;
  /** The names of the nodes on which the resource is currently active. */
  readonly running: readonly string[];
  readonly promoted: boolean;
  /** The node that the resource is assigned to; null if it will be stopped. */
  readonly next: string | null;
  /** The pending operation, such as `start` or `stop`. */
  readonly pending: string | null;
  readonly failed: boolean;
  readonly why: Why;
  readonly restart: Restart | null;
  readonly fencings: readonly Fencing[];
}

export type ConstraintView =
  | {
      readonly kind: 'location';
      readonly id: string;
      readonly resource: string;
      /** The constraint's node; null if a rule selects the nodes. */
      readonly node: string | null;
      readonly score: string;
      readonly rule: string | null;
      readonly promotedOnly: boolean;
    }
  | {
      readonly kind: 'colocation';
      readonly id: string;
      readonly resource: string;
      readonly other: string;
      readonly score: string;
      readonly role: string | null;
      readonly otherRole: string | null;
    }
  | {
      readonly kind: 'order';
      readonly id: string;
      readonly first: string;
      readonly firstAction: string;
      readonly then: string;
      readonly thenAction: string;
      readonly optional: boolean;
    }
  | { readonly kind: 'ticket'; readonly id: string; readonly ticket: string; readonly granted: boolean }
  | {
      readonly kind: 'set';
      readonly id: string;
      readonly of: 'colocation' | 'order' | 'location' | 'ticket';
      readonly sets: readonly (readonly string[])[];
    };

/** An action that the scheduler requires, which may be blocked. */
export interface PlannedAction {
  readonly resource: string;
  readonly task: string;
  readonly node: string | null;
  readonly possible: boolean;

  /** The resource whose unrunnable action blocks this one. */
  readonly blockedBy: string | null;
}

export interface ResourceExplanation {
  readonly id: string;
  readonly variant: 'primitive' | 'group' | 'clone' | 'bundle';
  /** The agent's name, such as `ocf:heartbeat:IPaddr2`; null if the resource has no single agent, as with a group. */
  readonly agent: string | null;
  /** The ids of the resource's ancestors, outermost first. */
  readonly parents: readonly string[];
  readonly parts: readonly string[];
  /** The ids of the resource's primitives without instance numbers, as they appear in the history. */
  readonly primitives: readonly string[];
  readonly outcome: Outcome;
  /** The resource that `scores` belongs to. For a group this is the first member, which determines its node. */
  readonly scoresOf: string;
  readonly scores: readonly NodeScore[];
  /** Promotion scores of a promotable clone's instances. */
  readonly promotion: readonly ExplainedScore[];
  readonly constraints: readonly ConstraintView[];
  readonly failures: readonly Failure[];
  readonly failCounts: readonly FailCountView[];
  readonly planned: readonly PlannedAction[];
}
