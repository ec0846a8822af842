/** What waits for a probe: everything that would be wrong if the resource turned out to be active. */

import type { Bundle, Primitive, Resource } from '../model/resource';
import { primitivesOf } from '../model/tree';
import type { Action, Ordering } from './action';
import { type Draft, step } from './draft';
import { outermost } from './phases';

const GATES = ['gates'] as const;

/** A clone's probes hold up the whole clone. */
function startedAs(resource: Primitive): Resource {
  const outer = outermost(resource);
  return outer.kind === 'clone' ? outer : resource;
}

export function orderProbes(draft: Draft, resource: Primitive): void {
  // One without a node only stands in for a probe that is not planned.
  const probes = draft.all(resource, 'probe').filter(({ node }) => node);
  if (probes.length === 0) return;
  const starts = draft.all(startedAs(resource), 'start');
  const reloads = draft.all(resource, 'reload-agent');
  // A probe that cannot run keeps a resource from starting, but doesn't stop one that is active.
  const isInactive = resource.status.activeOn.length === 0;
  for (const probe of probes) {
    for (const start of starts) draft.link(probe, start, isInactive && probe.blocked.holds ? GATES : undefined);
    for (const reload of reloads) draft.link(probe, reload);
  }
}

export function orderBundleProbes(draft: Draft, { replicas, replicasPerHost }: Bundle): void {
  for (const { container, connection } of replicas) {
    // Another replica might be found on the host.
    if (replicasPerHost === 1)
      for (const probe of draft.all(container, 'probe'))
        for (const other of replicas)
          if (other.container !== container) draft.order(probe, step(other.container, 'start'), [], { sameNode: true });
    if (connection)
      for (const probe of draft.all(connection, 'probe')) draft.order(step(container, 'start'), probe, GATES);
  }
}

/** A probe may bring about a stop, so what waits for a resource's stop waits for its probes. */
export function orderProbesLikeStops(draft: Draft): void {
  for (const { first, next, sameNode } of draft.declarations) {
    const { resource } = first;
    if (first.task !== 'stop' || resource?.kind !== 'primitive' || resource === next.resource) continue;
    // The probe of a guest's connection comes after its machine's start.
    if (next.task === 'stop' && resource.container === next.resource) continue;
    const nexts = draft.resolve(next);
    for (const probe of draft.all(resource, 'probe'))
      for (const action of nexts)
        if (!sameNode || !action.node || action.node === probe.node) draft.link(probe, action);
  }
}

const UNDOES: Readonly<Record<string, string>> = { start: 'stop', promote: 'demote' };

/** If a probe finds the resource active, its start falls away, and so do the restarts that the start would cause. */
export function orderProbesBeforeRestarts(draft: Draft): void {
  const probed = draft.cluster.all.filter((each) => draft.all(each, 'probe').length > 0) as Primitive[];
  if (!probed.length || !draft.actions.some((action) => action.task === 'stop' && action.node)) return;
  const outputs = new Map<Action, Ordering[]>();
  for (const { inputs } of draft.actions)
    for (const ordering of inputs) {
      if (ordering.first.task === 'probe') continue;
      const known = outputs.get(ordering.first);
      if (known) known.push(ordering);
      else outputs.set(ordering.first, [ordering]);
    }
  for (const resource of probed) {
    const undoings = undoingsAfter(draft, resource, outputs);
    for (const probe of draft.all(resource, 'probe')) for (const action of undoings) draft.link(probe, action);
  }
}

function undoingsAfter(draft: Draft, resource: Primitive, outputs: ReadonlyMap<Action, readonly Ordering[]>): Action[] {
  const isInClonedGroup = resource.parent?.kind === 'group' && resource.instance !== null;
  const reached = new Set([
    ...(isInClonedGroup ? [] : draft.all(resource, 'start')),
    ...draft.all(startedAs(resource), 'start'),
  ]);
  const undoings = new Set<Action>();
  for (const action of reached)
    for (const ordering of outputs.get(action) ?? []) {
      if (!passesOnStart(draft, ordering, resource)) continue;
      const { next } = ordering;
      reached.add(next);
      const undo = UNDOES[next.task];
      if (undo && next.resource?.kind === 'primitive')
        for (const each of draft.all(next.resource, undo)) if (!each.pseudo) undoings.add(each);
    }
  return [...undoings];
}

/** Whether an ordering can carry the start of the probed resource any further. */
function passesOnStart(
  draft: Draft,
  { first: { resource: from }, next: { resource: to, task }, implies }: Ordering,
  probed: Primitive,
): boolean {
  if (implies.includes('triggers')) return true;

  if (to && from?.parent === to && to.kind !== 'bundle') {
    // What starts on a guest because its machine does is no restart of the whole group or clone.
    if (probed.contents.length > 0) return false;
    return to.kind === 'clone' || to.parent !== null || to !== probed.parent;
  }
  if (to?.kind === 'clone' && from === to) return task === 'running';
  if (!from || to?.parent !== from || from === probed.parent || to.kind === 'clone') return false;
  if (from.kind !== 'clone' || !from.interleave) return true;
  const target = draft.target(probed).node;
  return primitivesOf(to).some((each) => target && draft.target(each).node === target);
}
