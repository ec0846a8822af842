import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import type { Protocol } from './firewall';
import { interfacesOf } from './interfaces';
import { filteringMachine } from './reach';
import { listenerAt } from './sockets';

/** Traffic between two machines that a packet filter stops. */
export interface Block {
  readonly network: string;
  readonly from: string;
  readonly to: string;
  /** The machine whose filter rules block the traffic. */
  readonly by: string;
  readonly services: readonly BlockedService[];
}

export type BlockedService = 'corosync' | 'qnetd' | 'iscsi' | 'pcsd' | 'ssh' | 'ping';

const SERVICES: readonly (readonly [BlockedService, 'tcp' | 'icmp', number])[] = [
  ['qnetd', 'tcp', 5403],
  ['iscsi', 'tcp', 3260],
  ['pcsd', 'tcp', 2224],
  ['ssh', 'tcp', 22],
  ['ping', 'icmp', 0],
];

const COROSYNC_PORT = 5405;

const filters = ({ power, network }: Machine) =>
  power === 'running' && (network.firewall?.panic || (network.tables?.length ?? 0) > 0);

/**
 * Lists the traffic blocked by iptables, nft, firewalld's direct rules or panic mode. Ports that a zone merely leaves
 * closed are omitted.
 */
export function blocksOf(world: World): Block[] {
  const machines = Object.values(world.machines);
  if (!machines.some(filters)) return [];
  return machines.flatMap((from) =>
    machines.flatMap((to) => (from !== to && (filters(from) || filters(to)) ? between(world, from, to) : [])),
  );
}

/** Each link has a port of its own. The daemons that still run know it for the addresses of those that don't. */
function corosyncPort(world: World, address: string): number {
  for (const { corosync } of Object.values(world.machines)) {
    const links = Object.values(corosync?.links ?? {}).flatMap((ofPeer) => Object.entries(ofPeer));
    const found = links.find(([, link]) => link.localAddress === address || link.remoteAddress === address);
    const settings = found && entryOf(corosync?.settings.totem.interfaces, found[0]);
    if (settings) return settings.port;
  }
  return COROSYNC_PORT;
}

function between(world: World, from: Machine, to: Machine): Block[] {
  return interfacesOf(world, to).flatMap(({ network, addresses: [own] }) => {
    if (network === null || !own || own.address.includes(':')) return [];
    const stopped = new Map<string, BlockedService[]>();
    const probe = (service: BlockedService, protocol: Protocol, port: number) => {
      const flow = service === 'corosync' ? { sourcePort: port, established: true } : {};
      const by = filteringMachine(world, from.name, own.address, port, protocol, flow);
      if (by !== null) stopped.set(by, [...(stopped.get(by) ?? []), service]);
    };
    // Probe the corosync port even without a listener, so that the rules that isolated a fenced node are still
    // reported.
    if ([from, to].every(({ kind, corosync, packages }) => kind === 'guest' && (corosync || !packages.keepalived))) {
      probe('corosync', 'udp', corosyncPort(world, own.address));
    }
    for (const [service, protocol, port] of SERVICES) {
      if (protocol === 'icmp' || listenerAt(to, own.address, port, protocol)) probe(service, protocol, port);
    }
    return [...stopped].map(([by, services]) => ({ network, from: from.name, to: to.name, by, services }));
  });
}
