import { clusterOn } from '../../corosync/identity';
import { entryOf } from '../../kernel/records';
import { reach } from '../../network/reach';
import { type RuleTime, ruleTimes } from '../../pacemaker/scheduler/values/rule-times';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { clustersOf } from '../facts/clusters';
import { isReplicatedDatabase, primitivesIn } from '../facts/primitives';
import type { Observation } from '../judge/observe';
import { promotedOn } from '../judge/roles';
import { addressesOf, type Service } from '../judge/services';
import { VRRP } from '../judge/virtual-routers';

/** The parts of a running cluster that can fail, and the services that should outlive them. */
export interface Topology {
  /** The nodes that are online, of every cluster in the world. */
  readonly nodes: readonly ClusterNode[];
  /** The nodes are keepalived's routers, and no Pacemaker runs. */
  readonly isVrrp: boolean;
  /** Those that are not disabled. */
  readonly services: readonly Service[];
  readonly primitives: Service['primitives'];
  readonly paths: readonly StoragePath[];
  /** Machines that serve as a quorum device. */
  readonly quorumDevices: readonly string[];
  readonly times: readonly LaterTime[];
  /** Fencing needs the shared disks, as fence_scsi does. */
  readonly fencesByDisk: boolean;
}

export interface LaterTime extends RuleTime {
  /** The cron jobs and systemd timers that are due, and the scripts that are running. */
  readonly jobs?: readonly string[];
}

export interface ClusterNode {
  readonly machine: string;
  /** Its name in the cluster. */
  readonly name: string;
  readonly cluster: string;
  /** A Pacemaker Remote node: it runs resources, but has no vote. */
  readonly isRemote: boolean;
}

/** A node's connection to an iSCSI target that the cluster doesn't manage. */
export interface StoragePath {
  readonly machine: string;
  readonly server: string;
  readonly network: string;
}

const DISK_FENCING = /^fence_(scsi|mpath|sbd)$/;

export function topologyOf(observation: Observation): Topology {
  const { world } = observation;
  const cibs = clustersOf(world).map(({ cib }) => cib);
  const machines = Object.values(world.machines);
  const voters = machines.flatMap(({ name: machine, power, pacemaker, corosync }) =>
    power === 'running' && pacemaker?.cib && corosync
      ? [{ machine, name: pacemaker.nodeName, cluster: clusterOn(machine, corosync), isRemote: false }]
      : [],
  );
  const remotes = machines.flatMap(({ name: machine, power, pacemaker }) => {
    const host = power === 'running' && voters.find((voter) => voter.machine === pacemaker?.remote?.host);
    return host && pacemaker ? [{ machine, name: pacemaker.nodeName, cluster: host.cluster, isRemote: true }] : [];
  });
  const isVrrp = observation.clusters.some(({ name }) => name === VRRP);
  const routers = machines.flatMap(({ name, power, keepalived }) =>
    power === 'running' && keepalived ? { machine: name, name, cluster: VRRP, isRemote: false } : [],
  );
  const nodes = isVrrp ? routers : [...voters, ...remotes];
  const services = observation.services.flatMap(({ service }) => (service.isDisabled ? [] : service));
  const floating = services.flatMap(addressesOf);
  return {
    nodes,
    isVrrp,
    services,
    primitives: services.flatMap(({ primitives }) => primitives),
    paths: machinesOf({ nodes }, world).flatMap((machine) => pathsOf(world, machine, floating)),
    quorumDevices: machines.filter(({ qnetd }) => qnetd?.clients.length).map(({ name }) => name),
    times: ruleTimes(cibs, Math.floor((world.epoch + world.now) / 1000)),
    fencesByDisk: cibs.flatMap(primitivesIn).some(({ type }) => DISK_FENCING.test(type)),
  };
}

function pathsOf(world: World, machine: Machine, floating: readonly string[]): StoragePath[] {
  const paths = new Map<string, StoragePath>();
  for (const { portal } of machine.iscsi?.sessions ?? []) {
    const way = reach(world, machine.name, portal.address);
    if (way.kind !== 'connected' || way.machine === machine.name || floating.includes(portal.address)) continue;
    const network = machine.network.nics.find(({ name }) => name === way.device)?.network;
    if (network) paths.set(`${way.machine} ${network}`, { machine: machine.name, server: way.machine, network });
  }
  return [...paths.values()];
}

export const machinesOf = ({ nodes }: Pick<Topology, 'nodes'>, world: World): Machine[] =>
  nodes.map(({ machine }) => entryOf(world.machines, machine) as Machine);

export const storageServers = ({ paths }: Topology): string[] => [...new Set(paths.map(({ server }) => server))];

/** The primary of a replicated database. */
export const primaryIn = ({ primitives }: Topology, world: World): string | undefined =>
  primitives.filter(isReplicatedDatabase).flatMap(({ id }) => promotedOn(world, id))[0];
