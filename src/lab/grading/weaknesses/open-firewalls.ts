/** Whether a firewall that runs lets a stranger reach ports that nothing needs. */

import { transientPortsOf } from '../../../agents/facts/needs';
import { clustersOf } from '../../../analysis/facts/clusters';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { observe } from '../../../analysis/judge/observe';
import { withPermanentFirewall } from '../../../analysis/review/machines/after-boot';
import type { Baseline } from '../../../analysis/stress/baseline';
import { entryOf } from '../../../kernel/records';
import { inPrefix, networkOf, parseCidr } from '../../../network/addresses';
import { firewallVerdict, type Packet, portMatches } from '../../../network/firewall';
import { routeTo } from '../../../network/routes';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { boundaryPorts, namedRanges, serviceRanges, wideSources } from './firewall-probes';
import type { Search, Weakness } from './weakness';

/** An address that no lab uses, so trusting one's peers or their subnet is allowed. */
const STRANGER = '203.0.113.77';
/** Open by default, or commonly opened for a cluster before anything listens. */
const USUAL_SERVICES =
  'ssh cockpit dhcpv6-client mdns samba-client high-availability http https mysql iscsi-target nfs3 mountd rpc-bind ntp dns dhcp smtp';
/** DRBD and fence_virt, which listen only while they connect. */
const USUAL_RANGES = ['7788-7799/tcp', '1229/tcp', '1229/udp'];
/** So many unneeded ports on a machine are only a caution. The page states this number. */
const SPARE_PORTS_MAX = 10;

type Entrance = Pick<Packet, 'interface' | 'destination'>;

/** A server on any machine counts, because it may move. */
const neededRanges = (world: World): string[] => [
  ...new Set([
    ...USUAL_RANGES,
    ...serviceRanges(null, USUAL_SERVICES.split(' ')),
    ...Object.values(world.machines).flatMap(({ network }) =>
      network.sockets.map(({ port, protocol }) => `${port}/${protocol}`),
    ),
  ]),
];

/** The ports on which configured agents listen only while they act. */
const agentRanges = (world: World): string[] =>
  clustersOf(world)
    .flatMap(({ cib }) => primitivesIn(cib))
    .flatMap(({ type, parameters }) => transientPortsOf(type, (name) => entryOf(parameters, name) ?? ''));

const rangeOf = (ranges: readonly string[], { port, protocol }: Pick<Packet, 'port' | 'protocol'>) =>
  ranges.find((range) => portMatches(range, port, protocol));

function openPort(name: string, packet: Packet, ports: number, range?: string): Weakness {
  const port = `${packet.port}/${packet.protocol}`;
  const rule = range && range !== port ? ` (${range})` : '';
  return {
    id: 'firewall-open',
    key: range,
    ports,
    machines: [name],
    text: {
      ko: `${name}의 방화벽이 지금 또는 재부팅 뒤에 ${packet.interface}에서 필요 없는 ${port}${rule} 포트를 외부 주소(${packet.source})에 허용합니다.`,
      en: `The firewall of ${name} lets an outsider (${packet.source}) reach the unneeded port ${port}${rule} on ${packet.interface}, now or after a reboot.`,
    },
    advice: {
      ko: '서비스에 필요한 포트만 엽니다.',
      en: 'Open only the ports that the services need.',
    },
  };
}

const subnetsOf = ({ networks }: World): string[] =>
  Object.values(networks)
    .flatMap(({ address }) => parseCidr(address ?? '') ?? [])
    .map(({ address, prefix }) => `${networkOf(address, prefix)}/${prefix}`);

function openPorts(
  world: World,
  machine: Machine,
  entrances: readonly Entrance[],
  needed: readonly string[],
): Weakness[] {
  const { firewall } = machine.network;
  // A firewall that is off is a weakness of its own.
  if (!firewall) return [];
  const named = namedRanges(firewall);
  const ports = boundaryPorts([...named, ...needed]).filter((port) => !rangeOf(needed, port));
  const admitted = [STRANGER, ...wideSources(firewall, subnetsOf(world))]
    .flatMap((source) => entrances.flatMap((entrance) => ports.map((port) => ({ source, ...entrance, ...port }))))
    .filter((packet) => firewallVerdict(machine, packet) === 'accept');
  // If a port that no rule names is open, the rules for single ports make no difference.
  const unnamed = admitted.find((packet) => !rangeOf(named, packet));
  if (unnamed) return [openPort(machine.name, unnamed, Number.POSITIVE_INFINITY)];

  return admitted.map((packet) => {
    const range = rangeOf(named, packet);
    const count = ports.filter((port) => rangeOf(named, port) === range).reduce((sum, { size }) => sum + size, 0);
    return openPort(machine.name, packet, count, range);
  });
}

function unneededOpenings({ world, observation }: Pick<Baseline, 'world' | 'observation'>): Weakness[] {
  const needed = [...neededRanges(world), ...agentRanges(world)];
  return Object.values(world.machines).flatMap((machine) => {
    if (machine.power !== 'running' || !machine.network.firewall) return [];
    const uplink = routeTo(world, machine, STRANGER)?.nic;
    const entrances = machine.network.nics.flatMap(({ name, addresses }) => {
      const served = observation.addresses.filter(({ address }) =>
        addresses.some((own) => inPrefix(address, own.address, own.prefix)),
      );
      // A private link for heartbeats or storage may be trusted.
      if (name !== uplink?.name && served.length === 0) return [];
      return [...addresses, ...served].map(({ address }) => ({ interface: name, destination: address }));
    });
    const found = [machine, withPermanentFirewall(machine)].flatMap((each) =>
      openPorts(world, each, entrances, needed),
    );
    return found.filter(({ key }, at) => found.findIndex((other) => other.key === key) === at);
  });
}

export const openFirewalls: Search = async (baseline) => unneededOpenings(baseline);

/** The port ranges that outsiders reach although nothing needs them, on any machine. */
export const unneededRanges = (world: World): string[] =>
  unneededOpenings({ world, observation: observe(world) }).flatMap(({ key }) => key ?? []);

/** Leaves out the open ports of each machine that has only a few. */
export function withoutSparePorts(found: readonly Weakness[]): Weakness[] {
  const open = found.filter(({ id }) => id === 'firewall-open');
  const spare = [...Map.groupBy(open, ({ machines }) => machines?.[0]).values()]
    .filter((own) => own.reduce((sum, { ports = 0 }) => sum + ports, 0) <= SPARE_PORTS_MAX)
    .flat();

  return found.filter((each) => !spare.includes(each));
}
