/** What waits for probes: whatever would be wrong to do if a probe were to find its resource active. */

import { entryOf } from '../../../kernel/records';
import type { Collective, Primitive, Resource } from '../model/resource';
import { cloneOf } from '../model/tree';
import type { Action, Implication, Ordering } from './action';
import { type Declaration, type Draft, step } from './draft';
import { partsIn } from './milestones';
import { lastMilestone, outermost, type Phase } from './phases';
import type { Substitute } from './probes';

/** Actions that wait for a resource's probes on all nodes, or only for the one on their own. */
type Waiting = readonly [actions: readonly Action[], scope: 'all' | 'own node'];

// Shared, since a new cluster has a probe for every resource on every node.
const PRECEDES: readonly Implication[] = [];
// Where a node has to be vacated first, even a probe that cannot run is waited for.
const INSISTS: readonly Implication[] = ['insists'];
const GATES: readonly Implication[] = ['gates'];

/** A clone's probes concern all its instances. */
const startsOf = (draft: Draft, resource: Primitive) => draft.all(cloneOf(resource) ?? resource, 'start');

export function orderProbesBeforeStart(draft: Draft, resource: Primitive): void {
  const starts = startsOf(draft, resource);
  for (const probe of draft.all(resource, 'probe')) {
    // What is active already needn't stop for a probe that cannot run.
    const isBinding = probe.blocked.holds && resource.status.activeOn.length === 0;
    if (isOnANode(probe)) for (const start of starts) draft.link(probe, start, isBinding ? GATES : PRECEDES);
  }
}

/** What would have waited for a probe on a guest waits for the operation of the machine that stands in for it. */
export function orderSubstitutes(draft: Draft, substitutes: readonly Substitute[]): void {
  for (const { resource, machine, task } of substitutes)
    draft.order(step(machine, task), step(outermost(resource), 'start'));
}

/** The other orderings have to be complete: most of these are derived from them. */
export function deriveProbeOrderings(draft: Draft, substitutes: readonly Substitute[]): void {
  const probed = draft.cluster.all.filter((each) => draft.all(each, 'probe').some(isOnANode)) as Primitive[];
  if (probed.length === 0) return;
  const afterStops = groupBy(draft.declarations, ({ first }) => (first.task === 'stop' ? first.resource : null));
  const standingIn = groupBy(substitutes, ({ machine, task }) => (task === 'probe' ? machine : null));
  const triggering: Ordering[] = [];
  for (const { inputs } of draft.actions)
    for (const ordering of inputs) if (ordering.implies.includes('triggers')) triggering.push(ordering);
  const triggers = groupBy(triggering, ({ first }) => first);
  const triggeredBy = (action: Action) => triggers.get(action) ?? [];

  for (const resource of probed) {
    const onGuest = (standingIn.get(resource) ?? []).flatMap((each) => draft.all(outermost(each.resource), 'start'));
    const starts = [...startsOf(draft, resource), ...onGuest];
    const waiting: Waiting[] = [
      [draft.all(resource, 'reload-agent'), 'all'],
      [rivalStarts(draft, resource), 'own node'],
      ...(afterStops.get(resource) ?? []).map((each) => waitingForStop(draft, resource, each)),
      [restartsAfter(draft, resource, starts, triggeredBy), 'all'],
    ];
    const probes = draft.all(resource, 'probe');
    for (const [actions, scope] of waiting)
      for (const next of actions)
        for (const probe of probes)
          if (isOnANode(probe) && (scope === 'all' || !next.node || next.node === probe.node))
            draft.link(probe, next, scope === 'own node' ? INSISTS : PRECEDES);
  }
}

/** The others only stand in for a probe that nobody has planned. */
const isOnANode = ({ node }: Action): boolean => node !== null;

function groupBy<Key, Item>(items: readonly Item[], keyOf: (item: Item) => Key | null): Map<Key, Item[]> {
  const groups = new Map<Key, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (key === null) continue;
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** Where a node takes only one of a bundle's containers, the starts of the others. */
function rivalStarts(draft: Draft, resource: Primitive): Action[] {
  const { parent } = resource;
  const containers = parent?.kind === 'bundle' && parent.replicasPerHost === 1 ? partsIn(parent, 'start') : [];
  if (!containers.includes(resource)) return [];
  return containers.flatMap((other) => (other === resource ? [] : draft.all(other, 'start')));
}

/** A probe may bring a stop with it, so what is ordered after the stop waits for the probe too. */
function waitingForStop(draft: Draft, resource: Primitive, { next, sameNode }: Declaration): Waiting {
  // A connection may be probed only after its container has started, so the container's stop cannot wait for that.
  const isExempt =
    !next.resource || next.resource === resource || (next.resource === resource.container && next.task === 'stop');
  return [isExempt ? [] : draft.resolve(next), sameNode ? 'own node' : 'all'];
}

const UNDO: Readonly<Record<string, string>> = { start: 'stop', promote: 'demote' };

/** The stops and demotions that a resource's start would bring about in others. A probe may show them to be needless. */
function restartsAfter(
  draft: Draft,
  resource: Primitive,
  starts: readonly Action[],
  triggeredBy: (action: Action) => readonly Ordering[],
): Action[] {
  const isPeer = (other: Resource) => other === resource || (!!cloneOf(resource) && other.parent === resource.parent);
  const restarts: Action[] = [];
  const reached = new Set(starts);
  for (const action of reached) {
    for (const { next } of triggeredBy(action)) reached.add(next);
    const { resource: owner, task } = action;
    const undo = entryOf(UNDO, task);
    if (!owner || !undo || isPeer(owner)) continue;
    if (owner.kind === 'primitive') restarts.push(...draft.all(owner, undo).filter(({ pseudo }) => !pseudo));
    else {
      reached.add(lastMilestone(draft, action));
      for (const part of partsIn(owner, task as Phase))
        if (!isPeer(part) && isWithinReach(draft, owner, part, resource))
          for (const each of draft.all(part, task)) if (follows(each, action)) reached.add(each);
    }
  }
  return restarts;
}

const follows = ({ inputs }: Action, earlier: Action): boolean => inputs.some(({ first }) => first === earlier);

/** Of an interleaved clone, only the instance that is placed with the probed resource is concerned. */
function isWithinReach(draft: Draft, whole: Collective, part: Resource, probed: Primitive): boolean {
  if (whole.kind !== 'clone' || !whole.interleave) return true;
  const { placement } = draft;
  const { node } = placement.of(probed);
  for (const place of node ? [node] : placement.ranking(probed)) {
    const partner = whole.children.find((instance) => placement.nodesOf(instance).includes(place));
    if (partner) return partner === part;
  }
  return false;
}
