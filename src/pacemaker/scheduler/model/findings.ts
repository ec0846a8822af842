import type { HistoryEntry } from './history';
import type { Demand, FenceCause, Node, Primitive, Resource } from './resource';

interface AboutEntry {
  readonly resource: Primitive;
  readonly node: Node;
  readonly entry: HistoryEntry;
}

/** What the scheduler has found that an administrator should hear of. Log lines are made of these. */
export type Finding =
  | ({ readonly kind: 'unexpected-result' } & AboutEntry)
  /** The result rules out this node, or every node. */
  | ({ readonly kind: 'hard-failure'; readonly everywhere: boolean } & AboutEntry)
  /** A stop has failed, and there is no fencing to recover from that. */
  | ({ readonly kind: 'stop-failed-unfenced' } & AboutEntry)
  | ({ readonly kind: 'failure-expired' } & AboutEntry)
  /** `possible` is false without fencing, or without the quorum for it. */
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
  /** Why unclean nodes stay unfenced. */
  | { readonly kind: 'fencing-withheld'; readonly lacks: 'fencing' | 'quorum' | 'resources' }
  /** A member of a partition without quorum is fenced by that partition. */
  | { readonly kind: 'fencing-without-quorum'; readonly node: Node }
  /** Fencing takes the place of a failed resource's stop. */
  | { readonly kind: 'implicit-stop'; readonly resource: Primitive; readonly node: Node }
  | { readonly kind: 'clean-up'; readonly demand: Demand }
  | { readonly kind: 'nowhere-to-run'; readonly resource: Primitive }
  /** A `no-quorum-policy` that is worth a reminder. */
  | { readonly kind: 'quorum-policy'; readonly policy: 'ignore' | 'suicide' }
  /** An operation is needed on a node that is gone. */
  | { readonly kind: 'node-offline'; readonly key: string; readonly node: Node }
  | { readonly kind: 'no-quorum' }
  /** In the words of `crm_verify -V`, which prints the `origin` in front. */
  | {
      readonly kind: 'configuration';
      readonly level: 'error' | 'warning';
      readonly origin: string;
      readonly message: string;
    };
