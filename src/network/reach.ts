import { observerOf } from '../kernel/observer';
import { entryOf } from '../kernel/records';
import { remembered } from '../kernel/remembered';
import { isTracing, tracePassed, traceRefused } from '../kernel/trace';
import type { Weakness } from '../world/fault';
import type { Machine } from '../world/machine';
import type { Network, Nic } from '../world/network';
import type { World } from '../world/world';
import { inPrefix, parseCidr } from './addresses';
import { isCut, isStalled, weaknessOf } from './faults';
import {
  type FirewallVerdict,
  firewallVerdict,
  masquerades,
  outgoingVerdict,
  type Packet,
  type Protocol,
  redirectionOf,
  zoneOf,
} from './firewall';
import { guestAt } from './guests';
import { bridgeInterface, hasCarrier, holdsAddress } from './interfaces';
import { OUTSIDE, OUTSIDE_LATENCY_MS, outsideAnswers, outsidePort } from './outside';
import { type TrackedPacket, tablesVerdict } from './packet-filter';
import { listensAt, managementPortAt } from './rack';
import { canReply } from './return-path';
import { routeTo } from './routes';
import { listenerAt } from './sockets';
import { isSysctlOn } from './sysctl';
import { portName, traceDeadLink, traceNoHolder, traceNoListener, traceNoRoute } from './trace-points';
import { inSeries, roundTripDelay } from './weak-links';

/** Round trip on a virtual network, in ms. Callers that sleep round it up to whole ms. */
export const LAN_LATENCY_MS = 0.3;

/** Round trip on the loopback interface, in ms. */
const LOOPBACK_LATENCY_MS = 0.05;

/** Why a connection fails, in terms of the errors of connect(2). Each client prints its own message for them. */
export type Failure =
  /** ECONNREFUSED: the machine is reachable but nothing listens on the port. */
  | { kind: 'refused' }
  /** ETIMEDOUT: packets are dropped silently until the client times out. */
  | { kind: 'timeout' }
  /** EHOSTUNREACH after three seconds: no host answers ARP for the address. */
  | { kind: 'no-route' }
  /** EHOSTUNREACH at once: the destination's firewall answers `admin-prohibited`. */
  | { kind: 'prohibited' }
  /** ENETUNREACH at once: this machine has no route. */
  | { kind: 'network-unreachable' };

export interface Arrival {
  kind: 'connected';
  /** Machine that answers, or `outside` for a BMC, a PDU and the world beyond the simulated networks. */
  machine: string;
  /** Round-trip time in fractional ms, including delays from link faults. */
  latencyMs: number;
  /** Present if a link on the way loses or delays packets. A sender of single packets draws their fate from it. */
  weakness?: Weakness;
  /** Whether that loss holds TCP up just now. */
  isStalled?: boolean;
  /** Address that the packets come from, as the other side sees it. */
  source: string;
  /** The interfaces through which the packets leave and arrive; both are `lo` for local traffic. */
  device: string;
  arrivesBy: string;
  /** The final destination, if a firewall forwarded the connection to another port or address. */
  redirected?: { address: string; port: number };
}

/**
 * What becomes of a packet. Ask for it each time rather than keeping it, since any change of a link, route or firewall
 * can alter it. Don't change it: callers share it. Failures have kinds because clients wait and complain differently for each.
 */
export type Reach = Arrival | Failure;
export type Connection = Reach;

/** Whether a machine is powered on and not crashed or paused, so that it answers ARP and ping. */
function isResponsive(machine: Machine): boolean {
  return machine.power === 'running' || machine.power === 'stopping' || machine.power === 'booting';
}

/**
 * Follows packets from a machine to an address and back: routing, NICs, cables, bridges, ARP, faults and power.
 * Returns where they arrive, or why they don't. Firewalls and sockets aren't looked at.
 */
export const reach = remembered(followPackets, (_, from, address) => `${from} ${address}`);

function followPackets(world: World, from: string, address: string): Reach {
  const machine = entryOf(world.machines, from);
  if (!machine || !isResponsive(machine)) return { kind: 'network-unreachable' };
  if (holdsAddress(world, machine, address)) {
    const source = address === '0.0.0.0' ? '127.0.0.1' : address;
    return { kind: 'connected', machine: from, latencyMs: LOOPBACK_LATENCY_MS, source, device: 'lo', arrivesBy: 'lo' };
  }
  const hop = routeTo(world, machine, address);
  if (!hop) {
    traceNoRoute(world, from, address);
    return { kind: 'network-unreachable' };
  }
  tracePassed('route', from);

  const guest = guestAt(machine, address);
  if (guest?.device === hop.nic.name) {
    if (guest.isDirect) return { kind: 'no-route' };
    const { device } = guest;
    return {
      kind: 'connected',
      machine: from,
      latencyMs: LAN_LATENCY_MS,
      source: hop.source,
      device,
      arrivesBy: device,
    };
  }

  // Traffic arriving on a bond or bridge port goes to its master, so an address left on the port gets no replies.
  if (hop.nic.port || !hasCarrier(world, hop.nic)) {
    traceDeadLink(world, machine, hop.nic);
    return { kind: 'no-route' };
  }
  tracePassed('link', from);

  if (hop.nic.network === null) return beyondUplink(world, machine, hop.nic, hop.source, address);
  const neighbour = hop.gateway ?? address;
  if (managementPortAt(world, neighbour)?.network === hop.nic.network && hop.gateway === null) {
    if (isCut(world, hop.nic.network, from, OUTSIDE)) {
      traceRefused('link.cut', from, hop.nic.network, address);
      return { kind: 'timeout' };
    }
    const { source, nic } = hop;
    return { kind: 'connected', machine: OUTSIDE, latencyMs: LAN_LATENCY_MS, source, device: nic.name, arrivesBy: '' };
  }
  const found = findHolder(world, machine, hop.nic.network, neighbour);
  if (found.kind !== 'found') return found;
  if (!guestAt(found.machine, neighbour) && !canReply(world, found.machine, machine, hop)) return { kind: 'timeout' };
  const start: Arrival = {
    kind: 'connected',
    machine: from,
    latencyMs: 0,
    source: hop.source,
    device: hop.nic.name,
    arrivesBy: '',
  };
  const arrival = crossNetwork(world, start, hop.nic.network, found);
  const way = neighbour === address ? arrival : routeViaGateway(world, arrival, hop.nic.network, found, address);
  if (way.kind === 'connected') tracePassed('address', way.machine);
  else traceNoRoute(world, from, address, neighbour);
  return way;
}

/** Extends a way across one network, from the machine that it has reached to another. */
function crossNetwork(world: World, way: Arrival, network: string, { machine, nic }: Holder): Arrival {
  const weakness = weaknessOf(world, network, way.machine, machine.name);
  const latencyMs = way.latencyMs + LAN_LATENCY_MS + roundTripDelay(weakness);
  const arrival = { ...way, machine: machine.name, latencyMs, arrivesBy: nic.name };
  if (!weakness) return arrival;

  return {
    ...arrival,
    weakness: inSeries(way.weakness, weakness),
    isStalled: way.isStalled || isStalled(world, network, way.machine, machine.name),
  };
}

interface Holder {
  kind: 'found';
  machine: Machine;
  nic: Nic;
}

/**
 * Finds the machine that receives packets for an address on a network. If several reachable machines hold it, the last
 * to send gratuitous ARP wins. If link faults cut off all holders, the packets time out.
 */
function findHolder(world: World, from: Machine, networkName: string, address: string): Holder | Failure {
  const network = entryOf(world.networks, networkName);
  if (!network?.active) return { kind: 'no-route' };
  const holders = holdersOf(world, network, address);
  const open = holders.filter((holder) => !isCut(world, networkName, from.name, holder.machine.name));
  if (holders.length === 0) {
    traceNoHolder(world, from.name, networkName, address);
    return { kind: 'no-route' };
  }
  if (open.length === 0) {
    traceRefused('link.cut', from.name, networkName, address);
    return { kind: 'timeout' };
  }
  const last = entryOf(network.arp, address);
  return (last === undefined ? undefined : open.find((holder) => holder.nic.mac === last)) ?? (open[0] as Holder);
}

/** Every machine that answers ARP for an address on a network, the hypervisor's bridge included, in order. */
export function holdersOf(world: World, network: Network, address: string): Holder[] {
  const holders: Holder[] = [];
  for (const machine of Object.values(world.machines)) {
    if (!isResponsive(machine)) continue;
    const guest = guestAt(machine, address);
    for (const nic of machine.network.nics) {
      if (nic.network !== network.name || !nic.up || !nic.plugged || nic.port) continue;
      if (guest?.device === nic.name || nic.addresses.some((own) => own.address === address))
        holders.push({ kind: 'found', machine, nic });
    }
    if (machine.kind === 'hypervisor' && (network.router === address || network.address?.startsWith(`${address}/`))) {
      holders.push({ kind: 'found', machine, nic: bridgeInterface(network) });
    }
  }
  return holders;
}

/** Routes a packet onwards from a gateway. Only the hypervisor forwards packets. */
function routeViaGateway(world: World, arrival: Arrival, networkName: string, gateway: Holder, address: string): Reach {
  if (holdsAddress(world, gateway.machine, address)) return arrival;
  const network = entryOf(world.networks, networkName);
  // Guests do not forward packets, and drop them silently.
  if (gateway.machine.kind !== 'hypervisor' || !network) return { kind: 'timeout' };
  const elsewhere = Object.values(world.networks).find((other) => {
    const cidr = other.active && other.address !== null ? parseCidr(other.address) : null;
    return cidr !== null && inPrefix(address, cidr.address, cidr.prefix);
  });
  if (network.router && elsewhere?.router) return routeWithinSite(world, arrival, gateway.machine, elsewhere, address);
  // libvirt rejects traffic between its networks, and traffic leaving an isolated network, with `port unreachable`.
  if (elsewhere || network.forward === 'none') return { kind: 'refused' };
  if (!hasUplink(gateway.machine)) return { kind: 'no-route' };
  if (!outsideAnswers(address)) return { kind: 'timeout' };
  return { ...arrival, machine: OUTSIDE, latencyMs: arrival.latencyMs + OUTSIDE_LATENCY_MS, arrivesBy: '' };
}

/** Forwards a packet to another network of the site's router. */
function routeWithinSite(world: World, arrival: Arrival, router: Machine, { name }: Network, address: string): Reach {
  if (managementPortAt(world, address)?.network === name) return { ...arrival, machine: OUTSIDE, arrivesBy: '' };

  const found = findHolder(world, router, name, address);
  if (found.kind !== 'found') return found;
  // The answer needs a way back.
  if (!routeTo(world, found.machine, arrival.source)) return { kind: 'timeout' };

  return crossNetwork(world, arrival, name, found);
}

/** Whether a hypervisor is connected to the world outside: one without NICs counts as connected. */
function hasUplink(machine: Machine): boolean {
  const nics = machine.network.nics;
  return nics.length === 0 || nics.some((nic) => nic.network === null && nic.up && nic.plugged);
}

function beyondUplink(world: World, machine: Machine, nic: Nic, source: string, address: string): Reach {
  if (!outsideAnswers(address)) {
    traceNoRoute(world, machine.name, address, nic.name);
    return { kind: 'timeout' };
  }
  return {
    kind: 'connected',
    machine: machine.kind === 'hypervisor' ? OUTSIDE : machine.name,
    latencyMs: OUTSIDE_LATENCY_MS,
    source,
    device: nic.name,
    arrivesBy: '',
  };
}

export interface Flow {
  /** The source port, which defaults to an ephemeral port. */
  sourcePort?: number;
  /** Whether connection tracking already considers the flow established. */
  established?: boolean;
}

/**
 * Follows a connection (or a datagram and its answer) to a port of an address, through routes, firewalls and sockets.
 * Returns where it arrives, or why it fails.
 */
export const connect = remembered(
  followConnection,
  (_, from, address, port, protocol, flow?) =>
    `${from} ${address} ${port} ${protocol} ${flow?.sourcePort} ${flow?.established}`,
);

function followConnection(
  world: World,
  from: string,
  address: string,
  port: number,
  protocol: 'tcp' | 'udp',
  flow: Flow = {},
): Connection {
  const way = reach(world, from, address);
  if (way.kind !== 'connected') return way;
  if (way.isStalled && protocol === 'tcp') return { kind: 'timeout' };
  const stop = findFilterBlock(world, from, way, { destination: address, port, protocol }, flow);
  if (stop) return stop.failure;
  if (way.machine === OUTSIDE) {
    const device = managementPortAt(world, address);
    if (device && listensAt(device, port, protocol)) return way;
    if (device) {
      traceRefused('listener.management', '', portName({ port, protocol }), address);
      return { kind: 'refused' };
    }
    const state = outsidePort(address, port, protocol);
    return state === 'open' ? way : { kind: state === 'closed' ? 'refused' : 'timeout' };
  }
  const machine = world.machines[way.machine];
  if (!machine) return { kind: 'timeout' };
  const packet: Packet = { interface: way.arrivesBy, source: way.source, destination: address, protocol, port };
  const blocked = outboundFailure(world, from, way, packet);
  if (blocked) return blocked;
  const guest = guestAt(machine, address);
  if (guest?.openPorts?.includes(port) === false) return { kind: 'prohibited' };
  if (guest) return listenerAt(machine, address, port, protocol) ? way : { kind: 'refused' };
  const target = way.arrivesBy === 'lo' ? null : redirectionOf(machine, packet);
  if (target?.address) return followPortForward(world, machine, way, target.address, target.port, protocol);
  if (target) {
    const redirected = { address, port: target.port };
    return listenerAt(machine, address, target.port, protocol) ? { ...way, redirected } : { kind: 'refused' };
  }
  const refused = inboundFailure(machine, packet);
  if (refused) return refused;
  if (!isListening(world, machine, address, port, protocol)) {
    traceNoListener(machine, packet);
    return { kind: 'refused' };
  }
  tracePassed('listener', machine.name);
  return way;
}

function isListening(world: World, machine: Machine, address: string, port: number, protocol: 'tcp' | 'udp'): boolean {
  if (machine.power === 'booting' && machine.network.sockets.length === 0) return false;
  if (listenerAt(machine, address, port, protocol)) return true;
  return machine.kind === 'hypervisor' && isDnsmasq(world, address, port, protocol);
}

/** Follows an ICMP echo there and back. Returns where it arrives, or why it fails. */
export function ping(world: World, from: string, address: string): Reach {
  const way = echo(world, from, address);
  observerOf(world)?.(`ping ${address}`, way.kind === 'connected' ? 'answers' : way.kind);
  return way;
}

function echo(world: World, from: string, address: string): Reach {
  const way = reach(world, from, address);
  if (way.kind !== 'connected') return way;
  const stop = findFilterBlock(world, from, way, { destination: address, port: 0, protocol: 'icmp' }, {});
  if (stop) return stop.failure;
  if (way.machine === OUTSIDE) return way;
  const machine = world.machines[way.machine];
  if (guestAt(machine, address)) return way;
  if (!machine || (!address.includes(':') && ignoresEchoes(machine))) {
    traceRefused('firewall.echo', way.machine, 'ICMP');
    return { kind: 'timeout' };
  }
  const packet: Packet = {
    interface: way.arrivesBy,
    source: way.source,
    destination: address,
    protocol: 'icmp',
    port: 0,
  };
  return outboundFailure(world, from, way, packet) ?? inboundFailure(machine, packet) ?? way;
}

const ignoresEchoes = (machine: Machine) => isSysctlOn(machine, 'net/ipv4/icmp_echo_ignore_all');

/** Checks whether an established TCP connection still works. Closed ports and firewalld zones do not affect it. */
export function checkEstablished(world: World, from: string, address: string, port: number): Reach {
  const way = reach(world, from, address);
  if (way.kind !== 'connected') return way;
  if (way.isStalled) return { kind: 'timeout' };
  const stop = findFilterBlock(
    world,
    from,
    way,
    { destination: address, port, protocol: 'tcp' },
    { established: true },
  );
  return stop?.failure ?? way;
}

/** Whether UDP datagrams between equal ports reach the destination while a packet filter blocks the replies. */
export function isFilteredBackwards(world: World, from: string, address: string, port: number): boolean {
  const way = reach(world, from, address);
  if (way.kind !== 'connected') return false;
  const flow = { sourcePort: port, established: true };
  return findFilterBlock(world, from, way, { destination: address, port, protocol: 'udp' }, flow)?.isReply ?? false;
}

/** The machine whose tables or panic mode stop a flow that would otherwise arrive. */
export function filteringMachine(
  world: World,
  from: string,
  address: string,
  port: number,
  protocol: Protocol,
  flow: Flow,
): string | null {
  const way = reach(world, from, address);
  if (way.kind !== 'connected') return null;
  return findFilterBlock(world, from, way, { destination: address, port, protocol }, flow)?.machine ?? null;
}

const EPHEMERAL_PORT = 49152;

/**
 * Finds where netfilter rules or panic mode block a flow at either end, checking its first packet, later packets and
 * replies.
 */
function findFilterBlock(
  world: World,
  from: string,
  way: Arrival,
  target: Pick<Packet, 'destination' | 'port' | 'protocol'>,
  { sourcePort = EPHEMERAL_PORT, established = false }: Flow,
): { machine: string; failure: Failure; isReply: boolean } | null {
  const client = { machine: entryOf(world.machines, from), device: way.device };
  const reached = world.machines[way.machine];
  const server = { machine: guestAt(reached, target.destination) ? undefined : reached, device: way.arrivesBy };
  const panics = ({ machine, device }: typeof client) =>
    device !== 'lo' && machine?.network.firewall?.panic && !machine.network.firewall.flushed;
  if (![client, server].some((end) => end.machine?.network.tables || panics(end))) return null;
  const first = { ...target, source: way.source, sourcePort, state: 'new', isReply: false } as const;
  const later = { ...first, state: 'established' } as const;
  const turned = { source: target.destination, destination: way.source, sourcePort: target.port, port: sourcePort };
  const packets: Omit<TrackedPacket, 'interface'>[] = [
    ...(established ? [] : [first]),
    ...(established || target.protocol === 'tcp' ? [later] : []),
    { ...later, ...turned, isReply: true },
  ];
  for (const packet of packets) {
    const [sender, receiver] = packet.isReply ? [server, client] : [client, server];
    for (const [end, direction] of [
      [sender, 'out'],
      [receiver, 'in'],
    ] as const) {
      if (!end.machine) continue;
      const verdict = panics(end)
        ? 'drop'
        : tablesVerdict(end.machine, direction, { ...packet, interface: end.device });
      if (verdict === 'accept') continue;
      traceRefused(panics(end) ? 'firewall.panic' : 'firewall.rule', end.machine.name, portName(target));
      // Only a rejected first packet gives an immediate error. Later packets are retransmitted until the connection
      // times out.
      const kind = packet.state === 'new' ? FAILURES[verdict] : 'timeout';
      return { machine: end.machine.name, failure: { kind }, isReply: packet.isReply };
    }
  }
  return null;
}

const FAILURES = { reject: 'prohibited', refuse: 'refused', drop: 'timeout' } as const;

const failureOf = (verdict: FirewallVerdict): Failure | null =>
  verdict === 'accept' ? null : { kind: FAILURES[verdict] };

/** Returns the failure that the destination's firewalld causes for a new connection, or null if it accepts it. */
function inboundFailure(machine: Machine, packet: Packet): Failure | null {
  const { firewall } = machine.network;
  if (packet.interface === 'lo' || firewall === null) return null;
  const failure = failureOf(firewallVerdict(machine, packet));
  if (!failure) tracePassed('firewall', machine.name);
  else if (isTracing())
    traceRefused('firewall.zone', machine.name, portName(packet), zoneOf(firewall, packet.interface, packet.source));
  return failure;
}

/** Returns the failure that the sender's own firewalld causes for a new connection, or null if it allows it. */
function outboundFailure(world: World, from: string, way: Arrival, packet: Packet): Failure | null {
  const machine = entryOf(world.machines, from);
  if (way.device === 'lo' || !machine || machine.network.firewall === null) return null;
  const { source, destination, protocol, port } = packet;
  const failure = failureOf(outgoingVerdict(machine, { interface: way.device, source, destination, protocol, port }));
  if (failure) traceRefused('firewall.outgoing', from, portName(packet));
  return failure;
}

/**
 * Follows a connection that is port-forwarded to another machine. Without masquerading, the replies bypass the
 * forwarder and are lost.
 */
function followPortForward(
  world: World,
  machine: Machine,
  way: Arrival,
  address: string,
  port: number,
  protocol: 'tcp' | 'udp',
): Connection {
  const next = connect(world, machine.name, address, port, protocol);
  if (next.kind !== 'connected') return next;
  if (next.device !== 'lo' && !masquerades(machine, next.device)) return { kind: 'timeout' };
  return { ...next, latencyMs: way.latencyMs + next.latencyMs, redirected: next.redirected ?? { address, port } };
}

/**
 * Whether an address and port belong to the DNS and DHCP server (dnsmasq) that libvirt runs on each active network's
 * bridge.
 */
function isDnsmasq(world: World, address: string, port: number, protocol: 'tcp' | 'udp'): boolean {
  if (port !== 53 && !(port === 67 && protocol === 'udp')) return false;
  return Object.values(world.networks).some(
    (network) => network.active && (network.router === address || network.address?.startsWith(`${address}/`)),
  );
}

/** Why connect(2) fails. */
export const CONNECT_ERRORS: Readonly<Record<Failure['kind'], string>> = {
  refused: 'Connection refused',
  timeout: 'Connection timed out',
  'no-route': 'No route to host',
  prohibited: 'No route to host',
  'network-unreachable': 'Network is unreachable',
};
