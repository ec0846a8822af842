/** A firewall that refuses a connection: how that is detected, worded and cured. */

import { SERVERS } from '../../agents/facts/servers';
import { MIGRATION_PORTS, MIGRATION_RANGE } from '../../agents/facts/virtual-domain';
import { defaultPort, LINK_NUMBERS } from '../../corosync/settings';
import { entryOf } from '../../kernel/records';
import { firewallVerdict, type Packet } from '../../network/firewall';
import { reach } from '../../network/reach';
import { resolveHost } from '../../network/resolve';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** The firewalld services that administrators open instead of single ports. */
const SERVICES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    SERVERS.flatMap(({ port, firewallService }) => (firewallService ? [[`${port}/tcp`, firewallService]] : [])),
  ),
  '22/tcp': 'ssh',
  '443/tcp': 'https',
  '2224/tcp': 'high-availability',
  '5403/tcp': 'high-availability',
  ...Object.fromEntries(LINK_NUMBERS.map((link) => [`${defaultPort(link)}/udp`, 'high-availability'])),
};

export interface Flow {
  /** The daemon or resource that answers. */
  readonly purpose: string;
  /** Absent for a client of a service. */
  readonly from?: Machine;
  readonly to: Machine;
  /** The first packet, as the firewall of `to` sees it. */
  readonly packet: Packet;
  /** Either end may open the connection, so one open firewall is enough for now. */
  readonly isMutual?: boolean;
}

export function flowTo(
  world: World,
  from: Machine,
  host: string | undefined,
  { port, protocol = 'tcp', ...about }: Omit<Flow, 'to' | 'packet'> & { port: number; protocol?: 'tcp' | 'udp' },
): Flow[] {
  const [destination] = host === undefined ? [] : resolveHost(world, from.name, host);
  const way = destination === undefined ? undefined : reach(world, from.name, destination);
  const to = way?.kind === 'connected' ? world.machines[way.machine] : undefined;
  if (way?.kind !== 'connected' || destination === undefined || !to || to === from) return [];
  const packet = { interface: way.arrivesBy, source: way.source, destination, protocol, port };
  return [{ ...about, from, to, packet }];
}

/** A migration takes the first free port of its range, so all of them have to be open. */
export const portOf = ({ packet }: Flow) =>
  packet.port === MIGRATION_PORTS.first ? MIGRATION_RANGE : `${packet.port}/${packet.protocol}`;
export const isOpen = ({ to, packet }: Flow) => firewallVerdict(to, packet) === 'accept';

export function openPort(port: string): string {
  const option = entryOf(SERVICES, port) ? `--add-service=${entryOf(SERVICES, port)}` : `--add-port=${port}`;
  return `firewall-cmd ${option} && firewall-cmd --permanent ${option}`;
}
