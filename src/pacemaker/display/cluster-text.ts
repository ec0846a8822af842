/** The node list and the resource list as crm_simulate, crm_mon and `pcs status` print them. */

import type { Cluster } from '../scheduler/model/cluster';
import { Role } from '../scheduler/model/role';
import { isActive, primitivesOf } from '../scheduler/model/tree';
import { nodeListLines } from './node-text';
import { isDisabled, type ResourceTextOptions, resourceLines, runsElsewhere } from './resource-text';

const bullet = (depth: number, text: string): string => `${'  '.repeat(depth)}* ${text}`;

/** The `Node List:` section of the status output. */
export function nodeList(cluster: Cluster): string[] {
  const lines = nodeListLines(cluster).map((line) => bullet(2, line));
  return lines.length === 0 ? [] : [bullet(1, 'Node List:'), ...lines];
}

/** The `Full List of Resources:` section of the status output. Inactive orphans are omitted. */
export function resourceList(
  cluster: Cluster,
  options: ResourceTextOptions,
  title = 'Full List of Resources:',
): string[] {
  const lines = [bullet(1, title)];
  for (const resource of cluster.resources) {
    // Guest connection resources are omitted, because the node list shows the guests.
    if (resource.meta.get('internal_rsc') === 'true') continue;
    if (resource.orphan && !isActive(resource)) continue;
    if (runsElsewhere(resource, options.only)) continue;
    if (!options.inactive && !isActive(resource)) continue;
    for (const [depth, text] of resourceLines(cluster, resource, options)) lines.push(bullet(depth + 2, text));
  }
  if (lines.length === 1) lines.push(bullet(2, 'No resources'));
  return lines;
}

/** Counts all primitives, and those that are disabled or blocked. An orphan counts only while it is active. */
export function instanceCounts(cluster: Cluster): { resources: number; disabled: number; blocked: number } {
  const counted = cluster.resources
    .flatMap(primitivesOf)
    .filter(({ orphan, status }) => !orphan || status.role !== Role.Stopped);
  return {
    resources: counted.length,
    disabled: counted.filter(isDisabled).length,
    blocked: counted.filter(({ blocked, unmanaged }) => blocked && unmanaged !== 'ticket').length,
  };
}

/** The line `2 of 9 resource instances DISABLED and 0 BLOCKED …`; null if both counts are zero. */
export function disabledLine(cluster: Cluster): string | null {
  const { resources, disabled, blocked } = instanceCounts(cluster);
  if (disabled === 0 && blocked === 0) return null;
  return `${disabled} of ${resources} resource instances DISABLED and ${blocked} BLOCKED from further action due to failure`;
}

/** The node list followed by the resource list, as crm_simulate prints them. */
export function statusLines(cluster: Cluster): string[] {
  const nodes = nodeList(cluster);
  return [...nodes, ...(nodes.length > 0 ? [''] : []), ...resourceList(cluster, { inactive: true })];
}

/** The notices about maintenance mode and disabled resources that crm_simulate prints first. */
export function warningLines(cluster: Cluster): string[] {
  const counts = disabledLine(cluster);
  const maintenance = [
    '',
    '              *** Resource management is DISABLED ***',
    '  The cluster will not attempt to start, stop or recover services',
    '',
  ];
  return [...(cluster.options.maintenanceMode ? maintenance : []), ...(counts === null ? [] : [counts, ''])];
}
