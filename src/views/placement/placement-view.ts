import type { PlacementPart } from '../../course/placement-parts';

/** One summand of a score. */
export interface TermView {
  /** `resource`: what a colocation brings from another resource. `agent`: the agent's own promotion score. */
  readonly kind: 'preference' | 'attribute' | 'stickiness' | 'resource' | 'agent' | 'failures' | 'other';
  /** The node attribute, or the other resource. */
  readonly name?: string;
  readonly value: number;
}

/** How one node ranks for a resource. */
export interface ScoreView {
  readonly machine: string;
  /** As crm_simulate prints it. */
  readonly total: number;
  readonly terms: readonly TermView[];
  /** The node can't run resources now, whatever its score. */
  readonly isRuledOut: boolean;
  readonly isChosen: boolean;
}

/** The score with which a node lost a resource, although the stickiness was part of it. */
export interface LostScore {
  readonly machine: string;
  readonly total: number;
  readonly stickiness: number;
}

export interface RankingView {
  readonly resource: string;
  /** The scores decide where it is promoted, not where it runs. */
  readonly isPromotion: boolean;
  readonly scores: readonly ScoreView[];
  /** Only in a figure. */
  readonly lost?: LostScore;
  /** Only in a figure, all of whose frames share a scale: the score of the longest bar. */
  readonly fullScore?: number;
}

/** `from` is placed with `to`, or `to` is started or stopped after `from`. */
export interface ArrowView {
  readonly kind: 'with' | 'apart' | 'start' | 'stop';
  readonly from: string;
  readonly to: string;
  readonly isMandatory: boolean;
  /** Of a colocation. */
  readonly score?: number;
  /** The role in which the other resource is needed: a colocation's `to`, or an order's `from`. */
  readonly role?: 'promoted' | 'unpromoted';
}

/** Why a node may not run a resource, or not promote it. */
export type BanView =
  | { readonly kind: 'location' | 'promotion' | 'threshold'; readonly resource: string }
  /** One failure of this operation was enough. */
  | { readonly kind: 'failure'; readonly resource: string; readonly operation: string };

/** One utilization attribute of a node, against what the first service needs. */
export interface CapacityView {
  readonly name: string;
  readonly size: number;
  readonly used: number;
  /** What the first service needs, if the scheduler has refused the node for lack of it. */
  readonly refused: number;
}

/** Each optional field is present with its part. */
export interface NodeView {
  readonly machine: string;
  readonly hold?: 'standby' | 'maintenance';
  readonly bans?: readonly BanView[];
  /** The sum that priority-fencing-delay compares. */
  readonly priority?: number;
  /** Only in a figure: the priority that it had until it lost its resources. */
  readonly formerPriority?: number;
  /** Of the first service. The threshold is null if failures never move it. */
  readonly failures?: { readonly count: number; readonly threshold: number | null };
  readonly capacity?: CapacityView;
  /** Whether the hosts of the ping resource answer now, which the cluster may not know yet. */
  readonly hasUplink?: boolean;
  readonly startsAtBoot?: boolean;
  /** DRBD holds its writes until the peer is fenced. Only a figure remembers that it did so earlier. */
  readonly heldWrites?: 'now' | 'earlier';
}

/** A top-level resource that is neither a fence device nor a ping. */
export interface PlacedService {
  readonly id: string;
  readonly machines: readonly string[];
  /** Only in a figure: the machine that it has last left. */
  readonly left?: string;
}

/** The scheduler's reasons, as far as a figure or a lab is about them. */
export interface PlacementView {
  readonly parts: readonly PlacementPart[];
  readonly services: readonly PlacedService[];
  /** The primitives that are disabled, even if they have yet to stop. */
  readonly disabled: readonly string[];
  readonly nodes: readonly NodeView[];
  readonly arrows: readonly ArrowView[];
  readonly ranking?: RankingView;
  /** Only in a figure: the resources that have started and stopped since it began, in order. */
  readonly turns?: { readonly start: readonly string[]; readonly stop: readonly string[] };
}
