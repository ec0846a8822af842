/** Finds the conditions that block an operation regardless of its orderings. */

import type { Cluster } from '../model/cluster';
import type { Node, Primitive, Resource } from '../model/resource';
import { Role } from '../model/role';
import type { Task } from '../model/task';
import type { Assignment, Placement } from '../placement/placement';
import type { Cause } from './action';

interface Situation {
  readonly cluster: Cluster;
  readonly placement: Placement;
  target(primitive: Primitive): Assignment;
}

/** The operations that a resource's `requires` applies to. */
const ACTIVATING = new Set<Task>(['start', 'promote', 'migrate_to', 'migrate_from']);

/**
 * Whether a resource is unmanaged. Every primitive is if fencing is enabled without a device, since recovery would be
 * unsafe.
 */
export function isLeftAlone({ options, hasFenceDevice }: Cluster, resource: Resource): boolean {
  return resource.unmanaged !== null || (resource.kind === 'primitive' && options.stonithEnabled && !hasFenceDevice);
}

export function obstacleTo(situation: Situation, resource: Primitive, task: Task, node: Node | null): Cause | null {
  const { cluster, placement } = situation;
  if (!node) return { kind: 'not-planned' };
  // An offline guest does not block its actions, because it becomes reachable once its container starts.
  if (!placement.isOnline(node) && (node.kind !== 'guest' || node.needsReset)) return { kind: 'node-offline' };
  if (node.pending) return { kind: 'node-pending' };
  if (task === 'stop' && isLeftAlone(cluster, resource)) return { kind: 'unmanaged' };
  if (!ACTIVATING.has(task) || resource.requires === 'nothing')
    return node.kind === 'guest' && node.needsReset && !cluster.canFence(node) ? { kind: 'node-unclean' } : null;
  if (cluster.hasQuorum) return null;
  const { role, activeOn } = resource.status;
  switch (cluster.options.noQuorumPolicy) {
    case 'stop':
      return { kind: 'no-quorum' };
    case 'demote':
      return role >= Role.Unpromoted ? null : { kind: 'no-quorum' };
    case 'freeze': {
      const isUp = activeOn.some((each) => each.online || each.unclean);
      return isUp && situation.target(resource).role <= role ? null : { kind: 'quorum-freeze' };
    }
    default:
      return null;
  }
}
