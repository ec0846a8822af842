import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Node } from '../../../../pacemaker/scheduler/model/resource';

/** What a ping resource's attribute comes to when all its hosts answer; null for attributes that no such resource sets. */
export function expectedScore(cluster: Cluster, node: Node, name: string): number | null {
  for (const resource of node.active) {
    if (resource.agent.type !== 'ping' && resource.agent.type !== 'pingd') continue;
    const parameters = cluster.parameters(resource, node);
    if ((parameters.get('name') ?? 'pingd') !== name) continue;
    const hosts = (parameters.get('host_list') ?? '').split(/\s+/).filter((host) => host !== '').length;
    return hosts * (Number.parseInt(parameters.get('multiplier') ?? '1', 10) || 1);
  }
  return null;
}

/** What is told behind such an attribute's value when hosts don't answer. */
export function connectivity(cluster: Cluster, node: Node, name: string, value: string): string {
  const expected = expectedScore(cluster, node, name);
  const score = Number.parseInt(value, 10) || 0;
  if (expected === null || score >= expected) return '';
  return score <= 0 ? '\t: Connectivity is lost' : `\t: Connectivity is degraded (Expected=${expected})`;
}
