import { clusterOf } from '../../corosync/identity';
import { isAlive } from '../../corosync/nodes';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { type Found, watcher } from './watcher';

export const partitionWatcher = watcher({ kind: 'two-partitions', find: twoPartitions });

/**
 * Finds quorate partitions of one cluster that exclude each other. A node that has lost the token and not yet joined a
 * new ring is ignored: it can't act on its old quorum.
 */
function twoPartitions(world: World): Found[] {
  const partitions = new Map<string, Map<string, { members: readonly number[]; nodes: Machine[] }>>();
  for (const machine of Object.values(world.machines)) {
    if (!isAlive(machine)) continue;
    const { quorum, totem, settings } = machine.corosync;
    if (settings.quorum.provider === null || !quorum.quorate) continue;
    if (totem.state !== 'operational' || totem.tokenMissingSince !== null || totem.synchronizing) continue;
    const cluster = clusterOf(machine.corosync);
    const ofCluster = partitions.get(cluster) ?? new Map();
    partitions.set(cluster, ofCluster);
    const key = quorum.members.join();
    const same = ofCluster.get(key) ?? { members: quorum.members, nodes: [] };
    same.nodes.push(machine);
    ofCluster.set(key, same);
  }
  return [...partitions].flatMap(([what, ofCluster]): Found[] => {
    const all = [...ofCluster.values()];
    const apart = all.filter((one) => all.some((other) => leavesOut(one, other) && leavesOut(other, one)));
    const machines = apart.flatMap(({ nodes }) => nodes.map(({ name }) => name));
    return machines.length > 0 ? [{ kind: 'two-partitions', what, machines: machines.sort() }] : [];
  });
}

function leavesOut({ members }: { members: readonly number[] }, { nodes }: { nodes: readonly Machine[] }): boolean {
  return nodes.some(({ corosync }) => corosync !== null && !members.includes(corosync.nodeId));
}
