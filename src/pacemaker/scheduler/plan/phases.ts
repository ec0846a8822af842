/**
 * The phases of a group, clone or bundle. Pseudo-actions mark the beginning and end of each, and notifications may
 * surround it.
 */

import type { Resource } from '../model/resource';
import type { NotificationTask, Phase, PhaseEnd, Task } from '../model/task';
import type { Action } from './action';

/** The pseudo-action that ends each phase. The one that begins a phase has the phase's own name. */
export const END: Readonly<Record<Phase, PhaseEnd>> = {
  start: 'running',
  stop: 'stopped',
  promote: 'promoted',
  demote: 'demoted',
};

export const isPhase = (task: Task): task is Phase => Object.hasOwn(END, task);

type NotificationTasks = readonly [NotificationTask, NotificationTask, NotificationTask, NotificationTask];

/** The four notification pseudo-actions of a phase, in execution order. */
export const notificationTasks = (phase: Phase): NotificationTasks => NOTIFICATION_TASKS[phase];

const NOTIFICATION_TASKS = Object.fromEntries(
  (Object.entries(END) as [Phase, PhaseEnd][]).map(([phase, end]): [Phase, NotificationTasks] => [
    phase,
    [`pre_notify_${phase}`, `confirmed-pre_notify_${phase}`, `post_notify_${end}`, `confirmed-post_notify_${end}`],
  ]),
) as Record<Phase, NotificationTasks>;

const PHASE_OF = new Map<Task, Phase>(
  (Object.keys(END) as Phase[]).flatMap((phase) =>
    [phase, END[phase], ...notificationTasks(phase)].map((task) => [task, phase] as const),
  ),
);

export const phaseOf = (task: Task): Phase | undefined => PHASE_OF.get(task);

interface Finder {
  find(resource: Resource | null, task: Task): Action | undefined;
}

/** The last pseudo-action of the phase that `begin` starts, including any notifications. */
export function lastMilestone(plan: Finder, begin: Action): Action {
  const { resource, task } = begin;
  if (!isPhase(task)) return begin;
  return plan.find(resource, notificationTasks(task)[3]) ?? plan.find(resource, END[task]) ?? begin;
}

/** Whether a resource is `whole` or one of its descendants. */
export function isPartOf(resource: Resource | null, whole: Resource): boolean {
  for (let each = resource; each; each = each.parent) if (each === whole) return true;
  return false;
}

/** The outermost group or clone around a resource, or the resource itself. A bundle doesn't count. */
export function outermost(resource: Resource): Resource {
  return resource.parent && resource.parent.kind !== 'bundle' ? outermost(resource.parent) : resource;
}
