/**
 * The node list and the resource list as crm_simulate, crm_mon and `pcs status` print them. Lines carry their bullets; the
 * caller prints headings of its own around them.
 */

import type { Cluster } from '../scheduler/model/cluster';
import { Role } from '../scheduler/model/role';
import { isActive, primitivesOf } from '../scheduler/model/tree';
import { nodeListLines } from './node-text';
import { isDisabled, type ResourceTextOptions, resourceLines, runsElsewhere } from './resource-text';

const bullet = (depth: number, text: string): string => `${'  '.repeat(depth)}* ${text}`;

/** `  * Node List:` and below. */
export function nodeList(cluster: Cluster): string[] {
  const lines = nodeListLines(cluster).map((line) => bullet(2, line));
  return lines.length === 0 ? [] : [bullet(1, 'Node List:'), ...lines];
}

/** `  * Full List of Resources:` and below. Orphans that aren't active are left out. */
export function resourceList(
  cluster: Cluster,
  options: ResourceTextOptions,
  title = 'Full List of Resources:',
): string[] {
  const lines = [bullet(1, title)];
  for (const resource of cluster.resources) {
    // Connections to guests are shown as nodes.
    if (resource.meta.get('internal_rsc') === 'true') continue;
    if (resource.orphan && !isActive(resource)) continue;
    if (runsElsewhere(resource, options.only)) continue;
    if (!options.inactive && !isActive(resource)) continue;
    for (const [depth, text] of resourceLines(cluster, resource, options)) lines.push(bullet(depth + 2, text));
  }
  if (lines.length === 1) lines.push(bullet(2, 'No resources'));
  return lines;
}

/** Of primitives. An orphan counts as long as it is active. */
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

/** `2 of 9 resource instances DISABLED and 0 BLOCKED …`; null where there is nothing of the kind. */
export function disabledLine(cluster: Cluster): string | null {
  const { resources, disabled, blocked } = instanceCounts(cluster);
  if (disabled === 0 && blocked === 0) return null;
  return `${disabled} of ${resources} resource instances DISABLED and ${blocked} BLOCKED from further action due to failure`;
}

/** Both lists, as crm_simulate shows a cluster. */
export function statusLines(cluster: Cluster): string[] {
  const nodes = nodeList(cluster);
  return [...nodes, ...(nodes.length > 0 ? [''] : []), ...resourceList(cluster, { inactive: true })];
}

/** What crm_simulate says before all else. */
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
