/** An ordering between interleaved clones holds between their instances on each node. */

import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import { activeNodes, primitivesOf } from '../model/tree';
import { isTrue } from '../values/interval';
import type { Action, Ordering } from './action';
import type { Draft } from './draft';
import { isReplicated, partsIn } from './milestones';
import { lastMilestone, phaseOf } from './phases';

/** The dependent clone decides: the later one in starting, the earlier one in stopping. */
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
  // An instance that loses its place may have been another's partner.
  for (let changed = true; changed; ) {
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

/** The one node that an instance is on, or is placed on. */
function nodeOf(draft: Draft, instance: Resource, now: boolean): Node | undefined {
  if (now) return activeNodes(instance)[0];
  for (const each of primitivesOf(instance)) {
    const { node } = draft.target(each);
    if (node) return node;
  }
  return undefined;
}

/** Each instance of the later clone, after the instance of the earlier one that shares its node. */
function pairs(draft: Draft, ordering: Ordering): [Resource | undefined, Resource][] {
  const now = isDownward(ordering);
  const instances = ({ resource }: Action) => (isReplicated(resource) ? partsIn(resource, 'start') : []);
  const partners = new Map(
    instances(ordering.first)
      .toReversed()
      .map((each) => [nodeOf(draft, each, now), each]),
  );
  partners.delete(undefined);
  // A cloned group without a node goes with the partner on the best of its candidates.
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

/** The instance that runs in a bundle's container; any other resource itself. */
function inner(resource: Resource): Resource {
  const { parent } = resource;
  return (
    (parent?.kind === 'bundle' && parent.replicas.find((each) => each.container === resource)?.instance) || resource
  );
}

/** An instance without the partner that it depends on loses its place. */
function withdraw(draft: Draft, resource: Primitive): void {
  if (!draft.target(resource).node) return;
  draft.revise(resource, { node: null, role: Role.Stopped });
  for (const stop of draft.all(resource, 'stop')) stop.required.assert({ kind: 'placement' });
  for (const { task, intervalMs, blocked } of draft.actionsOf(resource))
    if (intervalMs > 0 || task === 'start' || task === 'promote') blocked.assert({ kind: 'not-planned' });
}
