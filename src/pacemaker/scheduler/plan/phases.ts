/** A collective resource goes through phases. Each has a milestone at either end, and maybe notifications around it. */

import type { Resource } from '../model/resource';
import type { Action } from './action';

export type Phase = 'start' | 'stop' | 'promote' | 'demote';

/** The milestone that ends each phase. The one that begins it has the phase's name. */
export const END: Readonly<Record<Phase, string>> = {
  start: 'running',
  stop: 'stopped',
  promote: 'promoted',
  demote: 'demoted',
};

export const isPhase = (task: string): task is Phase => Object.hasOwn(END, task);

/** The four milestones of a phase's notifications, in their order. */
export const notificationTasks = (phase: Phase): readonly [string, string, string, string] => NOTIFICATION_TASKS[phase];

const NOTIFICATION_TASKS = Object.fromEntries(
  Object.entries(END).map(([phase, end]) => [
    phase,
    [`pre_notify_${phase}`, `confirmed-pre_notify_${phase}`, `post_notify_${end}`, `confirmed-post_notify_${end}`],
  ]),
) as Record<Phase, [string, string, string, string]>;

const PHASE_OF = new Map(
  (Object.keys(END) as Phase[]).flatMap((phase) =>
    [phase, END[phase], ...notificationTasks(phase)].map((task) => [task, phase] as const),
  ),
);

export const phaseOf = (task: string): Phase | undefined => PHASE_OF.get(task);

interface Finder {
  find(resource: Resource | null, task: string): Action | undefined;
}

/** The milestone after which the phase that `begin` opens is over, notifications included. */
export function lastMilestone(plan: Finder, begin: Action): Action {
  const { resource, task } = begin;
  if (!isPhase(task)) return begin;
  return plan.find(resource, notificationTasks(task)[3]) ?? plan.find(resource, END[task]) ?? begin;
}

/** Whether a resource is `whole` or lies within it. */
export function isPartOf(resource: Resource | null, whole: Resource): boolean {
  for (let each = resource; each; each = each.parent) if (each === whole) return true;
  return false;
}

/** The outermost group or clone around a resource, or the resource itself. A bundle doesn't count. */
export function outermost(resource: Resource): Resource {
  return resource.parent && resource.parent.kind !== 'bundle' ? outermost(resource.parent) : resource;
}
