import { findNode } from '../../analysis/facts/clusters';
import { secondsOf } from '../../analysis/facts/durations';
import { parameterIn } from '../../analysis/facts/meaning';
import { primitivesIn } from '../../analysis/facts/primitives';
import { mayCover } from '../../analysis/review/cib/fence-coverage';
import { hostMapIn } from '../../pacemaker/fencer/hosts';
import { delayRange } from '../../pacemaker/fencer/limits';
import type { World } from '../../world/world';

/** The devices that may be asked to fence a machine's node, with what their parameters mean for that node. */
export function fenceDevicesOf(world: World, machine: string) {
  const { cluster, node } = findNode(world, machine) ?? {};
  if (!cluster || !node) return [];

  return primitivesIn(cluster.cib)
    .filter((primitive) => primitive.class === 'stonith' && mayCover(primitive.parameters, node))
    .map(({ id, type, parameters }) => {
      const { least, most } = delayRange({ agent: type, parameters, unfencing: false }, 'reboot', node.name);
      const agentDelay = secondsOf(parameters.delay ?? '') ?? 0;

      return {
        id,
        ip: parameterIn(parameters, 'ip') ?? '',
        plug: parameterIn(parameters, 'plug') ?? hostMapIn(parameters.pcmk_host_map).get(node.name) ?? node.name,
        minDelay: least / 1000 + agentDelay,
        maxDelay: most / 1000 + agentDelay,
      };
    });
}
