import type { Node, Primitive, Resource } from '../model/resource';
import type { Role } from '../model/role';
import type { Score } from './terms';

/** Where a primitive is to be after the transition. */
export interface Assignment {
  /** Null: nowhere. An unmanaged resource has the node on which it is active. */
  readonly node: Node | null;
  /** Stopped without a node; otherwise Started, or Unpromoted or Promoted in a promotable clone. */
  readonly role: Role;
}

/** The outcome of placement. Orderings play no part in it: a resource with a node may still be unable to start. */
export interface Placement {
  of(primitive: Primitive): Assignment;
  /** False for an instance that was left over once `clone-max` others had a node. */
  hadTurn(primitive: Primitive): boolean;
  /** The nodes that a resource and all its parts are placed on. */
  nodesOf(resource: Resource): readonly Node[];
  /** The primitives placed on a node, the last placed first. */
  placedOn(node: Node): readonly Primitive[];
  /** The top-level resources, in the order in which they had their turn. */
  readonly order: readonly Resource[];
  /** The final score of a resource on a node; undefined where the node is no candidate (in an opt-in cluster, say). */
  scoreOn(resource: Resource, node: Node): number | undefined;
  /** The nodes that have a score for a resource, banned ones included, by name. */
  candidates(resource: Resource): readonly Node[];
  /** Those that it had before any resource was placed. */
  firstCandidates(resource: Resource): readonly Node[];
  /** The same, best first. */
  ranking(resource: Resource): readonly Node[];
  /** Whether a node is to be up: a remote or guest node is once its connection is placed, a cluster node if it is online. */
  isOnline(node: Node): boolean;
  /** Whether a node is to go down: it was asked to, or it is a remote or guest node whose connection has no place. */
  isLeaving(node: Node): boolean;
  /** The scores by which a resource was placed, with their terms. */
  scoresOf(resource: Resource): readonly Score[];
  /** The score by which an instance was ranked for promotion. */
  promotionScoreOf(instance: Resource): Score | null;
  /** What `crm_simulate` prints for `--show-scores` and `--show-utilization`. */
  report(show: { readonly scores: boolean; readonly utilization: boolean }): string[];
}
