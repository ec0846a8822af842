/** The parts of a plan: actions, the orderings between them, and the causes of what is concluded about them. */

import type { FenceCause, Node, Resource } from '../model/resource';
import type { Fact } from './solver';

/** What an ordering passes on, beyond "first finishes before next begins". See README.md. */
export type Implication =
  /** First is required, so next is. */
  | 'triggers'
  /** Next is required, so first is. */
  | 'demands'
  /** First has to be down while next stops, so it cannot migrate instead, unless next does too. */
  | 'yields'
  /** First is blocked, so next is. */
  | 'gates'
  /** Like `gates`, but what is running already goes on running. */
  | 'defers'
  /** First is a stop that next cannot do without, whether next is to run or turns out to be blocked. */
  | 'restarts'
  /** Next is required, so the milestone before it appears in the graph. */
  | 'opens'
  /** First is required, so the milestone after it appears in the graph. */
  | 'closes'
  /** Nothing, but next waits for a required first even if that cannot run. The transition then stalls. */
  | 'insists';

/** Why a node is fenced or unfenced: its state says so, or planning has found it out. */
export type FencingCause =
  | FenceCause
  | { readonly kind: 'unclean' | 'guest-unclean' | 'stranded-resources' | 'unprobed-resources' | 'no-connection' }
  | { readonly kind: 'device-redefined' | 'device-changed' | 'device-reloaded' }
  | { readonly kind: 'never-unfenced'; readonly before: Action };

/** Why an action is required or blocked. */
export type Cause =
  | {
      readonly kind: // Required:
        | 'placement'
        | 'nowhere-to-run'
        | 'failure'
        | 'multiple-active'
        | 'definition-changed'
        | 'state-unknown'
        | 'not-monitored'
        | 'obsolete'
        | 'pending'
        | 'shutdown'
        | 'routine'
        // Blocked:
        | 'not-planned'
        | 'unmanaged'
        | 'node-offline'
        | 'node-pending'
        | 'node-unclean'
        | 'no-quorum'
        | 'quorum-freeze'
        /** Either: a milestone goes by the actions that it stands for. */
        | 'members';
    }
  | { readonly kind: 'fencing'; readonly why: FencingCause }
  | {
      /** `other` is required, is blocked, cannot be replaced by a migration, or is blocked and colocated. */
      readonly kind: 'required' | 'blocked' | 'no-migration' | 'colocation';
      readonly other: Action;
      /** The id of the constraint; null for an ordering that is built in. */
      readonly source: string | null;
    };

export interface Ordering {
  readonly first: Action;
  readonly next: Action;
  readonly implies: readonly Implication[];
  readonly source: string | null;
  /** It makes room on a node, and has no meaning between different nodes. */
  readonly sameNode: boolean;
}

export interface Action {
  /** From 1, in the order of creation. Actions that turn out not to be needed have numbers too. */
  readonly id: number;
  /** As in operation keys, except that a probe is `probe`. */
  readonly task: string;
  readonly intervalMs: number;
  /** Null for what concerns a node or the cluster. Its `task` is then its whole key. */
  readonly resource: Resource | null;
  readonly node: Node | null;
  /** The name of the operation in the graph, where that is not the task: `cancel`, `notify`, `stonith`. */
  operation: string | null;
  /** No agent runs: it is a milestone, or fencing or a migration has done its work. */
  pseudo: boolean;
  /** What the agent gets as `CRM_meta_…`, beyond the operation's settings. */
  meta: Readonly<Record<string, string>> | null;
  readonly required: Fact<Cause>;
  readonly blocked: Fact<Cause>;
  /** It is in the graph even if it is not required. */
  readonly shown: Fact<Cause>;
  inputs: Ordering[];
}

/** The action will be carried out. */
export function runs(action: Action): boolean {
  return action.required.holds && !action.blocked.holds;
}

export function isCancellation(action: Action): boolean {
  return action.operation === 'cancel';
}

export function operationOf({ operation, task }: Action): string {
  return operation ?? (task === 'probe' ? 'monitor' : task);
}

/** `web_monitor_10000`; `name` replaces the resource's id. */
export function keyOf({ resource, task, intervalMs }: Action, name = resource?.id): string {
  return resource ? `${name}_${task === 'probe' ? 'monitor' : task}_${intervalMs}` : task;
}

export function dropInputs(action: Action, isVoid: (ordering: Ordering) => boolean): void {
  action.inputs = action.inputs.filter((ordering) => !isVoid(ordering));
}
