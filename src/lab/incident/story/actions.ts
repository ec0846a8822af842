/** Follows each decision from input to input, until it is carried out or given up. */

import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { Execution, Exit } from '../../../pacemaker/scheduler/model/history';
import { Role } from '../../../pacemaker/scheduler/model/role';
import type { LogFacts } from '../logs/facts';
import type { ActionEvent, Decision } from './events';

/** The operation that completes a decision for one primitive. */
export interface Goal {
  readonly resource: string;
  readonly task: string;
  readonly node: string;
}

export interface OpenAction extends Goal {
  readonly event: ActionEvent;
  /** The last success of the operation at the time of the decision, which a later one must differ from. */
  readonly previous: string;
}

const TASKS: Readonly<Partial<Record<Decision['verb'], string>>> = {
  Stop: 'stop',
  Demote: 'demote',
  Promote: 'promote',
  'Re-promote': 'promote',
  Migrate: 'migrate_from',
  Reload: 'reload-agent',
};

export function goalsOf({ verb, resources, from, to }: Decision): Goal[] {
  const node = (verb === 'Stop' || verb === 'Demote' ? from : to) ?? '';
  return resources.map((resource) => ({ resource, task: TASKS[verb] ?? 'start', node }));
}

export const goalKey = ({ resource, task, node }: Goal): string => `${resource} ${task} ${node}`;

const historiesOf = (cluster: Cluster, { resource, node }: Goal) =>
  (cluster.node(node)?.histories ?? []).filter((history) => history.resource.baseId === resource);

function lastSuccess(cluster: Cluster, goal: Goal) {
  const entry = historiesOf(cluster, goal)
    .flatMap(({ entries }) => entries)
    .findLast(
      ({ task, exit, execution }) => task === goal.task && exit === Exit.Success && execution === Execution.Done,
    );
  return { id: entry ? `${entry.callId} ${entry.changedAt}` : '', time: entry?.changedAt ?? null };
}

function isReached(cluster: Cluster, goal: Goal): boolean {
  const active = historiesOf(cluster, goal).find(({ resource }) =>
    resource.status.activeOn.some(({ name }) => name === goal.node),
  );
  if (goal.task === 'stop') return !active;
  if (goal.task === 'demote') return active?.role !== Role.Promoted;
  if (!active || active.failure?.entry.task === goal.task) return false;
  return goal.task !== 'promote' || active.role === Role.Promoted;
}

/** The time at which the logs report a goal as reached, within a span. */
export function loggedSuccess({ results }: LogFacts, goal: Goal, from: number, to: number): number | undefined {
  return results.find(
    ({ time, resource, operation, node, result }) =>
      time >= from && time <= to && result === 'ok' && goalKey({ resource, task: operation, node }) === goalKey(goal),
  )?.time;
}

export class ActionTracker {
  readonly #facts: LogFacts;
  /** The goals of each event that are still to be reached. */
  readonly #missing = new Map<ActionEvent, Set<OpenAction>>();

  constructor(facts: LogFacts) {
    this.#facts = facts;
  }

  /** A decision that only repeats an open one makes no new event. */
  advance(
    before: readonly OpenAction[],
    cluster: Cluster,
    decisions: readonly Decision[],
  ): { open: OpenAction[]; events: ActionEvent[] } {
    const time = cluster.now * 1000;
    const keyOf = (goal: Goal, { isBlocked }: Decision) => `${goalKey(goal)} ${isBlocked}`;
    const wanted = new Set(decisions.flatMap((decision) => goalsOf(decision).map((goal) => keyOf(goal, decision))));
    const open = before.filter((action) => this.#staysOpen(action, cluster, wanted.has(keyOf(action, action.event))));
    const known = new Set(open.map((action) => keyOf(action, action.event)));
    const events = decisions.flatMap((decision) => {
      const goals = goalsOf(decision).filter((goal) => !known.has(keyOf(goal, decision)));
      if (goals.length === 0) return [];
      const resources = goals.map(({ resource }) => resource);
      const event: ActionEvent = { kind: 'action', time, ...decision, resources, outcome: 'planned', doneAt: null };
      const actions = goals.map((goal) => ({ ...goal, event, previous: lastSuccess(cluster, goal).id }));
      if (!decision.isBlocked) this.#missing.set(event, new Set(actions));
      open.push(...actions);
      return [event];
    });
    return { open, events };
  }

  /** After the last input only the logs can tell. */
  finish(): void {
    for (const [event, actions] of this.#missing) {
      for (const action of event.outcome === 'planned' ? actions : []) {
        const logged = loggedSuccess(this.#facts, action, event.time, Number.POSITIVE_INFINITY);
        if (logged !== undefined) this.#reach(action, logged);
      }
    }
  }

  #staysOpen(action: OpenAction, cluster: Cluster, isWanted: boolean): boolean {
    const { event } = action;
    if (event.isBlocked) return isWanted;
    const success = lastSuccess(cluster, action);
    const isRecorded = success.id !== '' && success.id !== action.previous;
    const isPending = historiesOf(cluster, action).some(({ resource }) => resource.status.pending);
    if (!isRecorded && (isWanted || isPending)) return true;
    const logged = loggedSuccess(this.#facts, action, event.time, cluster.now * 1000 + 999);
    if (isRecorded) this.#reach(action, logged ?? (success.time && success.time * 1000));
    else if (logged !== undefined || isReached(cluster, action)) this.#reach(action, logged ?? null);
    else event.outcome = 'abandoned';
    return false;
  }

  #reach(action: OpenAction, time: number | null): void {
    const { event } = action;
    const missing = this.#missing.get(event);
    missing?.delete(action);
    if (time) event.doneAt = Math.max(event.doneAt ?? 0, time);
    if (missing?.size === 0) event.outcome = 'done';
  }
}
