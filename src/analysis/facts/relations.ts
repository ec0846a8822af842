/** What groups and mandatory constraints guarantee between two primitives, also through others. */

import type { Cluster } from '../../pacemaker/scheduler/model/cluster';
import type { Primitive, Resource } from '../../pacemaker/scheduler/model/resource';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import { isPromotable, primitivesOf } from '../../pacemaker/scheduler/model/tree';

export type Configuration = { readonly cluster: Cluster };
type Named = Pick<Primitive, 'baseId'>;

/** A dependent primitive and one that it depends on, by their ids in the configuration. */
export type Edge = readonly [dependent: string, needed: string];

const edges = (dependent: Resource, needed: Resource): Edge[] =>
  primitivesOf(dependent).flatMap((one) => primitivesOf(needed).map((other): Edge => [one.baseId, other.baseId]));

const groupEdges = ({ cluster }: Configuration, property: 'ordered' | 'colocated'): Edge[] =>
  cluster.all.flatMap((group) =>
    group.kind === 'group' && group[property]
      ? group.children.slice(1).flatMap((member, at) => edges(member, group.children[at] as Primitive))
      : [],
  );

export function reachable(all: readonly Edge[], from: string): Set<string> {
  const found = new Set([from]);
  for (const id of found) for (const [dependent, needed] of all) if (dependent === id) found.add(needed);
  found.delete(from);
  return found;
}

const isStart = ({ task }: { readonly task: string }) => task === 'start' || task === 'promote';

/** The ids of the primitives that must have started, or been promoted, before this one starts. */
export function predecessorsOf(configuration: Configuration, primitive: Named): Set<string> {
  const ordered = configuration.cluster.constraints.orderings.flatMap((each) =>
    each.form === 'pair' && each.kind === 'Mandatory' && isStart(each.first) && isStart(each.next)
      ? edges(each.next.resource, each.first.resource)
      : [],
  );
  return reachable([...groupEdges(configuration, 'ordered'), ...ordered], primitive.baseId);
}

/** Whether a primitive waits until one that it needs is ready: started or, if that is promotable, promoted. */
export function isOrdered(configuration: Configuration, user: Primitive, provider: Primitive): boolean {
  if (!predecessorsOf(configuration, user).has(provider.baseId)) return false;
  if (!isPromotable(provider) || user.top === provider.top) return true;
  return configuration.cluster.constraints.orderings.some(
    (each) => each.form === 'pair' && each.first.resource.top === provider.top && each.first.task === 'promote',
  );
}

/** The ids of the primitives without which this one can't stay on a node. With `eitherWay`, of all that share its node. */
export function companionsOf(configuration: Configuration, primitive: Named, eitherWay = false): Set<string> {
  const colocated = configuration.cluster.constraints.colocations.flatMap(({ dependent, primary, score }) =>
    score >= INFINITY ? edges(dependent, primary) : [],
  );
  const all = [...groupEdges(configuration, 'colocated'), ...colocated];
  return reachable(eitherWay ? [...all, ...all.map(([one, other]): Edge => [other, one])] : all, primitive.baseId);
}
