import { isOnLoopback } from '../../../corosync/identity';
import type { Node, Primitive } from '../../../pacemaker/scheduler/model/resource';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { type Cluster, machineOfNode } from '../../facts/clusters';
import { unitFacts } from '../../facts/units';
import { type AddressClash, clashesIn } from '../../judge/address-clashes';
import { allowedNodes } from '../cib/allowed-nodes';
import { type Configuration, readConfiguration } from '../cib/configuration';

/** One cluster with its machines. */
export interface Site {
  readonly world: World;
  readonly configuration: Configuration;
  /** The machines of the full members, as far as they run. */
  readonly members: readonly Machine[];
  readonly clashes: readonly AddressClash[];
  /** Those of the members that a resource is allowed on. */
  hostsOf(primitive: Primitive): Machine[];
}

export function siteOf(world: World, cluster: Cluster): Site {
  const configuration = readConfiguration(cluster.cib, world.epoch + world.now);
  // Debian's packaged cluster calls its only node node1, on any machine.
  const { corosync } = cluster.machine;
  const machineOf = (name: string) =>
    corosync && isOnLoopback(corosync.settings) ? cluster.machine : machineOfNode(world, name);
  const machinesOf = (nodes: readonly Node[]) =>
    nodes.flatMap(({ name, kind }) => {
      const machine = kind === 'cluster' ? machineOf(name) : undefined;
      return machine?.power === 'running' ? machine : [];
    });
  return {
    world,
    configuration,
    members: machinesOf(configuration.members),
    clashes: clashesIn(world, cluster),
    hostsOf: (primitive) => machinesOf(allowedNodes(configuration, primitive)),
  };
}

/** Whether a machine joins its cluster when it boots. */
export const joinsAtBoot = (machine: Machine): boolean => unitFacts(machine, 'pacemaker').enabled;
