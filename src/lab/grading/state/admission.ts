/** A firewall may admit VRRP or a port by its name or number, by a rich rule, or in a zone for those who send it. */
import { entryOf } from '../../../kernel/records';
import { inPrefix } from '../../../network/addresses';
import { firewallVerdict, type Packet } from '../../../network/firewall';
import { resolveHost } from '../../../network/resolve';
import { loadState } from '../../../programs/network/firewall/permanent';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** A stranger's connection to an unused port, which only a firewall that filters nothing accepts. */
const STRAY = { source: '203.0.113.9', protocol: 'tcp', port: 9 } as const;

/** What the other routers would send to a machine as masters. */
function* advertisementsTo(machine: Machine, world: World): Generator<Packet> {
  const peers = Object.values(world.machines).filter((each) => each !== machine && each.keepalived);
  const senders = peers.flatMap(({ network }) => network.nics.flatMap(({ addresses }) => addresses[0]?.address ?? []));

  for (const { config } of machine.keepalived?.instances ?? []) {
    const own = machine.network.nics.find(({ name }) => name === config.device)?.addresses[0];
    if (!own) continue;

    const destination = config.peers.length > 0 ? own.address : config.multicastGroup;
    for (const source of senders.filter((address) => inPrefix(address, own.address, own.prefix)))
      yield { interface: config.device, source, destination, protocol: 'vrrp', port: 0 };
  }
}

/** For the host and each other guest, its connections to a port: at the address of the machine's name, or else at any. */
function connectionsTo(machine: Machine, world: World, port: number): Packet[][] {
  const ofHost = Object.values(world.networks).flatMap(({ address }) => address?.replace(/\/.*/, '') ?? []);
  const ofGuests = Object.values(world.machines)
    .filter((each) => each !== machine)
    .map(({ network }) => network.nics.flatMap(({ addresses }) => addresses[0]?.address ?? []));

  const { nics } = machine.network;
  const resolved = resolveHost(world, machine.name, machine.hostname);
  const named = nics.filter(({ addresses: [own] }) => own && resolved[0] === own.address);

  const from = (sources: readonly string[]) =>
    (named.length > 0 ? named : nics).flatMap(({ name, addresses: [own] }) =>
      sources.flatMap((source): Packet[] =>
        own && inPrefix(source, own.address, own.prefix)
          ? [{ interface: name, source, destination: own.address, protocol: 'tcp', port }]
          : [],
      ),
    );
  return [ofHost, ...ofGuests].map(from).filter((packets) => packets.length > 0);
}

/** Whether every sender gets through on some way. False for other keys than `firewall vrrp` and TCP ports, and without a sender. */
export function admitsSenders(world: World, subject: string, key: string): boolean {
  const machine = entryOf(world.machines, subject);
  const [found, port, permanent] = /^firewall (?:vrrp|(\d+)\/tcp)( permanent)?$/.exec(key) ?? [];
  if (!found || !machine?.network.firewall) return false;

  const firewall = permanent ? loadState(machine) : machine.network.firewall;
  const receiver = { ...machine, network: { ...machine.network, firewall } };
  const accepts = (packet: Packet) => firewallVerdict(receiver, packet) === 'accept';
  const isAdmitted = (packet: Packet) => accepts(packet) && !accepts({ ...packet, ...STRAY });

  const senders = port
    ? connectionsTo(machine, world, Number(port))
    : [...advertisementsTo(machine, world)].map((packet) => [packet]);
  return senders.length > 0 && senders.every((packets) => packets.some(isAdmitted));
}
