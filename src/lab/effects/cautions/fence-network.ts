/** Finds the nodes that can be fenced only over the network whose failure would call for it. */
import { type Cluster, type ClusterNode, clustersOf } from '../../../analysis/facts/clusters';
import { ownAddresses } from '../../../analysis/facts/corosync';
import { parameterIn } from '../../../analysis/facts/meaning';
import { mayCover } from '../../../analysis/review/cib/fence-coverage';
import { resolveHost } from '../../../network/resolve';
import { routeTo } from '../../../network/routes';
import { configuredDevices } from '../../../pacemaker/fencer/registry';
import { configuredLevelsFor } from '../../../pacemaker/fencer/topology';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** Whether a machine reaches a host through the interface that carries all its corosync links. */
function sharesInterface(world: World, machine: Machine, host: string | undefined): boolean {
  const [address] = host ? resolveHost(world, machine.name, host) : [];
  const nic = address && routeTo(world, machine, address)?.nic;
  const links = machine.corosync ? ownAddresses(machine.corosync) : [];
  if (!nic || links.length === 0) return false;

  return links.every((link) => nic.addresses.some((each) => each.address === link));
}

function needsClusterNetwork(world: World, { cib, nodes }: Cluster, target: ClusterNode): boolean {
  const peers = nodes.filter((node) => node !== target && node.machine.corosync);
  const devices = configuredDevices(world, cib).filter(
    ({ agent, parameters }) => agent !== 'fence_kdump' && mayCover(parameters, target),
  );
  const exposed = devices.flatMap(({ id, parameters }) =>
    peers.every(({ machine }) => sharesInterface(world, machine, parameterIn(parameters, 'ip'))) ? id : [],
  );

  const levels = configuredLevelsFor(cib, target.name) ?? devices.map(({ id }) => [id]);
  const methods = levels.filter((ids) => devices.some(({ id }) => ids.includes(id)));
  return peers.length > 0 && methods.length > 0 && methods.every((ids) => ids.some((id) => exposed.includes(id)));
}

/** With sbd, a node that has lost the network resets itself. */
export const fencedOverClusterNetwork = (world: World): string[] =>
  clustersOf(world).flatMap((cluster) =>
    cluster.nodes.flatMap((node) =>
      !node.machine.sbd && needsClusterNetwork(world, cluster, node) ? node.machine.name : [],
    ),
  );
