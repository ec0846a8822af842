import type { Cluster } from '../../../pacemaker/scheduler/model/cluster';
import { readableDuration } from '../../../pacemaker/time';

/** Operations whose definition differs only in parameters that a saved CIB has blanked, and which are therefore left alone. */
export function privateChangeLines(cluster: Cluster): string[] {
  return cluster.nodes.flatMap((node) =>
    node.histories.flatMap(({ resource, sinceStart }) => {
      if (!node.online || !node.active.includes(resource)) return [];
      return sinceStart.flatMap((entry) => {
        if (cluster.definitionChange(resource, node, entry) !== 'private') return [];
        const what =
          entry.intervalMs > 0
            ? `${readableDuration(entry.intervalMs, cluster.release.display.wholeUnits)}-interval ${entry.task}`
            : entry.task;
        const magic = entry.xml.attributes['transition-magic'] ?? '';
        return `Only 'private' parameters to ${what} for ${resource.id} on ${node.name} changed: ${magic}`;
      });
    }),
  );
}
