/** `resource-discovery`: the nodes on which location constraints let a resource be probed. */

import type { Cluster } from '../model/cluster';
import type { Location } from '../model/constraints';
import type { Node, Primitive, Resource } from '../model/resource';
import { namesNode } from '../placement/starting-scores';
import { isPartOf } from './phases';

export function discoveryOf({ constraints }: Cluster): (resource: Primitive, node: Node) => boolean {
  const byWhole = new Map<Resource, Location[]>();
  for (const location of constraints.locations)
    if (location.discovery !== 'always')
      byWhole.set(location.resource.top, [...(byWhole.get(location.resource.top) ?? []), location]);
  return (resource, node) => {
    const { top } = resource;
    // A bundle's location constraints apply to its containers, so they do not limit probes of its primitive or
    // connections.
    if (top.kind === 'bundle' && (resource.parent !== top || resource.remoteNode)) return true;
    const own = byWhole.get(top)?.filter((each) => isPartOf(resource, each.resource));
    if (!own) return true;
    const exclusive = own.filter(({ discovery }) => discovery === 'exclusive');
    const names = (location: Location) => namesNode(location, node);
    return exclusive.length > 0 ? exclusive.some(names) : !own.some(names);
  };
}
