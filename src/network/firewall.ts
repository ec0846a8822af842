import { plain } from '../kernel/plain';
import { entryOf } from '../kernel/records';
import type { Machine } from '../world/machine';
import type { FirewallPolicy, FirewallService, FirewallState, FirewallZone } from '../world/network';
import { inPrefix, parseCidr } from './addresses';
import { PACKAGED_SERVICES } from './firewall-services';
import { isRuleProblem, parseRichRule, type RichRule, type RuleAddress } from './richrule';

/**
 * A packet filter's verdict on a new connection. `reject` replies with icmp-admin-prohibited, as zones do. `refuse`
 * replies with icmp-port-unreachable, as rich rules do. `drop` sends no reply.
 */
export type FirewallVerdict = 'accept' | 'reject' | 'refuse' | 'drop';

export type Protocol = 'tcp' | 'udp' | 'icmp' | 'vrrp';

/** firewalld takes a protocol by name or by number, and VRRP often goes by its number. */
const isProtocol = (name: string | undefined, { protocol }: Packet) => (name === '112' ? 'vrrp' : name) === protocol;

/** A connection attempt as the destination's filter sees it. */
export interface Packet {
  /** The interface on which the packet arrives. */
  interface: string;
  source: string;
  destination: string;
  protocol: Protocol;
  /** Destination port; 0 for ICMP. */
  port: number;
}

/** Looks up a firewalld service. A local definition overrides the packaged one. */
export function findService(state: FirewallState | null, name: string): FirewallService | undefined {
  return entryOf(state?.services, name) ?? PACKAGED_SERVICES.get(name);
}

/** Whether a port matches a specification such as `2224/tcp` or `5405-5412/udp`. */
export function portMatches(ports: string, port: number, protocol: Protocol): boolean {
  const slash = ports.indexOf('/');
  if (ports.slice(slash + 1) !== protocol) return false;
  const dash = ports.indexOf('-');
  const first = Number(ports.slice(0, dash < 0 ? slash : dash));
  const last = dash < 0 ? first : Number(ports.slice(dash + 1, slash));
  return port >= first && port <= last;
}

function serviceMatches(state: FirewallState, name: string, packet: Packet, depth = 0): boolean {
  const service = findService(state, name);
  if (!service || depth > 4) return false;
  const family = packet.destination.includes(':') ? 'ipv6' : 'ipv4';
  const target = service.destinations[family];
  const limited = Object.keys(service.destinations).length > 0;
  if (!limited || (target !== undefined && addressMatches(packet.destination, target))) {
    if (service.ports.some((ports) => portMatches(ports, packet.port, packet.protocol))) return true;
    if (service.protocols.some((each) => isProtocol(each, packet))) return true;
  }
  return service.includes.some((included) => serviceMatches(state, included, packet, depth + 1));
}

function addressMatches(address: string, range: string): boolean {
  const cidr = parseCidr(range);
  return cidr !== null && inPrefix(address, cidr.address, cidr.prefix);
}

/** Whether an address matches a zone's source, which is a CIDR range or an ipset. */
function sourceMatches(state: FirewallState, source: string, range: string): boolean {
  const set = /^ipset:(.*)$/.exec(range)?.[1];
  return set === undefined ? addressMatches(source, range) : ipsetContains(state, set, source);
}

function ipsetContains(state: FirewallState, name: string, address: string): boolean {
  return (
    entryOf(state.ipsets, name)?.entries.some((entry) => addressMatches(address, entry.split(',')[0] ?? '')) ?? false
  );
}

/** Selects the zone for a packet: by source address first, then by interface, and otherwise the default zone. */
export function zoneOf(state: FirewallState, interfaceName: string, source: string): string {
  let byInterface: string | null = null;
  for (const name in state.zones) {
    const zone = entryOf(state.zones, name);
    if (zone?.sources.some((range) => sourceMatches(state, source, range))) return name;
    if (byInterface === null && zone?.interfaces.includes(interfaceName)) byInterface = name;
  }
  return byInterface ?? state.defaultZone;
}

/** Verdict of the machine's firewall, if one runs, on a new connection that comes in from another machine. */
export function firewallVerdict(machine: Machine, packet: Packet): FirewallVerdict {
  const state = plain(machine.network.firewall);
  if (!state || state.flushed) return 'accept';
  if (state.panic) return 'drop';
  const name = zoneOf(state, packet.interface, packet.source);
  const zone = entryOf(state.zones, name);
  const policies = policiesBetween(state, name, 'HOST');
  return (
    policyVerdict(state, policies, packet, -1) ??
    (zone ? zoneVerdict(state, zone, packet, () => policyVerdict(state, policies, packet, 1)) : 'reject')
  );
}

/** Returns firewalld's verdict on an outgoing connection. Only policies filter outgoing traffic. */
export function outgoingVerdict(machine: Machine, packet: Packet): FirewallVerdict {
  const state = plain(machine.network.firewall);
  if (!state || state.flushed) return 'accept';
  if (state.panic) return 'drop';
  const policies = policiesBetween(state, 'HOST', zoneOf(state, packet.interface, packet.destination));
  return policyVerdict(state, policies, packet, -1) ?? policyVerdict(state, policies, packet, 1) ?? 'accept';
}

/** Returns the policies that apply to traffic from one zone to another, in priority order. */
function policiesBetween(state: FirewallState, from: string, to: string): FirewallPolicy[] {
  const holds = (zones: readonly string[], zone: string) =>
    zones.includes(zone) || (zone !== 'HOST' && zones.includes('ANY'));
  return Object.values(state.policies ?? {})
    .filter((policy) => holds(policy.ingressZones, from) && holds(policy.egressZones, to))
    .sort((a, b) => a.priority - b.priority);
}

/** Returns the first verdict of the policies that are evaluated before (-1) or after (1) the zones, or null. */
function policyVerdict(
  state: FirewallState,
  policies: readonly FirewallPolicy[],
  packet: Packet,
  side: -1 | 1,
): FirewallVerdict | null {
  for (const policy of policies) {
    if (Math.sign(policy.priority) !== side) continue;
    const verdict = listedVerdict(state, policy, packet) ?? VERDICTS[policy.target];
    if (verdict) return verdict;
  }
  return null;
}

const VERDICTS = { CONTINUE: null, default: null, ACCEPT: 'accept', DROP: 'drop', REJECT: 'reject' } as const;

function zoneVerdict(
  state: FirewallState,
  zone: FirewallZone,
  packet: Packet,
  after: () => FirewallVerdict | null,
): FirewallVerdict {
  const listed = listedVerdict(state, zone, packet) ?? after() ?? VERDICTS[zone.target];
  return listed ?? (packet.protocol === 'icmp' ? 'accept' : 'reject');
}

/**
 * Evaluates the rules of a zone or policy in firewalld's order: rich rules with negative priority, deny rules, allow
 * rules, then rich rules with positive priority.
 */
function listedVerdict(
  state: FirewallState,
  zone: FirewallZone | FirewallPolicy,
  packet: Packet,
): FirewallVerdict | null {
  const rules = zone.richRules
    .flatMap((text) => {
      const rule = parseRichRule(text);
      return isRuleProblem(rule) ? [] : [rule];
    })
    .filter((rule) => ruleVerdict(rule) !== null && richMatches(state, rule, packet))
    .sort((a, b) => a.priority - b.priority);
  const first = (chosen: (rule: RichRule) => boolean) => {
    const rule = rules.find(chosen);
    return rule ? ruleVerdict(rule) : null;
  };
  const early =
    first((rule) => rule.priority < 0) ?? first((rule) => rule.priority === 0 && ruleVerdict(rule) !== 'accept');
  if (early) return early;
  if (packet.protocol === 'icmp' && icmpBlocked(zone)) return 'reject';
  const accepted =
    rules.some((rule) => rule.priority === 0) ||
    zone.ports.some((ports) => portMatches(ports, packet.port, packet.protocol)) ||
    zone.protocols?.some((each) => isProtocol(each, packet)) ||
    zone.services.some((name) => serviceMatches(state, name, packet));
  return accepted ? 'accept' : first((rule) => rule.priority > 0);
}

function icmpBlocked(zone: FirewallZone | FirewallPolicy): boolean {
  const inverted = 'icmpBlockInversion' in zone && zone.icmpBlockInversion === true;
  return (zone.icmpBlocks ?? []).includes('echo-request') !== inverted;
}

/** Returns a rich rule's verdict, or null if the rule only logs, marks or performs NAT. */
function ruleVerdict({ action, element }: RichRule): FirewallVerdict | null {
  if (element?.kind === 'icmp-block') return 'reject';
  if (action?.kind === 'reject') return /^$|port-unreach|tcp-r/.test(action.values.type ?? '') ? 'refuse' : 'reject';
  return action === null || action.kind === 'mark' ? null : action.kind;
}

function ruleAddressMatches(state: FirewallState, address: string, party: RuleAddress | null): boolean {
  if (!party || party.mac !== undefined) return !party;
  const held =
    party.ipset === undefined
      ? addressMatches(address, party.address ?? '')
      : ipsetContains(state, party.ipset, address);
  return held !== party.invert;
}

function richMatches(state: FirewallState, rule: RichRule, packet: Packet): boolean {
  const family = packet.destination.includes(':') ? 'ipv6' : 'ipv4';
  if (rule.family !== null && rule.family !== family) return false;
  if (!ruleAddressMatches(state, packet.source, rule.source)) return false;
  if (!ruleAddressMatches(state, packet.destination, rule.destination)) return false;
  if (!rule.element) return true;
  const { kind, values } = rule.element;
  switch (kind) {
    case 'service':
      return serviceMatches(state, values.name ?? '', packet);
    case 'protocol':
      return isProtocol(values.value, packet);
    case 'port':
      return portMatches(`${values.port}/${values.protocol}`, packet.port, packet.protocol);
    case 'icmp-block':
    case 'icmp-type':
      return packet.protocol === 'icmp' && values.name === 'echo-request';
    default:
      return false;
  }
}

/** The port and address to which a firewalld forward port redirects a connection. */
export interface Redirection {
  port: number;
  /** The destination address; null means the local machine. */
  address: string | null;
}

/** Returns the port forwarding that applies to a new incoming connection, if any. */
export function redirectionOf(machine: Machine, packet: Packet): Redirection | null {
  const state = plain(machine.network.firewall);
  const zone = state && entryOf(state.zones, zoneOf(state, packet.interface, packet.source));
  if (!state || !zone || state.panic || packet.protocol === 'icmp') return null;
  for (const text of zone.forwardPorts ?? []) {
    const [, port = '', protocol = '', to = '', address = ''] =
      /^port=(.*):proto=(.*):toport=(.*?):toaddr=(.*)$/.exec(text) ?? [];
    if (portMatches(`${port}/${protocol}`, packet.port, packet.protocol)) return redirection(packet, to, address);
  }
  for (const text of zone.richRules) {
    const rule = parseRichRule(text);
    if (isRuleProblem(rule) || rule.element?.kind !== 'forward-port') continue;
    const { port, protocol, 'to-port': to = '', 'to-addr': address = '' } = rule.element.values;
    if (!portMatches(`${port}/${protocol}`, packet.port, packet.protocol)) continue;
    if (
      ruleAddressMatches(state, packet.source, rule.source) &&
      ruleAddressMatches(state, packet.destination, rule.destination)
    ) {
      return redirection(packet, to, address);
    }
  }
  return null;
}

function redirection(packet: Packet, port: string, address: string): Redirection {
  return { port: port === '' ? packet.port : Number(port.split('-')[0]), address: address === '' ? null : address };
}

/** Whether traffic leaving through an interface is masqueraded. */
export function masquerades(machine: Machine, interfaceName: string): boolean {
  const state = machine.network.firewall;
  return (state && entryOf(state.zones, zoneOf(state, interfaceName, ''))?.masquerade) ?? false;
}

/** Puts an interface into a zone (null: the default one) of a running firewall and takes it out of all others. */
export function bindInterface(machine: Machine, interfaceName: string, zoneName: string | null): void {
  const state = machine.network.firewall;
  if (!state) return;
  unbindInterface(machine, interfaceName);
  const zone = entryOf(state.zones, zoneName ?? state.defaultZone) ?? entryOf(state.zones, state.defaultZone);
  zone?.interfaces.push(interfaceName);
}

/** Takes an interface out of its zone. */
export function unbindInterface(machine: Machine, interfaceName: string): void {
  for (const zone of Object.values(machine.network.firewall?.zones ?? {})) {
    const at = zone.interfaces.indexOf(interfaceName);
    if (at >= 0) zone.interfaces.splice(at, 1);
  }
}
