import type { Cluster } from '../../../../pacemaker/scheduler/model/cluster';
import type { Node, Resource } from '../../../../pacemaker/scheduler/model/resource';
import { parseScore } from '../../../../pacemaker/scheduler/model/score';
import { isPromotable } from '../../../../pacemaker/scheduler/model/tree';
import { parseBoolean } from '../../../../pacemaker/scheduler/values/interval';

/** What the configuration says that keeps a resource from running, in lines. They name its outermost parent. */
export function checkLines(resource: Resource): string[] {
  const { id } = resource.top;
  const lines: string[] = [];
  const role = resource.meta.get('target-role')?.toLowerCase();
  if (role === 'stopped') lines.push(`Configuration specifies '${id}' should remain stopped`);
  else if (isPromotable(resource) && (role === 'unpromoted' || role === 'slave'))
    lines.push(`Configuration specifies '${id}' should not be promoted`);
  if (isUnmanaged(resource)) lines.push(`Configuration prevents cluster from stopping or starting unmanaged '${id}'`);
  const lock = lockedTo(resource.top);
  if (lock !== null) lines.push(`'${id}' is locked to node ${lock} due to shutdown`);
  return lines;
}

/**
 * Whether the configuration leaves a resource to itself. Only `is-managed` counts for these texts: not maintenance mode,
 * nor that a failed stop keeps the cluster from touching it.
 */
export function isUnmanaged(resource: Resource): boolean {
  return parseBoolean(resource.meta.get('is-managed')) === false;
}

/** The node that was shut down under the resource and that it waits for. */
export const lockedTo = (resource: Resource) =>
  (resource.kind === 'primitive' && resource.status.lock?.node.name) || null;

/** Whether its health keeps resources off the named node or, with none named, off every node. */
export function isUnhealthy({ options, nodes }: Cluster, node: Node | null): boolean {
  if (!['migrate-on-red', 'only-green'].includes(options.nodeHealthStrategy)) return false;
  const isBad = ([name, value]: [string, string]) =>
    name.startsWith('#health') && parseScore(value, options.healthScores) < 0;
  return (node ? [node] : nodes).every(({ attributes }) => [...attributes].some(isBad));
}

export const unhealthyLine = ({ options }: Cluster, { top }: Resource) =>
  `'${top.id}' cannot run on unhealthy nodes due to node-health-strategy='${options.nodeHealthStrategy}'`;
