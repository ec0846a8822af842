import type { HistoryEntry } from './history';
import type { Demand, FenceCause, Node, Primitive, Resource } from './resource';

interface AboutEntry {
  readonly resource: Primitive;
  readonly node: Node;
  readonly entry: HistoryEntry;
}

/** A condition that the scheduler reports to the administrator in its log. */
export type Finding =
  | ({ readonly kind: 'unexpected-result' } & AboutEntry)
  /** A failure bans the resource from this node, or from every node. */
  | ({ readonly kind: 'hard-failure'; readonly everywhere: boolean } & AboutEntry)
  /** A stop has failed, and there is no fencing to recover from that. */
  | ({ readonly kind: 'stop-failed-unfenced' } & AboutEntry)
  | ({ readonly kind: 'failure-expired' } & AboutEntry)
  /** A node is unclean. `possible` is false if fencing is disabled or lacks the necessary quorum. */
  | { readonly kind: 'fencing'; readonly node: Node; readonly cause: FenceCause; readonly possible: boolean }
  | {
      readonly kind: 'migration-threshold';
      readonly resource: Resource;
      readonly node: Node;
      readonly failures: number;
      readonly threshold: number;
    }
  | { readonly kind: 'multiple-active'; readonly resource: Primitive }
  | { readonly kind: 'active-orphan'; readonly resource: Primitive; readonly node: Node }
  | { readonly kind: 'fencing-scheduled' | 'fencing-impossible'; readonly node: Node }
  /** Unclean nodes are not fenced, because the prerequisite in `lacks` is missing. */
  | { readonly kind: 'fencing-withheld'; readonly lacks: 'fencing' | 'quorum' | 'resources' }
  /** A partition without quorum fences one of its own members. */
  | { readonly kind: 'fencing-without-quorum'; readonly node: Node }
  /** Fencing takes the place of a failed resource's stop. */
  | { readonly kind: 'implicit-stop'; readonly resource: Primitive; readonly node: Node }
  | { readonly kind: 'clean-up'; readonly demand: Demand }
  | { readonly kind: 'nowhere-to-run'; readonly resource: Primitive }
  /** The cluster uses a `no-quorum-policy` that the scheduler always logs. */
  | { readonly kind: 'quorum-policy'; readonly policy: 'ignore' | 'suicide' }
  /** An operation is required on an offline node. */
  | { readonly kind: 'node-offline'; readonly key: string; readonly node: Node }
  | { readonly kind: 'no-quorum' }
  /** A configuration problem, worded as by `crm_verify -V`, which prints `origin` before the message. */
  | {
      readonly kind: 'configuration';
      readonly level: 'error' | 'warning';
      readonly origin: string;
      readonly message: string;
    };
