/**
 * Creates the `notify` operations of clone instances. A transition is a timeline of announcements, and an instance
 * hears those that fall within one of its stays on a node.
 */

import type { Clone, Node, Primitive } from '../model/resource';
import { Role } from '../model/role';
import type { NotificationTask, Phase } from '../model/task';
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
  /** Overrides the clone's variables, for news of a single instance. */
  readonly subject?: Variables;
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

/** The announcements that instances have stopped because their nodes were fenced. */
function lossesOf(draft: Draft, clone: Clone): Announcement[] {
  const losses = draft.stoppedByFencing.filter(({ resource }) => resource.notify && cloneOf(resource) === clone);
  return losses.map(({ resource, stop, fencing }) => {
    const subject = { notify_stop_resource: resource.id, notify_stop_uname: stop.node?.name ?? '' };
    tell(stop, subject);

    const milestoneAfter = (previous: Action, task: NotificationTask) => {
      const milestone = draft.event(resource, task, null, true);
      describeNotification(milestone, 'stop', 'post');
      milestone.required.assert({ kind: 'routine' });
      draft.link(previous, milestone);
      return milestone;
    };
    const begin = milestoneAfter(fencing, 'post_notify_stonith');
    return { moment: 'post_notify_stop', subject, begin, end: milestoneAfter(begin, 'confirmed-post_notify_stonith') };
  });
}

type Variables = Readonly<Record<string, string>>;

/** Adds to an agent's environment. An operation that delivers several announcements is named after the first. */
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
    for (const { moment, begin, end, subject } of announcements.filter((each) => moments.includes(each.moment))) {
      const delivery = draft.operation(instance, moment, node, { kind: 'routine' });
      delivery.operation = 'notify';
      tell(delivery, { ...variables, ...subject, ...begin.meta });
      draft.link(begin, delivery);
      draft.link(delivery, end);
      if (moment.startsWith('post')) for (const monitor of monitors) draft.link(end, monitor);
    }
  }
}

/** Announces each phase of a solved plan, and tells the agents what all the instances are doing. */
export function addNotifications(draft: Draft, clone: Clone): void {
  // A loss is announced even if only the primitive has notify=true.
  const losses = lossesOf(draft, clone);
  if (!clone.notify && losses.length === 0) return;

  const instances = primitivesOf(clone);
  const stays = instances.flatMap((instance) => staysOf(draft, instance));
  const variables = clone.notify ? notificationVariables(draft, clone) : {};
  const changes = changesOf(draft, instances);
  // In crm_simulate's graphs, a fenced instance is the only one that the other changes list as stopping.
  for (const change of changes) tell(change, { ...variables, ...losses[0]?.subject });

  // A change that cannot run is no news, but a stop is announced even then.
  const news = new Set(changes.filter((change) => runs(change) || change.task === 'stop').map(({ task }) => task));
  const planned = phasesOf(clone).flatMap((phase) => (news.has(phase) ? announcementsOf(draft, clone, phase) : []));
  deliver(draft, [...losses, ...planned], stays, variables);
}
