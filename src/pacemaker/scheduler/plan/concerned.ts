/** Finds the actions that the solver must consider, so that it can skip the idle part of a large cluster. */

import type { Resource } from '../model/resource';
import type { Action } from './action';
import type { Draft } from './draft';

/** An action's top-level resource, or null for node and cluster actions. */
type Owner = Resource | null;

const ownerOf = ({ resource }: Action): Owner => resource?.top ?? null;

/**
 * The actions of every resource with a required or blocked action, and of all resources linked to those by constraints.
 */
export function relevantActions({ actions, cluster }: Draft): Action[] {
  const concerned = new Set<Owner>([null]);
  const ties = new Map<Owner, Owner[]>();
  const tie = (from: Owner, to: Owner) => ties.get(from)?.push(to) ?? ties.set(from, [to]);
  for (const action of actions) {
    const owner = ownerOf(action);
    if (action.blocked.holds || (action.required.holds && action.task !== 'probe')) concerned.add(owner);
    for (const { first, implies } of action.inputs)
      if (implies.length > 0 && ownerOf(first) !== owner) {
        tie(ownerOf(first), owner);
        tie(owner, ownerOf(first));
      }
  }
  for (const { primary, dependent } of cluster.constraints.colocations) tie(primary.top, dependent.top);
  for (const owner of concerned) for (const other of ties.get(owner) ?? []) concerned.add(other);
  return actions.filter((action) => concerned.has(ownerOf(action)));
}
