import { plain } from '../kernel/plain';
import type { Machine } from '../world/machine';
import type { FilterChain, FilterHook, FilterMatch, FilterRule, FilterTable } from '../world/packet-filter';
import { inPrefix, parseCidr } from './addresses';
import type { FirewallVerdict, Packet } from './firewall';

/** A packet together with its connection tracking state. */
export interface TrackedPacket extends Packet {
  sourcePort: number;
  state: 'new' | 'established';
  isReply: boolean;
}

type Direction = 'in' | 'out';

const HOOKS: Record<Direction, readonly FilterHook[]> = { in: ['prerouting', 'input'], out: ['output', 'postrouting'] };

/** The kernel's limit on nested jumps. */
export const MAX_JUMPS = 16;

/**
 * Returns the verdict of a machine's netfilter tables. A packet must pass every base chain, since an accept ends only
 * its own chain.
 */
export function tablesVerdict(machine: Machine, direction: Direction, packet: TrackedPacket): FirewallVerdict {
  const tables = plain(machine.network.tables);
  if (!tables) return 'accept';
  const family = packet.destination.includes(':') ? 'ip6' : 'ip';
  for (const hook of HOOKS[direction]) {
    const hooked = tables
      .filter((table) => table.family === family || table.family === 'inet')
      .flatMap((table) =>
        table.chains.flatMap((chain) => (chain.base?.hook === hook ? { table, chain, ...chain.base } : [])),
      )
      .sort((a, b) => a.priority - b.priority);
    for (const { table, chain, policy } of hooked) {
      const verdict = chainVerdict(table, chain, direction, packet, 0) ?? policy;
      if (verdict !== 'accept') return verdict;
    }
  }
  return 'accept';
}

function chainVerdict(
  table: FilterTable,
  chain: FilterChain,
  direction: Direction,
  packet: TrackedPacket,
  depth: number,
): FirewallVerdict | null {
  for (const rule of chain.rules) {
    const { verdict, argument } = rule;
    if (!verdict || !rule.matches.every((match) => matches(match, direction, packet))) continue;
    if (verdict === 'accept' || verdict === 'drop') return verdict;
    if (verdict === 'reject') return rejection(rule);
    if (verdict === 'return') return null;
    const next = table.chains.find(({ name }) => name === argument);
    const found = next && depth < MAX_JUMPS ? chainVerdict(table, next, direction, packet, depth + 1) : null;
    if (found || verdict === 'goto') return found;
  }
  return null;
}

const rejection = ({ argument = '' }: FilterRule) => (/^$|port-unreach|tcp-reset/.test(argument) ? 'refuse' : 'reject');

function matches(
  { field, values, negated = false }: FilterMatch,
  direction: Direction,
  packet: TrackedPacket,
): boolean {
  // A test for an address of the other family fails even when it is negated.
  const isAddress = field === 'saddr' || field === 'daddr';
  if (isAddress && values[0]?.includes(':') !== packet.source.includes(':')) return false;
  return values.some((value) => holds(field, value, direction, packet)) !== negated;
}

function holds(field: FilterMatch['field'], value: string, direction: Direction, packet: TrackedPacket): boolean {
  switch (field) {
    case 'saddr':
    case 'daddr': {
      const range = parseCidr(value);
      const address = field === 'saddr' ? packet.source : packet.destination;
      return range !== null && inPrefix(address, range.address, range.prefix);
    }
    case 'iifname':
    case 'oifname':
      if ((field === 'iifname') !== (direction === 'in')) return false;
      return value.endsWith('*') ? packet.interface.startsWith(value.slice(0, -1)) : packet.interface === value;
    case 'protocol':
      return value === (packet.protocol === 'icmp' && packet.source.includes(':') ? 'ipv6-icmp' : packet.protocol);
    case 'sport':
    case 'dport': {
      const [first = 0, last = first] = value.split('-').map(Number);
      const port = field === 'sport' ? packet.sourcePort : packet.port;
      return port >= first && port <= last;
    }
    case 'state':
      return value === packet.state;
    case 'icmp-type':
      return value === 'any' || value === (packet.isReply ? 'echo-reply' : 'echo-request');
    case 'syn':
      return packet.state === 'new';
  }
}
