/** Where each point of a score comes from. */

import type { Node } from '../model/resource';
import { addScores } from '../model/score';

export type TermKind =
  /** The node's own `score` attribute. */
  | 'node'
  /** `from` is the constraint. */
  | 'location'
  | 'health'
  | 'stickiness'
  /** To be with, or apart from, `other`; `from` is the constraint. */
  | 'colocation'
  /** To be with the member of its group before it, `other`. */
  | 'group'
  /** What `other`, which depends on this resource, would like; `from` is the constraint. */
  | 'wishes'
  /** It stays where it is. */
  | 'unmanaged'
  /** migration-threshold is reached there. */
  | 'failures'
  /** It failed to stop there, or an operation's on-fail bans it. */
  | 'failed-operation'
  /** A failure that trying again won't fix: a wrong configuration, a missing agent. */
  | 'hard-failure'
  | 'target-role'
  | 'ticket'
  /** It waits for the node that was shut down. */
  | 'shutdown-lock'
  /** resource-discovery=exclusive names other nodes. */
  | 'discovery'
  /** The clone has all the instances that it may have. */
  | 'clone-max'
  /** The node has all the instances that it may have, or can't be used by the clone. */
  | 'clone-node-max'
  /** The score for promotion that the agent gave the node. */
  | 'promotion'
  /** The node lacks the capacity. */
  | 'utilization'
  /** Active on several nodes, and multiple-active says that it is to be stopped. */
  | 'multiple-active'
  /** Not configured any more. */
  | 'orphan'
  /** What may run on remote and guest nodes, and what has to. */
  | 'remote';

export interface Source {
  readonly kind: TermKind;
  /** The id of a constraint, or the key of an operation. */
  readonly from: string | null;
  /** The other resource that is concerned. */
  readonly other: string | null;
}

export interface ScoreTerm extends Source {
  readonly value: number;
  /** The terms before it are void: the score was set, not added to. */
  readonly replaces: boolean;
}

export interface Score {
  /** Null only in the promotion score of an instance that has no node. */
  readonly node: Node | null;
  readonly value: number;
  readonly terms: readonly ScoreTerm[];
}

export const source = (kind: TermKind, from: string | null = null, other: string | null = null): Source => ({
  kind,
  from,
  other,
});

/** Sums saturate, so the order of the terms matters. */
export const sumOfTerms = (terms: readonly ScoreTerm[]): number =>
  terms.reduce((sum, { value, replaces }) => (replaces ? value : addScores(sum, value)), 0);
