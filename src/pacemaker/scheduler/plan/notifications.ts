/**
 * Creates the `notify` operations of clone instances. A transition is a timeline of announcements, and an instance
 * hears those that fall within one of its stays on a node.
 */

import type { Clone, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import type { Phase } from '../model/task';
import { cloneOf, isRemote, primitivesOf } from '../model/tree';
import { type Action, isCancellation, runs } from './action';
import type { Draft } from './draft';
import { describeNotification, phasesOf } from './milestones';
import { notificationVariables } from './notification-variables';
import { isPhase, notificationTasks } from './phases';

const TIMELINE = [
  'pre_notify_demote',
  'post_notify_demote',
  'pre_notify_stop',
  'post_notify_stop',
  'pre_notify_start',
  'post_notify_start',
  'pre_notify_promote',
  'post_notify_promote',
] as const;

/** A point on the timeline, named as the operation that delivers its announcement. */
type Moment = (typeof TIMELINE)[number];

/** The part of the timeline that an instance spends on a node. */
interface Stay {
  readonly instance: Primitive;
  readonly node: Node;
  readonly moments: readonly Moment[];
}

/** One piece of news, which is delivered between two pseudo-actions. */
interface Announcement {
  readonly moment: Moment;
  readonly begin: Action;
  readonly end: Action;
}

const span = (first: Moment, last: Moment) => TIMELINE.slice(TIMELINE.indexOf(first), TIMELINE.indexOf(last) + 1);

const isReachable = (draft: Draft, node: Node) => draft.placement.isOnline(node) && !draft.unclean.has(node);

/** Where an instance is found and where it ends up. If it is left running, the two stays join up. */
function staysOf(draft: Draft, instance: Primitive): Stay[] {
  const undergoes = (phase: Phase) => draft.all(instance, phase).some(({ required }) => required.holds);
  const early = span('pre_notify_demote', undergoes('stop') ? 'pre_notify_stop' : 'post_notify_stop');
  const late = span(undergoes('start') ? 'post_notify_start' : 'pre_notify_start', 'post_notify_promote');

  // No agent is left to listen where a fencing stands in for the stop.
  const stays = instance.status.activeOn
    .filter((node) => !(isRemote(node) && draft.find(instance, 'stop', node)?.pseudo))
    .map((node) => ({ instance, node, moments: early }));
  const { node, role } = draft.target(instance);
  const arrives = !undergoes('start') || draft.all(instance, 'start').some(runs);
  if (node && role > Role.Stopped && (arrives || !isRemote(node))) stays.push({ instance, node, moments: late });
  return stays;
}

/** The announcements around a phase that this transition makes. */
function announcementsOf(draft: Draft, clone: Clone, phase: Phase): Announcement[] {
  const milestones = notificationTasks(phase).map((task) => draft.find(clone, task));
  return (['pre', 'post'] as const).flatMap((type, at) => {
    const [begin, end] = milestones.slice(2 * at);
    return begin && end && runs(begin) ? { moment: `${type}_notify_${phase}` as const, begin, end } : [];
  });
}

type Variables = Readonly<Record<string, string>>;

/** Adds to an agent's environment. What a fencing has put there stays, so the agent sees only the lost instance stop. */
function tell(action: Action, variables: Variables): void {
  action.meta = { ...variables, ...action.meta };
}

/** The planned starts, stops, promotions and demotions of some instances. */
const changesOf = (draft: Draft, instances: readonly Primitive[]): Action[] =>
  instances.flatMap((each) => draft.actionsOf(each)).filter(({ task, required }) => isPhase(task) && required.holds);

/** Plans an operation for each pair of a stay and an announcement that meet. */
function deliver(
  draft: Draft,
  announcements: readonly Announcement[],
  stays: readonly Stay[],
  variables: Variables,
): void {
  for (const { instance, node, moments } of stays.filter((stay) => isReachable(draft, stay.node))) {
    const monitors = draft.actionsOf(instance).filter((action) => action.intervalMs > 0 && !isCancellation(action));
    for (const { moment, begin, end } of announcements.filter((each) => moments.includes(each.moment))) {
      const delivery = draft.operation(instance, moment, node, { kind: 'routine' });
      delivery.operation = 'notify';
      tell(delivery, { ...variables, ...begin.meta });
      draft.link(begin, delivery);
      draft.link(delivery, end);
      if (moment.startsWith('post')) for (const monitor of monitors) draft.link(end, monitor);
    }
  }
}

/** Announces each phase of a solved plan, and tells the agents what all the instances are doing. */
export function addNotifications(draft: Draft, clone: Clone): void {
  const instances = primitivesOf(clone);
  const stays = instances.flatMap((instance) => staysOf(draft, instance));
  const variables = notificationVariables(draft, clone);
  const changes = changesOf(draft, instances);
  for (const change of changes) tell(change, variables);

  // A change that cannot run is no news, but a stop is announced even then.
  const news = new Set(changes.filter((change) => runs(change) || change.task === 'stop').map(({ task }) => task));
  for (const phase of phasesOf(clone))
    if (news.has(phase)) deliver(draft, announcementsOf(draft, clone, phase), stays, variables);
}

/** Announces a lost instance as stopped as soon as its node is fenced, without waiting for the clone's stop phase. */
export function notifyOfFencing(draft: Draft, lost: Primitive, fencing: Action): void {
  const begin = draft.event(lost, 'post_notify_stonith', null, true);
  const end = draft.event(lost, 'confirmed-post_notify_stonith', null, true);
  for (const milestone of [begin, end]) {
    describeNotification(milestone, 'stop', 'post');
    milestone.required.assert({ kind: 'routine' });
  }
  draft.link(fencing, begin);
  draft.link(begin, end);

  const instances = primitivesOf(cloneOf(lost) ?? lost);
  const variables = { notify_stop_resource: lost.id, notify_stop_uname: fencing.node?.name ?? '' };
  for (const change of changesOf(draft, instances)) tell(change, variables);
  const stays = instances.flatMap((instance) => staysOf(draft, instance));
  deliver(draft, [{ moment: 'post_notify_stop', begin, end }], stays, variables);
}
