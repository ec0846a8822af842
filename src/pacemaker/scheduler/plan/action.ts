/** The types of a plan: actions, the orderings between them, and the causes of their being required or blocked. */

import type { FenceCause, Node, Resource } from '../model/resource';
import type { Task } from '../model/task';
import type { Fact } from './solver';

/** What an ordering implies besides "first finishes before next begins". See README.md. */
export type Implication =
  /** If the first action is required, the next action is required too. */
  | 'triggers'
  /** If the next action is required, the first action is required too. */
  | 'demands'
  /** The first action's resource must be down while the next one stops, so it cannot migrate unless both do. */
  | 'yields'
  /** If the first action is blocked, the next action is blocked too. */
  | 'gates'
  /** Like `gates`, except that a resource that is already running is not affected. */
  | 'defers'
  /** The first action is a stop, which becomes required if the next action is required or blocked. */
  | 'restarts'
  /** If the next action is required, the pseudo-action before it appears in the graph. */
  | 'opens'
  /** If the first action is required, the pseudo-action after it appears in the graph. */
  | 'closes'
  /** The next action waits for a required first action even if that cannot run, which stalls the transition. */
  | 'insists';

/** Why a node is fenced or unfenced, whether found in its status or during planning. */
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
        // Causes of being blocked:
        | 'not-planned'
        | 'unmanaged'
        | 'node-offline'
        | 'node-pending'
        | 'node-unclean'
        | 'no-quorum'
        | 'quorum-freeze'
        /** A cause of either: a collective's pseudo-action follows its members' actions. */
        | 'members';
    }
  | { readonly kind: 'fencing'; readonly why: FencingCause }
  | {
      /** The cause is the action `other`, which is required, blocked, unable to migrate, or blocked and colocated. */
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
  /** Whether the ordering applies only to actions on the same node, because it vacates that node. */
  readonly sameNode: boolean;
}

export interface Action {
  /** The action's number, from 1 in creation order. Optional actions are numbered too. */
  readonly id: number;
  /** The action's name as in operation keys, except that a probe is `probe` rather than `monitor`. */
  readonly task: Task;
  readonly intervalMs: number;
  /** The action's resource. It is null for node and cluster actions, whose `task` is their whole key. */
  readonly resource: Resource | null;
  readonly node: Node | null;
  /** The name of the operation in the graph, where that is not the task: `cancel`, `notify`, `stonith`. */
  operation: string | null;
  /** Whether no agent runs: the action is a milestone, or fencing or a migration replaces it. */
  pseudo: boolean;
  /** Extra `CRM_meta_…` variables for the agent, besides the operation's configured ones. */
  meta: Readonly<Record<string, string>> | null;
  readonly required: Fact<Cause>;
  readonly blocked: Fact<Cause>;
  /** Holds if the action appears in the graph even though it is not required. */
  readonly shown: Fact<Cause>;
  inputs: Ordering[];
}

/** Whether the action will be executed: it is required and not blocked. */
export function runs(action: Action): boolean {
  return action.required.holds && !action.blocked.holds;
}

export function isCancellation(action: Action): boolean {
  return action.operation === 'cancel';
}

export function operationOf({ operation, task }: Action): string {
  return operation ?? (task === 'probe' ? 'monitor' : task);
}

/** An action's operation key, such as `web_monitor_10000`. `name` replaces the resource's id. */
export function keyOf({ resource, task, intervalMs }: Action, name = resource?.id): string {
  return resource ? `${name}_${task === 'probe' ? 'monitor' : task}_${intervalMs}` : task;
}

export function dropInputs(action: Action, isVoid: (ordering: Ordering) => boolean): void {
  action.inputs = action.inputs.filter((ordering) => !isVoid(ordering));
}
