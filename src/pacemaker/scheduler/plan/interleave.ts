/** Expands an ordering between interleaved clones into orderings between their instances on each node. */

import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { activeNodes, primitivesOf } from '../model/tree';
import { isTrue } from '../values/interval';
import type { Action, Ordering } from './action';
import type { Draft } from './draft';
import { isReplicated, partsIn } from './milestones';
import { lastMilestone, phaseOf } from './phases';

/**
 * Whether an ordering is interleaved. The dependent clone's `interleave` decides: the later clone for a start, the
 * earlier one for a stop.
 */
export function isInterleaved({ first, next }: Pick<Ordering, 'first' | 'next'>): boolean {
  if (!isReplicated(first.resource) || !isReplicated(next.resource) || first.resource === next.resource) return false;
  const { meta } = next.task === 'stop' || next.task === 'demote' ? first.resource : next.resource;
  return isTrue(meta.get('interleave'));
}

export function interleave(draft: Draft): void {
  const orderings: Ordering[] = [];
  for (const { resource, inputs } of draft.actions)
    if (isReplicated(resource)) orderings.push(...inputs.filter((each) => isInterleaved(each) && !each.sameNode));
  const binding = orderings.filter(
    (each) => !isDownward(each) && (each.implies.includes('gates') || each.implies.includes('triggers')),
  );
  // Repeat until nothing changes, because an unassigned instance may have been another instance's partner.
  for (let changed = true; changed;) {
    changed = false;
    for (const ordering of binding)
      for (const [partner, instance] of pairs(draft, ordering))
        if (!partner && nodeOf(draft, instance, false)) {
          for (const each of primitivesOf(instance)) withdraw(draft, each);
          changed = true;
        }
  }
  for (const ordering of orderings) linkPairs(draft, ordering);
}

const isDownward = ({ first }: Ordering): boolean => ['stop', 'demote'].includes(phaseOf(first.task) ?? '');

/** An instance's current node if `now` is set, or else its assigned node. */
function nodeOf(draft: Draft, instance: Resource, now: boolean): Node | undefined {
  if (now) return activeNodes(instance)[0];
  for (const each of primitivesOf(instance)) {
    const { node } = draft.target(each);
    if (node) return node;
  }
  return undefined;
}

/** Pairs each instance of the later clone with the earlier clone's instance on the same node, if there is one. */
function pairs(draft: Draft, ordering: Ordering): [Resource | undefined, Resource][] {
  const now = isDownward(ordering);
  const instances = ({ resource }: Action) => (isReplicated(resource) ? partsIn(resource, 'start') : []);
  const partners = new Map(
    instances(ordering.first)
      .toReversed()
      .map((each) => [nodeOf(draft, each, now), each]),
  );
  partners.delete(undefined);
  // An unassigned cloned group is paired with the instance on its best allowed node.
  const spare = (instance: Resource) =>
    now || instance.kind === 'primitive'
      ? undefined
      : draft.placement.ranking(instance).find((node) => partners.has(node));
  return instances(ordering.next).map((each) => [partners.get(nodeOf(draft, each, now) ?? spare(each)), each]);
}

function linkPairs(draft: Draft, ordering: Ordering): void {
  const { first, next, implies, source } = ordering;
  const phase = phaseOf(first.task);
  for (const [partner, instance] of pairs(draft, ordering)) {
    if (!partner || !phase) continue;
    const before = draft.find(phase === 'start' ? partner : inner(partner), phase);
    const after = draft.find(next.task === 'promote' || next.task === 'demote' ? inner(instance) : instance, next.task);
    if (before && after) draft.link(lastMilestone(draft, before), after, implies, source);
  }
}

/** Maps a bundle's container to the instance inside it. Any other resource maps to itself. */
function inner(resource: Resource): Resource {
  const { parent } = resource;
  return (
    (parent?.kind === 'bundle' && parent.replicas.find((each) => each.container === resource)?.instance) || resource
  );
}

/** Unassigns an interleaved instance that has no partner on its node, and schedules its stop. */
function withdraw(draft: Draft, resource: Primitive): void {
  if (!draft.target(resource).node) return;
  draft.revise(resource, { node: null, role: Role.Stopped });
  for (const stop of draft.all(resource, 'stop')) stop.required.assert({ kind: 'placement' });
  for (const { task, intervalMs, blocked } of draft.actionsOf(resource))
    if (intervalMs > 0 || task === 'start' || task === 'promote') blocked.assert({ kind: 'not-planned' });
}
