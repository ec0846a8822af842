/** Most of a large cluster is at rest, and the solver needn't look at that part. */

import type { Resource } from '../model/resource';
import type { Action } from './action';
import type { Draft } from './draft';

/** An outermost resource, or null for the actions of nodes and of the cluster. */
type Owner = Resource | null;

const ownerOf = ({ resource }: Action): Owner => resource?.top ?? null;

/** The actions of resources for which something is required or blocked, and of all that are tied to those. */
export function concernedActions({ actions, cluster }: Draft): Action[] {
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
