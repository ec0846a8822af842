/** How corosync turns the names of its nodelist into addresses, and finds its own entry there. */
import { isAddress, isIpv6 } from '../network/addresses';
import { holdsAddress } from '../network/interfaces';
import { ipv6InHostsFile, resolveHost } from '../network/resolve';
import type { CorosyncNode, CorosyncSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';

export const isLoopback = (address: string): boolean => address.startsWith('127.') || address === '::1';

/** The first address of a name in the resolver's order: on the loopback, then the machine's own, then as listed. */
export function addressOf(world: World, machineName: string, name: string | undefined): string | null {
  const addresses = name === undefined ? [] : resolveHost(world, machineName, name);
  if (addresses.length < 2) return addresses[0] ?? null;

  const machine = world.machines[machineName] as Machine;
  const own = addresses.find(isLoopback) ?? addresses.find((address) => holdsAddress(world, machine, address));
  return own ?? addresses[0] ?? null;
}

/** Like `addressOf`, but in the families that `ip_version` asks for. */
export function addressInFamily(
  world: World,
  machine: Machine,
  { entries, transport }: CorosyncSettings,
  name: string,
): string | null {
  const given = entries.findLast(({ key }) => key === 'totem.ip_version')?.value;
  const version = given ?? (transport === 'udp' ? 'ipv4' : 'ipv6-4');

  const first = addressOf(world, machine.name, name);
  const ipv4 = first !== null && !isIpv6(first) ? first : null;
  const ipv6 = first !== null && isIpv6(first) ? first : isAddress(name) ? null : ipv6InHostsFile(machine, name);

  if (version === 'ipv4') return ipv4;
  if (version === 'ipv6') return ipv6;
  return version === 'ipv4-6' ? (ipv4 ?? ipv6) : (ipv6 ?? ipv4);
}

/** The host name decides, in the order of corosync.conf(5). The addresses count only if no entry has that name. */
export function findLocalNode(world: World, machine: Machine, { nodes }: CorosyncSettings): CorosyncNode | null {
  const short = (name: string) => name.replace(/\..*/, '');
  const named = (fits: (name: string) => boolean) =>
    nodes.find(({ name, addresses }) => [name, addresses[0]].some((each) => each && fits(each.toLowerCase())));
  const isOwn = (name: string) =>
    resolveHost(world, machine.name, name).some((address) => holdsAddress(world, machine, address));

  const host = machine.hostname.toLowerCase();
  return (
    named((name) => name === host) ??
    named((name) => name === short(host)) ??
    named((name) => short(name) === short(host)) ??
    nodes.find(({ addresses }) => Object.values(addresses).some(isOwn)) ??
    null
  );
}
