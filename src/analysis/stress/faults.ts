/** The faults that a cluster can meet. Promises, the stress test and the search each choose from this one list. */
import { entryOf } from '../../kernel/records';
import { inPrefix } from '../../network/addresses';
import { guestAt } from '../../network/guests';
import type { Machine } from '../../world/machine';
import { isReplicatedDatabase } from '../facts/primitives';
import { roleOn } from '../judge/roles';
import type { Baseline } from './baseline';
import { machinesOf, type StoragePath, storageServers } from './topology';

type OfMachine<Kind> = Kind extends string ? { readonly kind: Kind; readonly machine: string } : never;

/** One thing that goes wrong. Nodes are named by their machines. */
export type ClusterFault =
  | OfMachine<'power-off' | 'freeze' | 'panic' | 'reset' | 'reboot' | 'isolate' | 'standby' | 'corosync'>
  | OfMachine<'fence-outage' | 'storage-server' | 'quorum-device' | 'quorum-device-reset'>
  | { readonly kind: 'split'; readonly sides: readonly [readonly string[], readonly string[]] }
  /** A primitive dies without the cluster being told. */
  | { readonly kind: 'kill'; readonly resource: string }
  | ({ readonly kind: 'storage-path' } & StoragePath)
  /** A cable towards the clients is pulled. */
  | { readonly kind: 'uplink'; readonly machine: string; readonly nic: string; readonly network: string }
  /** A node loses its peers on one of several networks, or its quorum device on all. */
  | { readonly kind: 'link'; readonly machine: string; readonly peers: readonly string[]; readonly network?: string }
  /** A node briefly loses a network over which it doesn't talk to its peers. */
  | { readonly kind: 'network-outage'; readonly machine: string; readonly network: string };

export type FaultOf<Kind extends ClusterFault['kind']> = Extract<ClusterFault, { kind: Kind }>;

/** Larger clusters get one split of each size, because the number of splits doubles with each node. */
const ALL_SPLITS_MAX = 6;

export const votersOf = ({ topology }: Baseline): string[] =>
  topology.nodes.flatMap(({ machine, isRemote }) => (isRemote ? [] : machine));

/** The machines of each cluster. */
export const clustersIn = ({ topology: { nodes } }: Baseline): string[][] =>
  [...new Set(nodes.map(({ cluster }) => cluster))].map((id) =>
    nodes.filter(({ cluster }) => cluster === id).map(({ machine }) => machine),
  );

/** Every fault of these kinds, in their order. */
export const faultsIn = <Kind extends ClusterFault['kind']>(baseline: Baseline, kinds: readonly Kind[]) =>
  kinds.flatMap((kind) => faultsOfKind(baseline, kind)) as FaultOf<Kind>[];

function faultsOfKind(baseline: Baseline, kind: ClusterFault['kind']): readonly ClusterFault[] {
  const { topology } = baseline;
  const nodes = topology.nodes.map(({ machine }) => machine);
  const voters = votersOf(baseline);
  const on = (machines: readonly string[]) => machines.map((machine) => ({ kind, machine }) as ClusterFault);
  switch (kind) {
    case 'power-off':
    case 'freeze':
    case 'panic':
    case 'isolate':
    case 'standby':
    case 'reboot':
      return on(nodes);
    case 'reset':
    case 'corosync':
    case 'fence-outage':
      return on(voters);
    case 'storage-server':
      return on(storageServers(topology).filter((machine) => !nodes.includes(machine)));
    case 'quorum-device':
      return on(topology.quorumDevices);
    case 'quorum-device-reset':
      return on(topology.quorumDevices.filter((machine) => !voters.includes(machine)));
    case 'split':
      // VRRP has no quorum, so a split gives two masters however it is configured.
      if (topology.isVrrp) return [];
      return clustersIn(baseline).flatMap((cluster) => splitsOf(cluster.filter((each) => voters.includes(each))));
    case 'kill':
      return killable(baseline).map((resource) => ({ kind, resource }));
    case 'storage-path':
      return topology.paths.map((path) => ({ kind, ...path }));
    case 'uplink':
      return uplinksOf(baseline);
    case 'link':
      return voters.flatMap((machine) => linksOf(baseline, machine));
    case 'network-outage':
      return voters.flatMap((machine) => networkOutagesOf(baseline, machine));
  }
}

function killable({ world, topology }: Baseline): string[] {
  const { isVrrp, primitives } = topology;
  if (isVrrp) return [...new Set(primitives.flatMap(({ id, address }) => (address ? [] : id)))];
  return primitives.flatMap(({ id }) => (machinesOf(topology, world).some((node) => roleOn(node, id)) ? id : []));
}

/** The cables behind the virtual IPs that answer. Of a bond or a bridge, that is the port in use. */
function uplinksOf({ world, observation }: Baseline): FaultOf<'uplink'>[] {
  const uplinks = observation.addresses.flatMap(({ address, holders: [machine = ''], isUp }) => {
    const node = entryOf(world.machines, machine);
    const nics = node?.network.nics ?? [];
    const device = node && guestAt(node, address)?.device;
    const holder = nics.find(
      ({ name, addresses }) => name === device || addresses.some((each) => each.address === address),
    );
    const port = nics.find(
      ({ name, port }) => port?.master === holder?.name && name === (holder?.bond?.active ?? name),
    );
    const { name: nic, network } = (holder?.kind ? port : holder) ?? {};
    return isUp && nic && network ? [{ kind: 'uplink' as const, machine, nic, network }] : [];
  });
  return [...new Map(uplinks.map((fault) => [`${fault.machine} ${fault.nic}`, fault])).values()];
}

/** Each cable of a machine towards the clients, so both of a bond. Without a virtual IP, each cable. */
export function cablesOf(baseline: Baseline, machine: string): FaultOf<'uplink'>[] {
  const networks = uplinksOf(baseline).map(({ network }) => network);
  const nics = entryOf(baseline.world.machines, machine)?.network.nics ?? [];
  return nics.flatMap(({ name: nic, network, kind }) =>
    kind || !network || (networks.length > 0 && !networks.includes(network))
      ? []
      : { kind: 'uplink', machine, nic, network },
  );
}

/** The smaller side comes first. */
function splitsOf(nodes: readonly string[]): ClusterFault[] {
  const subset = (bits: number) => nodes.filter((_, at) => bits & (1 << at));
  const sides =
    nodes.length > ALL_SPLITS_MAX
      ? nodes.map((_, size) => nodes.slice(0, size))
      : Array.from({ length: 2 ** nodes.length }, (_, bits) => subset(bits));
  return sides
    .filter(
      ({ length, 0: first }) =>
        length > 0 && (2 * length < nodes.length || (2 * length === nodes.length && first === nodes[0])),
    )
    .sort((a, b) => a.length - b.length)
    .map((side) => ({ kind: 'split', sides: [side, nodes.filter((node) => !side.includes(node))] }));
}

function networkOutagesOf(baseline: Baseline, machine: string): ClusterFault[] {
  const shared = peerNetworks(baseline, machine);
  const { nics } = (entryOf(baseline.world.machines, machine) as Machine).network;
  return nics.flatMap(({ network, addresses }) =>
    network && addresses.length > 0 && !shared.includes(network) ? { kind: 'network-outage', machine, network } : [],
  );
}

function linksOf(baseline: Baseline, machine: string): ClusterFault[] {
  const { quorumDevices } = baseline.topology;
  const voters = votersOf(baseline);
  const peers = voters.filter((name) => name !== machine);
  const networks = peerNetworks(baseline, machine);
  // The loss of an only network is a split, and two nodes have their links in common.
  const isCovered = networks.length < 2 || (voters.length === 2 && machine !== voters[0]);
  return [
    ...(isCovered ? [] : networks).map((network): ClusterFault => ({ kind: 'link', machine, peers, network })),
    ...quorumDevices.flatMap((device): ClusterFault[] =>
      voters.includes(device) ? [] : [{ kind: 'link', machine, peers: [device] }],
    ),
  ];
}

/** The networks that carry corosync or replication. */
function peerNetworks({ world, topology }: Baseline, machine: string): string[] {
  const { corosync, drbd = {}, network } = entryOf(world.machines, machine) as Machine;
  const used = [
    ...Object.values(corosync?.localAddresses ?? {}),
    ...Object.values(drbd).map(({ link }) => link?.local.address),
  ];
  const databases = topology.primitives.filter(isReplicatedDatabase);
  const primaries = databases.flatMap(({ parameters }) => parameters.master_ip ?? []);
  const isUsed = ({ address, prefix }: { address: string; prefix: number }) =>
    used.includes(address) || primaries.some((primary) => inPrefix(primary, address, prefix));
  return network.nics.flatMap((nic) => (nic.network && nic.addresses.some(isUsed) ? nic.network : []));
}
