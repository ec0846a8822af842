import type { World } from '../../world/world';
import { logInfo } from '../journal';
import type { PacemakerMachine } from '../peers';
import { releaseOf } from '../release/profile';
import type { Cluster } from '../scheduler/model/cluster';
import { parameterDigest } from '../scheduler/state/status/digests';

/** Logs which operations of these resources ran with parameters that differ from the current configuration. */
export function logChangedParameters(
  world: World,
  dc: PacemakerMachine,
  cluster: Cluster,
  ids: readonly string[],
): void {
  for (const node of ids.length > 0 ? cluster.nodes : [])
    for (const { resource, sinceStart } of node.histories) {
      if (!ids.includes(resource.id) || !resource.status.activeOn.includes(node)) continue;
      for (const entry of sinceStart) {
        const { task, intervalMs, xml } = entry;
        if ((task !== 'start' && intervalMs === 0) || cluster.definitionChange(resource, node, entry) === 'none')
          continue;
        const now = parameterDigest(cluster.digestParameters(resource, task, intervalMs, node));
        const what = `${intervalMs}ms-interval ${task} action for ${resource.id} on ${node.name}`;
        const how = `${intervalMs > 0 ? 'reschedule' : 'reload'}:${releaseOf(world).featureSet}`;
        const { 'op-digest': was, 'transition-magic': magic } = xml.attributes;
        logInfo(
          world,
          dc,
          'schedulerd',
          `Parameters to ${what} changed: hash was ${was} vs. now ${now} (${how}) ${magic}`,
        );
      }
    }
}
