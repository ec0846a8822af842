import type { Cluster } from '../scheduler/model/cluster';
import { Execution } from '../scheduler/model/history';
import type { Resource } from '../scheduler/model/resource';
import { primitivesOf } from '../scheduler/model/tree';
import type { FailCountView, Failure } from './explanation';

/** The failed operations of a resource and its descendants, newest first. */
export function failuresOf(cluster: Cluster, resource: Resource): Failure[] {
  const names = new Set(primitivesOf(resource).map(({ baseId }) => baseId));
  return cluster.failures
    .filter((failure) => names.has(failure.resource.baseId))
    .map(({ resource: { baseId }, node, entry }) => ({
      resource: baseId,
      node: node.name,
      operation: entry.task,
      rc: entry.exit,
      reason: entry.xml.attributes['exit-reason'] ?? '',
      timedOut: entry.execution === Execution.TimedOut,
      time: entry.changedAt ?? 0,
    }))
    .sort((a, b) => b.time - a.time);
}

/** A resource's highest fail count on each node where it has failed. */
export function failCountsOf(cluster: Cluster, resource: Resource): FailCountView[] {
  const counts = new Map<string, FailCountView>();
  for (const primitive of primitivesOf(resource)) {
    for (const node of cluster.nodes) {
      const { count } = cluster.failCount(primitive, node);
      if (count > (counts.get(node.name)?.count ?? 0))
        counts.set(node.name, { node: node.name, count, threshold: primitive.migrationThreshold });
    }
  }
  return [...counts.values()];
}
