/** The orderings that are built into each kind of resource, as tables. */

import type { Bundle, Clone, Group, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { activeNodes, isPromotable } from '../model/tree';
import type { Action, Implication } from './action';
import { type Draft, step } from './draft';
import { phasesOf } from './milestones';
import { notificationTasks, type Phase } from './phases';

/** `['self.stop', 'self.start', …]` orders the stop of the party `self` before its start, and says what that implies. */
type Row<Party extends string> = readonly [`${Party}.${string}`, `${Party}.${string}`, ...Implication[]];

/** Gives a function that applies the rows to resources. A row that names a party which is missing doesn't apply. */
function table<Party extends string>(...rows: Row<Party>[]) {
  const parsed = rows.map(([first, next, ...implies]) => ({
    first: first.split('.') as [Party, string],
    next: next.split('.') as [Party, string],
    implies,
  }));
  return (draft: Draft, parties: Readonly<Record<Party, Resource | null | undefined>>): void => {
    for (const { first, next, implies } of parsed) {
      const a = parties[first[0]];
      const b = parties[next[0]];
      if (a && b) draft.order(step(a, first[1]), step(b, next[1]), implies);
    }
  };
}

const PRIMITIVE = table<'self' | 'promotable' | 'promoted' | 'container' | 'guest'>(
  ['self.stop', 'self.start', 'triggers', 'restarts'],
  ['promoted.demote', 'self.stop', 'demands'],
  ['promotable.demote', 'self.stop'],
  ['promotable.start', 'self.promote', 'gates'],
  ['container.probe', 'guest.stop'],
  ['container.start', 'self.start', 'triggers', 'gates'],
  ['self.stop', 'container.stop', 'yields'],
);

const GROUP_OR_CLONE = table<'self'>(
  ['self.stopped', 'self.start'],
  ['self.start', 'self.running', 'gates'],
  ['self.stop', 'self.stopped', 'gates'],
);

const MEMBER = table<'group' | 'member' | 'promotable'>(
  ['group.demote', 'promotable.demote'],
  ['promotable.demote', 'group.demoted'],
  ['promotable.promote', 'group.promoted'],
  ['group.promote', 'promotable.promote'],
  ['group.start', 'member.start'],
  ['group.stop', 'member.stop'],
  ['member.stop', 'group.stopped', 'closes'],
  ['member.start', 'group.running', 'insists'],
);

/** `active` is the nearest earlier member that is active, if those in between are not. */
const ORDERED_MEMBER = table<'previous' | 'member' | 'promotable' | 'active'>(
  ['previous.start', 'member.start', 'triggers', 'gates'],
  ['member.stop', 'previous.stop', 'restarts'],
  ['previous.promote', 'promotable.promote', 'triggers', 'gates'],
  ['promotable.demote', 'previous.demote'],
  ['member.stop', 'active.stop'],
);

const UNORDERED_MEMBER = table<'group' | 'member' | 'promotable'>(
  ['group.start', 'member.start', 'gates'],
  ['group.promote', 'promotable.promote', 'gates'],
);

/** `previous` is given only in an ordered clone. */
const INSTANCE = table<'clone' | 'instance' | 'previous'>(
  ['clone.start', 'instance.start', 'gates'],
  ['instance.start', 'clone.running', 'insists'],
  ['previous.start', 'instance.start'],
  ['clone.stop', 'instance.stop'],
  ['instance.stop', 'clone.stopped', 'closes'],
  ['instance.stop', 'previous.stop'],
);

const PROMOTABLE = table<'self' | 'clone'>(
  ['clone.running', 'clone.promote', 'gates'],
  ['self.stopped', 'self.start'],
  ['self.stopped', 'self.promote'],
  ['self.demoted', 'self.start'],
  ['self.running', 'self.promote'],
  ['self.demoted', 'self.stop'],
  ['self.demote', 'self.demoted'],
  ['self.demoted', 'self.promote'],
);

const PROMOTABLE_INSTANCE = table<'clone' | 'instance' | 'previous'>(
  ['instance.demote', 'instance.promote'],
  ['clone.promote', 'instance.promote'],
  ['instance.promote', 'clone.promoted'],
  ['previous.promote', 'instance.promote'],
  ['clone.demote', 'instance.demote'],
  ['instance.demote', 'clone.demoted'],
  ['instance.demote', 'previous.demote'],
);

const REPLICA = table<'bundle' | 'ip' | 'container' | 'connection' | 'instance'>(
  ['bundle.start', 'container.start', 'gates'],
  ['bundle.stop', 'instance.stop', 'opens'],
  ['bundle.stop', 'container.stop'],
  ['container.start', 'bundle.running'],
  ['container.stop', 'bundle.stopped'],
  ['ip.start', 'container.start', 'gates'],
  ['container.stop', 'ip.stop', 'yields'],
  ['container.start', 'connection.probe', 'gates'],
);

const BUNDLE = table<'bundle' | 'clone' | 'promotable'>(
  ['bundle.start', 'clone.start', 'opens'],
  ['bundle.stop', 'clone.stop', 'opens'],
  ['clone.start', 'bundle.running', 'closes'],
  ['clone.stop', 'bundle.stopped', 'closes'],
  ['bundle.demote', 'promotable.demote', 'opens'],
  ['promotable.demote', 'bundle.demoted', 'closes'],
  ['bundle.promote', 'promotable.promote', 'opens'],
  ['promotable.promote', 'bundle.promoted', 'closes'],
);

/** The notifications of the first phase are over before those of the second begin. */
const PHASE_ORDER: readonly (readonly [Phase, Phase])[] = [
  ['stop', 'start'],
  ['stop', 'promote'],
  ['start', 'promote'],
  ['demote', 'promote'],
  ['demote', 'start'],
  ['demote', 'stop'],
];

export function orderStructure(draft: Draft, resource: Resource): void {
  if (resource.kind === 'primitive') orderPrimitive(draft, resource);
  else if (resource.kind === 'group') orderGroup(draft, resource);
  else if (resource.kind === 'clone') orderClone(draft, resource);
  else orderBundle(draft, resource);
}

function orderPrimitive(draft: Draft, self: Primitive): void {
  if (self.unmanaged) return;
  const promoted = self.status.role === Role.Promoted ? self : null;
  const promotable = promoted || isPromotable(self) ? self : null;
  PRIMITIVE(draft, { self, promoted, promotable, container: self.container, guest: self.remoteNode && self });
}

function orderGroup(draft: Draft, group: Group): void {
  GROUP_OR_CLONE(draft, { self: group });
  let previous: Primitive | undefined;
  let lastActive: Primitive | undefined;
  for (const member of group.children) {
    orderPrimitive(draft, member);
    const promotable = isPromotable(group) ? member : null;
    const isActive = activeNodes(member).length > 0;
    const active = isActive && lastActive !== previous ? lastActive : null;
    MEMBER(draft, { group, member, promotable });
    if (!group.ordered) UNORDERED_MEMBER(draft, { group, member, promotable });
    else ORDERED_MEMBER(draft, { previous, member, promotable, active });
    previous = member;
    if (isActive) lastActive = member;
  }
}

function orderClone(draft: Draft, clone: Clone): void {
  GROUP_OR_CLONE(draft, { self: clone });
  const parties = clone.children.map((instance, at) => ({
    clone,
    instance,
    previous: clone.ordered ? clone.children[at - 1] : null,
  }));
  for (const each of parties) {
    orderStructure(draft, each.instance);
    INSTANCE(draft, each);
  }
  if (clone.ordered) orderBusyInstances(draft, clone);
  if (clone.promotable) {
    PROMOTABLE(draft, { self: clone, clone });
    for (const each of parties) PROMOTABLE_INSTANCE(draft, each);
  }
  if (clone.notify) orderNotificationMilestones(draft, clone);
}

/** Instances that start or stop keep their order even where those between them have nothing to do. */
function orderBusyInstances(draft: Draft, clone: Clone): void {
  for (const task of ['start', 'stop']) {
    const actions = clone.children
      .flatMap((each) => draft.find(each, task) ?? [])
      .filter((each) => each.required.holds);
    if (task === 'stop') actions.reverse();
    for (const [at, action] of actions.slice(1).entries()) draft.link(actions[at] as Action, action);
  }
}

function orderNotificationMilestones(draft: Draft, clone: Clone): void {
  const order = (first: string, next: string, ...implies: Implication[]) => {
    const [a, b] = [draft.find(clone, first), draft.find(clone, next)];
    if (a && b) draft.link(a, b, implies);
  };
  for (const phase of phasesOf(clone)) {
    const [pre, preDone, post, postDone] = notificationTasks(phase);
    order(pre, preDone);
    order(preDone, phase);
    order(post.replace('post_notify_', ''), post, 'triggers');
    order(preDone, post);
    order(post, postDone, 'triggers');
  }
  for (const [first, next] of PHASE_ORDER) order(notificationTasks(first)[3], notificationTasks(next)[0]);
}

function orderBundle(draft: Draft, bundle: Bundle): void {
  const { clone } = bundle;
  BUNDLE(draft, { bundle, clone, promotable: clone?.promotable ? clone : null });
  for (const { ip, container, connection, instance } of bundle.replicas) {
    for (const part of [container, ip, connection]) if (part) orderPrimitive(draft, part);
    REPLICA(draft, { bundle, ip, container, connection, instance });
  }
  if (!clone) return;
  orderClone(draft, clone);
  if (clone.promotable) PROMOTABLE(draft, { self: bundle, clone: null });
}
