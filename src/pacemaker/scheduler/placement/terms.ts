/** The kinds of term that make up a node score. */

import type { Node } from '../model/resource';
import { addScores } from '../model/score';

export type TermKind =
  /** The node's own `score` attribute. */
  | 'node'
  /** A location constraint, whose id is in `from`. */
  | 'location'
  | 'health'
  | 'stickiness'
  /** A colocation with the primary `other`. `from` is the constraint's id. */
  | 'colocation'
  /** The implicit colocation with the previous group member, `other`. */
  | 'group'
  /** The node preferences of the colocation dependent `other`. `from` is the constraint's id. */
  | 'wishes'
  /** An unmanaged resource is pinned to its current node. */
  | 'unmanaged'
  /** The resource has reached migration-threshold on the node. */
  | 'failures'
  /** The resource failed to stop on the node, or an operation's on-fail bans it. */
  | 'failed-operation'
  /** A failure that trying again won't fix: a wrong configuration, a missing agent. */
  | 'hard-failure'
  | 'target-role'
  | 'ticket'
  /** The resource is locked to a node that was shut down. */
  | 'shutdown-lock'
  /** A constraint with resource-discovery=exclusive allows only other nodes. */
  | 'discovery'
  /** The clone has reached clone-max. */
  | 'clone-max'
  /** The node has reached clone-node-max, or the clone cannot use it. */
  | 'clone-node-max'
  /** The promotion score that the agent set for the node. */
  | 'promotion'
  /** The node lacks the required utilization capacity. */
  | 'utilization'
  /** The resource is active on several nodes, and multiple-active is stop_only. */
  | 'multiple-active'
  /** The resource is no longer configured. */
  | 'orphan'
  /** A restriction on which resources may or must run on remote and guest nodes. */
  | 'remote';

export interface Source {
  readonly kind: TermKind;
  /** The id of a constraint, or the key of an operation. */
  readonly from: string | null;
  /** The other resource involved, such as a colocation's primary. */
  readonly other: string | null;
}

export interface ScoreTerm extends Source {
  readonly value: number;
  /** Whether this term replaces the score instead of adding to it, which makes earlier terms irrelevant. */
  readonly replaces: boolean;
}

export interface Score {
  /** The scored node. It is null only in the promotion score of an unassigned instance. */
  readonly node: Node | null;
  readonly value: number;
  readonly terms: readonly ScoreTerm[];
}

export const source = (kind: TermKind, from: string | null = null, other: string | null = null): Source => ({
  kind,
  from,
  other,
});

/** Adds up score terms in order. The order matters because score addition saturates. */
export const sumOfTerms = (terms: readonly ScoreTerm[]): number =>
  terms.reduce((sum, { value, replaces }) => (replaces ? value : addScores(sum, value)), 0);
