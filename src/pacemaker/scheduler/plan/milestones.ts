/**
 * Milestones: the pseudo-actions that begin and end each phase of a group, clone or bundle. Their state follows the
 * members' actions.
 */

import type { Collective, Node, Resource } from '../model/resource';
import type { Phase } from '../model/task';
import { isPromotable } from '../model/tree';
import type { Action, Cause } from './action';
import type { Draft } from './draft';
import { END, notificationTasks, phaseOf } from './phases';
import { Fact, type Solver } from './solver';

const MEMBERS: Cause = { kind: 'members' };

export function phasesOf(resource: Collective): readonly Phase[] {
  const promotable = resource.kind === 'bundle' ? resource.clone?.promotable : isPromotable(resource);
  if (!promotable) return ['start', 'stop'];
  return resource.kind === 'group' ? ['start', 'stop', 'demote', 'promote'] : ['start', 'stop', 'promote', 'demote'];
}

export function addMilestones(draft: Draft, resource: Collective, phases: readonly Phase[]): void {
  for (const phase of phases) {
    for (const task of [phase, END[phase]]) draft.event(resource, task, null, true);
    if (resource.kind !== 'clone' || !resource.notify) continue;
    notificationTasks(phase).forEach((task, at) => {
      describeNotification(draft.event(resource, task, null, true), phase, at < 2 ? 'pre' : 'post');
    });
  }
}

/** Sets the operation and meta attributes of a notification pseudo-action, such as `confirmed-post_notify_running`. */
export function describeNotification(milestone: Action, phase: Phase, type: 'pre' | 'post'): void {
  const [keyType = '', keyOperation = ''] = milestone.task.split('_notify_');
  milestone.operation = keyType === type ? 'notify' : 'notified';
  milestone.meta = {
    notify_type: type,
    notify_operation: phase,
    notify_key_type: keyType,
    notify_key_operation: keyOperation,
  };
}

/** The children that take part in a collective's phase. A bundle starts and stops through its containers. */
export function partsIn(resource: Collective, phase: Phase): readonly Resource[] {
  if (resource.kind !== 'bundle') return resource.children;
  if (phase === 'promote' || phase === 'demote') return resource.clone?.children ?? [];
  return resource.replicas.map((replica) => replica.container);
}

/**
 * The state of an action as seen by the actions ordered after it. A clone's or bundle's action is required if any
 * instance's is, and blocked if all are.
 */
export class EffectiveStates {
  readonly #needs = new Map<Action, Map<Node | null, Fact<Cause>>>();
  readonly #obstacles = new Map<Action, Fact<Cause>>();

  constructor(
    private readonly draft: Draft,
    private readonly solver: Solver<Cause>,
  ) {}

  /** Adds the rules that derive a collective pseudo-action's required and blocked state from its members. */
  define(milestone: Action): void {
    const members = this.#membersOf(milestone);
    if (!members) return;
    const { solver } = this;
    solver.addTally(
      members.map((each) => each.required),
      1,
      milestone.required,
      MEMBERS,
    );
    // For a cloned group, the start and pre-notification pseudo-actions stay runnable even if every instance is
    // blocked.
    const isEarly = milestone.task === 'start' || milestone.task.includes('pre_notify');
    if (isEarly && members[0]?.resource?.kind === 'group') return;
    if (milestone.resource?.kind !== 'group')
      solver.addTally([this.obstacle(milestone)], 1, milestone.blocked, MEMBERS);
    else if (phaseOf(milestone.task) !== milestone.task)
      solver.addTally(
        members.map((each) => each.blocked),
        1,
        milestone.blocked,
        MEMBERS,
      );
  }

  /** The fact that an action is required. If `from` is given, only the instances on that node count. */
  need(action: Action, from: Node | null): Fact<Cause> {
    if (!isReplicated(action.resource)) return action.required;
    const byNode = this.#needs.get(action) ?? new Map<Node | null, Fact<Cause>>();
    this.#needs.set(action, byNode);
    let fact = byNode.get(from);
    if (!fact) {
      fact = new Fact();
      byNode.set(from, fact);
      const members: Action[] = [];
      for (const member of this.#membersOf(action, from ?? undefined) ?? [])
        members.push(...((from && this.#membersOf(member, from)) || [member]));
      this.solver.addTally(
        members.map((each) => each.required),
        1,
        fact,
        MEMBERS,
      );
    }
    return fact;
  }

  obstacle(action: Action): Fact<Cause> {
    if (!isReplicated(action.resource)) return action.blocked;
    let fact = this.#obstacles.get(action);
    if (!fact) {
      fact = new Fact();
      this.#obstacles.set(action, fact);
      const members = this.#membersOf(action) ?? [];
      this.solver.addTally(
        members.map((each) => each.blocked),
        members.length,
        fact,
        MEMBERS,
      );
    }
    return fact;
  }

  #membersOf({ resource, task }: Action, node?: Node): Action[] | null {
    if (!resource || resource.kind === 'primitive') return null;
    const phase = phaseOf(task);
    if (!phase) return null;
    const { draft } = this;
    const ofGroups = task.endsWith(END[phase]) ? END[phase] : phase;
    const members: Action[] = [];
    for (const part of partsIn(resource, phase)) {
      const action = part.kind === 'primitive' ? draft.find(part, phase, node) : draft.find(part, ofGroups);
      if (action) members.push(action);
    }
    return members;
  }
}

export function isReplicated(resource: Resource | null): resource is Exclude<Collective, { kind: 'group' }> {
  return resource?.kind === 'clone' || resource?.kind === 'bundle';
}
