import type { Translated } from '../../text/translated';
import type { ClientSymptom } from '../clients/workload';
import type { Cause, Command } from '../diagnosis/cause';
import type { Problem } from '../judge/problem';
import type { ReviewFinding } from '../review/rule';
import type { UnprotectedDependency } from './dependencies';

/** What went wrong in a scenario. Nodes are named by their machines. */
export type StressSymptom =
  /** The service, or only its member `resource`, is down before any fault. */
  | { readonly kind: 'not-running'; readonly service: string; readonly resource?: string }
  /** The service doesn't come back. With `resource`, only that member is missing, and clients still get their answers. With `outageMs`, it comes back, but after more than five minutes. */
  | { readonly kind: 'not-recovered'; readonly service: string; readonly resource?: string; readonly outageMs?: number }
  /** The service runs on `machine` and answers, but with an error or with other content. */
  | {
      readonly kind: 'wrong-answer';
      readonly service: string;
      readonly machine: string;
      readonly problem: Problem;
      readonly client?: string;
    }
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
  | ({ readonly kind: 'rule' } & Omit<ReviewFinding, 'kind' | 'text' | 'resource' | 'machine'>)
  /** The service runs on `machine`, but a client gets no answer. */
  | {
      readonly kind: 'unreachable';
      readonly service: string;
      readonly machine: string;
      readonly address: string;
      readonly port: number | null;
      readonly client?: string;
    }
  /** The resource fails to start or stop on the node in a planned step, such as a move or a reboot. Or a clone has failed there before any fault. */
  | { readonly kind: 'cannot-start' | 'cannot-stop'; readonly resource: string; readonly machine: string }
  /** A guest's live migration fails on `machine`, so the cluster stops and starts it instead. */
  | { readonly kind: 'cannot-migrate'; readonly resource: string; readonly machine: string }
  /** A partition with quorum has lost the node and has not fenced it. */
  | { readonly kind: 'not-fenced'; readonly machine: string }
  /** Fencing `target` cut the power of `machine`. */
  | { readonly kind: 'wrong-machine-fenced'; readonly target: string; readonly machine: string }
  /** The sides of a split would cut each other's power within 2 s. Not reported with `pcmk_delay_max`. */
  | { readonly kind: 'fence-race'; readonly machines: readonly string[] }
  /** A fenced side boots and fences the other. */
  | { readonly kind: 'fence-loop'; readonly machines: readonly string[] }
  /** A resource, an address, a non-cluster file system or a ticket (`what`) is active on several nodes. */
  | {
      readonly kind: 'active-twice';
      readonly isPromoted?: true;
      readonly what: string;
      readonly machines: readonly string[];
    }
  | ClientSymptom
  /** The copy used up its work budget, so nothing is known. */
  | { readonly kind: 'unfinished' };

/** Whether a finding is a cause itself, which was read from the cluster without any fault. */
export const isWeakness = ({ kind }: StressSymptom): boolean => kind === 'rule' || kind === 'unprotected-dependency';

/** The fields that say what a symptom is about. Counts and error messages vary with the scenario. */
const SUBJECT_FIELDS = ['kind', 'service', 'resource', 'what', 'target', 'machine'];

/** The same symptom has the same key in every scenario. That of a weakness is its key as a cause. */
export function symptomKey(symptom: StressSymptom): string {
  if (symptom.kind === 'rule')
    return symptom.subject === undefined ? symptom.rule : `${symptom.rule}:${symptom.subject}`;
  if (symptom.kind === 'unprotected-dependency') return `${symptom.kind}:${symptom.user}:${symptom.provider}`;
  return JSON.stringify(symptom, SUBJECT_FIELDS);
}

/** A cure has worked in a copy of the cluster. */
export interface Proof {
  readonly scenario: string;
  readonly title: Translated;
  /** The scenario was repeated. Otherwise the weakness was only looked for again. */
  readonly isReplay: boolean;
  /** It took the cures of the symptom's other causes too. */
  readonly isJoint: boolean;
  /** The keys of the weaknesses that were gone afterwards. */
  readonly removes: readonly string[];
  /** All that was typed, the cures of the other causes included. */
  readonly commands: readonly Command[];
  /** How many of the scenarios that had passed were played again with the cure, and passed. */
  readonly rechecked?: number;
}

/** A scenario that passed without a cure, and fails with it. */
export interface SideEffect {
  readonly scenario: string;
  readonly title: Translated;
  readonly text: Translated;
}

/** Without `proof`, a cause is only suspected. `effect` is the symptom that it leaves once the other causes are cured. */
export type Explanation = Cause & {
  readonly key?: string;
  readonly proof?: Proof;
  readonly effect?: Translated;
  /** Why the cure that removed the symptom is not offered. */
  readonly sideEffect?: SideEffect;
};

export type Finding = StressSymptom & {
  readonly text: Translated;
  readonly causes: readonly Explanation[];
  /** In a rehearsal: the stand-ins and assumptions that have a part in it. Otherwise, a wait that outlasted the test. */
  readonly dependsOn?: Translated;
};

/** Something that the cluster depends on and can't replace. Its loss is no fault of the cluster's configuration. */
export type SinglePoint =
  /** The iSCSI target that the shared disks depend on, also if it is on a node. */
  | { readonly kind: 'storage-server'; readonly machine: string }
  /** A node's only path to an iSCSI target. */
  | { readonly kind: 'storage-path'; readonly machine: string; readonly server: string }
  /**
   * A node's only link to the clients. `isShared`: corosync uses the same network, so the nodes can't tell which of them
   * has lost it.
   */
  | { readonly kind: 'uplink'; readonly machine: string; readonly network: string; readonly isShared: boolean };

export type SinglePointOfFailure = SinglePoint & { readonly text: Translated };
