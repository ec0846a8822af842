import type { Translated } from '../../text/translated';
import type { ClientSymptom } from '../clients/workload';
import type { Cause } from '../diagnosis';
import type { Problem } from '../judge/problem';
import type { ReviewFinding } from '../review/rule';
import type { UnprotectedDependency } from './dependencies';

/** What went wrong in a scenario. Nodes are named by their machines. */
export type StressSymptom =
  /** The service is down before any fault. */
  | { readonly kind: 'not-running'; readonly service: string; readonly resource?: string }
  /** The service doesn't come back. With `resource`, only that member is missing, and clients still get their answers. */
  | { readonly kind: 'not-recovered'; readonly service: string; readonly resource?: string }
  /** The service runs on `machine` and answers, but with an error or with other content. */
  | { readonly kind: 'wrong-answer'; readonly service: string; readonly machine: string; readonly problem: Problem }
  /** The reboot of `machine`, which ran no service, interrupts the service. */
  | { readonly kind: 'disturbed'; readonly service: string; readonly machine: string }
  /** After its reboot, the node doesn't come back into the cluster by itself. */
  | { readonly kind: 'not-rejoined'; readonly machine: string }
  /** After its reboot, the cluster won't put a service on a node that could have it before. */
  | { readonly kind: 'not-taken-over'; readonly service: string; readonly machine: string }
  /** The node is fenced, or resets itself, although no fault has touched it. A dead storage or locking resource may fence its node. */
  | { readonly kind: 'healthy-node-fenced'; readonly machine: string }
  /** A resource (`user`) uses another (`provider`), and `lacks` a colocation or an order. */
  | ({ readonly kind: 'unprotected-dependency' } & UnprotectedDependency)
  /** The `rule` of the configuration review is broken. `key` names the rule and its subject. */
  | ({ readonly kind: 'rule' } & Omit<ReviewFinding, 'text'>)
  /** The service runs on `machine`, but a client gets no answer. */
  | {
      readonly kind: 'unreachable';
      readonly service: string;
      readonly machine: string;
      readonly address: string;
      readonly port: number | null;
    }
  /** The resource fails to start or stop on the node when its service is moved. */
  | { readonly kind: 'cannot-start' | 'cannot-stop'; readonly resource: string; readonly machine: string }
  /** The cluster has lost the node and has not fenced it. */
  | { readonly kind: 'not-fenced'; readonly machine: string }
  /** Fencing `target` cut the power of `machine`. */
  | { readonly kind: 'wrong-machine-fenced'; readonly target: string; readonly machine: string }
  /** The sides of a split would cut each other's power within 2 s. Not reported with `pcmk_delay_max`. */
  | { readonly kind: 'fence-race'; readonly machines: readonly string[] }
  /** A fenced side boots and fences the other. */
  | { readonly kind: 'fence-loop'; readonly machines: readonly string[] }
  /** A resource, a non-cluster file system or a ticket (`what`) is active on several nodes. */
  | { readonly kind: 'active-twice'; readonly what: string; readonly machines: readonly string[] }
  | ClientSymptom
  /** The copy used up its work budget, so nothing is known. */
  | { readonly kind: 'unfinished' };

/** A cause that lies in the cluster's design. */
export interface Flaw {
  readonly kind:
    | 'no-monitor'
    | 'rare-monitor'
    | 'not-enabled'
    | 'even-split'
    | 'not-colocated'
    | 'simultaneous-fencing'
    | 'no-wait-for-all'
    | 'quorum-ignored'
    | 'different-disks'
    | 'local-content'
    | 'short-timeout';
  readonly text: Translated;
}

/** A cause of a symptom: from the diagnosis, a flaw, a broken rule or an unprotected dependency. */
export type Explanation = (
  | Cause
  | Flaw
  | { readonly kind: ReviewFinding['rule'] | 'unprotected-dependency'; readonly text: Translated }
) & {
  /** The finding that says the same or lies behind it: a rule's `key`, or the English text of a dependency. */
  readonly key?: string;
};

/** Causes that are themselves the effect of something else. */
const INTERMEDIATE = [
  'no-quorum',
  'machine-down',
  'fail-count',
  'device-unavailable',
  'agent-failed',
  'blocked',
  'colocated',
];

export const isDefinite = ({ kind }: Explanation): boolean => !INTERMEDIATE.includes(kind);

export type Finding = StressSymptom & {
  readonly text: Translated;
  readonly causes: readonly Explanation[];
  /** In a rehearsal: the stand-ins and assumptions that have a part in it. */
  readonly dependsOn?: Translated;
};

/** Something that the cluster depends on and can't replace. Its loss is no fault of the cluster's configuration. */
export type SinglePoint =
  /** The only iSCSI target, also if it is on a node. */
  | { readonly kind: 'storage-server'; readonly machine: string }
  /** A node's only path to an iSCSI target. */
  | { readonly kind: 'storage-path'; readonly machine: string; readonly server: string }
  /**
   * A node's only link to the clients. `isShared`: corosync uses the same network, so the nodes can't tell which of them
   * has lost it.
   */
  | { readonly kind: 'uplink'; readonly machine: string; readonly network: string; readonly isShared: boolean };

export type SinglePointOfFailure = SinglePoint & { readonly text: Translated };
