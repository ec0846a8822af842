/** Orders after a probe every action that would be wrong if the probe found its resource active. */

import { entryOf } from '../../../kernel/records';
import type { Collective, Primitive, Resource } from '../model/resource';
import type { Phase, Task } from '../model/task';
import { cloneOf } from '../model/tree';
import type { Action, Implication, Ordering } from './action';
import { type Declaration, type Draft, step } from './draft';
import { partsIn } from './milestones';
import { lastMilestone, outermost } from './phases';
import type { Substitute } from './probes';

/** Actions that wait for a resource's probes on all nodes, or only for the one on their own. */
type Waiting = readonly [actions: readonly Action[], scope: 'all' | 'own node'];

// Shared implication lists, which save allocations in a new cluster, where every resource is probed on every node.
const PRECEDES: readonly Implication[] = [];
// An action that needs its node vacated waits even for a probe that cannot run.
const INSISTS: readonly Implication[] = ['insists'];
const GATES: readonly Implication[] = ['gates'];

/** The starts that wait for a primitive's probes. For a clone instance, that is the start of the whole clone. */
const startsOf = (draft: Draft, resource: Primitive) => draft.all(cloneOf(resource) ?? resource, 'start');

export function orderProbesBeforeStart(draft: Draft, resource: Primitive): void {
  const starts = startsOf(draft, resource);
  for (const probe of draft.all(resource, 'probe')) {
    // An unrunnable probe blocks the start only if the resource is not already active.
    const isBinding = probe.blocked.holds && resource.status.activeOn.length === 0;
    if (isOnANode(probe)) for (const start of starts) draft.link(probe, start, isBinding ? GATES : PRECEDES);
  }
}

/** Orders a resource's start after the container operation that replaces its probe on a guest. */
export function orderSubstitutes(draft: Draft, substitutes: readonly Substitute[]): void {
  for (const { resource, machine, task } of substitutes)
    draft.order(step(machine, task), step(outermost(resource), 'start'));
}

/** Derives probe orderings from the other orderings, which must therefore be complete. */
export function deriveProbeOrderings(draft: Draft, substitutes: readonly Substitute[]): void {
  const probed = draft.cluster.all.filter((each) => draft.all(each, 'probe').some(isOnANode)) as Primitive[];
  if (probed.length === 0) return;
  const afterStops = Map.groupBy(draft.declarations, ({ first }) => (first.task === 'stop' ? first.resource : null));
  const standingIn = Map.groupBy(substitutes, ({ machine, task }) => (task === 'probe' ? machine : null));
  const triggering: Ordering[] = [];
  for (const { inputs } of draft.actions)
    for (const ordering of inputs) if (ordering.implies.includes('triggers')) triggering.push(ordering);
  const triggers = Map.groupBy(triggering, ({ first }) => first);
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

/** Whether a probe is real. A probe without a node is only a placeholder for an unplanned one. */
const isOnANode = ({ node }: Action): boolean => node !== null;

/** The starts of a bundle's other containers, if each node may run only one of them. */
function rivalStarts(draft: Draft, resource: Primitive): Action[] {
  const { parent } = resource;
  const containers = parent?.kind === 'bundle' && parent.replicasPerHost === 1 ? partsIn(parent, 'start') : [];
  if (!containers.includes(resource)) return [];
  return containers.flatMap((other) => (other === resource ? [] : draft.all(other, 'start')));
}

/**
 * The actions ordered after a resource's stop. They also wait for its probe, since the probe may make a stop necessary.
 */
function waitingForStop(draft: Draft, resource: Primitive, { next, sameNode }: Declaration): Waiting {
  // A connection may be probed only after its container has started, so the container's stop cannot wait for that.
  const isExempt =
    !next.resource || next.resource === resource || (next.resource === resource.container && next.task === 'stop');
  return [isExempt ? [] : draft.resolve(next), sameNode ? 'own node' : 'all'];
}

const UNDO: Readonly<Partial<Record<Task, Task>>> = { start: 'stop', promote: 'demote' };

/**
 * The stops and demotions that starting a resource would cause in other resources. A probe may show that they are
 * unnecessary.
 */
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

/**
 * Whether a child is affected by the probed resource. In an interleaved clone, only the instance on the same node is.
 */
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
