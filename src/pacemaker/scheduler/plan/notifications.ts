/** Creates the `notify` operations of a clone's instances before and after each phase. */

import type { Clone, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import type { Phase } from '../model/task';
import { cloneOf, primitivesOf } from '../model/tree';
import { type Action, isCancellation } from './action';
import type { Draft } from './draft';
import { describeNotification, phasesOf } from './milestones';
import { notificationVariables } from './notification-variables';
import { notificationTasks } from './phases';

/** The two pseudo-actions that enclose one round of notifications. */
interface Round {
  readonly begin: Action;
  readonly end: Action;
}

export function addNotifications(draft: Draft, clone: Clone): void {
  const variables = notificationVariables(draft, clone);
  for (const phase of phasesOf(clone)) {
    if (phase !== 'stop' && variables[`notify_${phase}_resource`] === ' ') continue;
    const [pre, preDone, post, postDone] = notificationTasks(phase).map((task) => draft.find(clone, task) as Action);
    const before = { begin: pre as Action, end: preDone as Action };
    const after = { begin: post as Action, end: postDone as Action };
    for (const instance of primitivesOf(clone)) {
      addVariables(draft, instance, phase, variables);
      for (const { node, isBefore, isAfter } of notificationTargets(draft, instance, phase)) {
        if (isBefore) notify(draft, instance, node, before, variables);
        if (isAfter) notify(draft, instance, node, after, variables);
      }
    }
  }
}

/** Adds the notification variables to the instance's own start, stop, promote or demote action. */
function addVariables(draft: Draft, instance: Primitive, phase: Phase, variables: Record<string, string>): void {
  for (const action of draft.all(instance, phase))
    if (action.required.holds && action.node) action.meta = { ...variables, ...action.meta };
}

/** The nodes on which an instance is notified before or after a phase. Only an active instance is notified. */
function notificationTargets(
  draft: Draft,
  instance: Primitive,
  phase: Phase,
): { node: Node; isBefore: boolean; isAfter: boolean }[] {
  if (phase === 'stop' || phase === 'demote') {
    const stop = draft.find(instance, 'stop');
    const isAfter = phase === 'demote' || !stop?.required.holds;
    const isFenced = (node: Node) => stop?.pseudo === true && (draft.unclean.has(node) || node.needsReset);
    return instance.status.activeOn
      .filter((node) => !isFenced(node))
      .map((node) => ({ node, isBefore: true, isAfter }));
  }
  const { node, role } = draft.target(instance);
  if (!node || role === Role.Stopped) return [];
  const start = draft.find(instance, 'start');
  if (start && node.connection && draft.find(node.connection, 'start')?.blocked.holds) return [];
  return [{ node, isBefore: phase === 'promote' || !start?.required.holds, isAfter: true }];
}

function notify(
  draft: Draft,
  instance: Primitive,
  node: Node,
  { begin, end }: Round,
  variables: Record<string, string>,
): void {
  if (!draft.placement.isOnline(node) || begin.blocked.holds) return;
  const { notify_type: type, notify_operation: phase } = begin.meta as {
    notify_type: 'pre' | 'post';
    notify_operation: Phase;
  };
  const action = draft.operation(
    instance,
    `${type}_notify_${phase}`,
    node,
    begin.required.holds ? { kind: 'required', other: begin, source: null } : null,
  );
  action.operation = 'notify';
  action.meta = { ...variables, ...begin.meta, ...action.meta };
  draft.link(begin, action);
  draft.link(action, end);
  if (type !== 'post') return;
  for (const monitor of draft.actionsOf(instance))
    if (monitor.intervalMs > 0 && !isCancellation(monitor)) draft.link(end, monitor);
}

/** Sends post-stop notifications to the other instances once fencing has stopped an instance. */
export function notifyOfFencing(draft: Draft, lost: Primitive, fencing: Action): void {
  const clone = cloneOf(lost);
  if (!clone) return;
  const [begin, end] = (['post', 'confirmed-post'] as const).map((type) => {
    const milestone = draft.event(lost, `${type}_notify_stonith`, null, true);
    describeNotification(milestone, 'stop', 'post');
    milestone.required.assert({ kind: 'required', other: fencing, source: null });
    return milestone;
  }) as [Action, Action];
  draft.link(fencing, begin);
  draft.link(begin, end);
  const variables = { notify_stop_resource: lost.id, notify_stop_uname: fencing.node?.name ?? '' };
  for (const instance of primitivesOf(clone)) {
    for (const phase of phasesOf(clone)) addVariables(draft, instance, phase, variables);
    for (const { node, isAfter } of notificationTargets(draft, instance, 'stop'))
      if (isAfter) notify(draft, instance, node, { begin, end }, variables);
  }
}
