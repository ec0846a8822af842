/** How customers get to a shop. Their computer is on its network but not in the world, so nothing can stop or edit it. */
import { memoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { broadcastOf, formatIpv4, inPrefix, parseCidr, parseIpv4 } from '../../network/addresses';
import { isCut } from '../../network/faults';
import { type Connection, connect, holdersOf } from '../../network/reach';
import type { Target } from '../../network/url';
import type { Machine } from '../../world/machine';
import type { Network, Nic } from '../../world/network';
import type { World } from '../../world/world';

/** Machines' names are in lower case. */
const COMPUTER = 'Customers';

export interface Entrance {
  readonly network?: string;
  /** The machine that has the address. */
  readonly holder?: string;
  readonly way: Connection;
}

const computerOn = memoize((place: string): Machine => {
  const [network = '', address = '', prefix] = place.split(' ');
  const nic: Nic = {
    name: 'eth0',
    mac: '02:00:00:00:00:01',
    network,
    plugged: true,
    up: true,
    mtu: 1500,
    addresses: [{ address, prefix: Number(prefix), origin: 'static', label: null, secondary: false }],
  };
  const root = { kind: 'directory', mode: 0o755, uid: 0, gid: 0, mtime: 0, entries: {} };
  const state = { nics: [nic], routes: [], sockets: [], firewall: null, activeConnections: {} };

  // Sending a packet reads nothing else of a machine.
  return { name: COMPUTER, kind: 'guest', power: 'running', packages: {}, root, network: state } as unknown as Machine;
});

/** The highest address of the subnet that no machine has. */
function freeAddress(world: World, network: Network, host: string, prefix: number): string {
  let number = (parseIpv4(broadcastOf(host, prefix)) as number) - 1;
  while (formatIpv4(number) === host || holdersOf(world, network, formatIpv4(number)).length > 0) number--;
  return formatIpv4(number);
}

function subnetOf({ networks }: World, host: string): { network: Network; prefix: number } | undefined {
  for (const network of Object.values(networks)) {
    const cidr = network.address === null ? null : parseCidr(network.address);
    if (cidr && inPrefix(host, cidr.address, cidr.prefix)) return { network, prefix: cidr.prefix };
  }
  return undefined;
}

/**
 * One connection for each machine that answers ARP for the address, since customers' caches then differ. The machine
 * that announced it last comes first. There is always an entry, even if it is a failure.
 */
export function entrancesOf(world: World, { host, port }: Target): [Entrance, ...Entrance[]] {
  const subnet = subnetOf(world, host);
  if (!subnet) return [{ way: { kind: 'network-unreachable' } }];

  const { network, prefix } = subnet;
  const announced = entryOf(network.arp, host);
  const holders = holdersOf(world, network, host)
    .filter(({ machine }) => !isCut(world, network.name, COMPUTER, machine.name))
    .sort((a, b) => Number(b.nic.mac === announced) - Number(a.nic.mac === announced));

  const computer = computerOn(`${network.name} ${freeAddress(world, network, host, prefix)} ${prefix}`);
  const machines = { ...world.machines, [COMPUTER]: computer };

  const [first, ...others] = holders.map(({ machine, nic }): Entrance => {
    const networks = { ...world.networks, [network.name]: { ...network, arp: { ...network.arp, [host]: nic.mac } } };
    const way = connect({ ...world, machines, networks }, COMPUTER, host, port, 'tcp');
    return { network: network.name, holder: machine.name, way };
  });
  return first ? [first, ...others] : [{ network: network.name, way: { kind: 'no-route' } }];
}
