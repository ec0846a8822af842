import { entryOf } from '../kernel/records';
import type { DhcpLease, Network } from '../world/network';
import type { World } from '../world/world';
import { formatIpv4, hashText, parseCidr, parseIpv4 } from './addresses';
import { OUTSIDE_LAN } from './outside';
import { holdersOf } from './reach';

/** libvirt's lease time: one hour. */
const LEASE_MS = 3_600_000;

/** The network configuration that a DHCP server offers to a client. */
export interface DhcpOffer {
  address: string;
  prefix: number;
  gateway: string;
  dns: string;
  domain: string | null;
}

/**
 * Requests an address from a network's DHCP server. The client gets its reserved or already leased address, or else a
 * free one chosen by a hash of its MAC, as dnsmasq does. Returns null if there is no server or no free address.
 */
export function requestLease(
  world: World,
  networkName: string | null,
  mac: string,
  hostname: string,
): DhcpOffer | null {
  if (networkName === null) return outsideOffer(mac);
  const network = entryOf(world.networks, networkName);
  if (!network?.active || network.address === null) return null;
  const own = parseCidr(network.address);
  if (!own) return null;
  const now = world.now;
  const leases = (network.leases ?? []).filter((lease) => lease.expires > now);
  const known = leases.find((lease) => lease.mac === mac);
  const kept = network.reserved?.find((host) => (host.mac ? host.mac === mac : host.name === hostname.split('.')[0]));
  const range = network.dhcp;
  const renewed = known && range && isFree(network, range, known.address) ? known.address : undefined;
  const address = kept?.ip ?? renewed ?? (range && pick(world, network, range, leases, mac));
  if (address === null) return null;
  const lease: DhcpLease = {
    mac,
    address,
    hostname: kept?.name ?? (/^localhost(\.|$)/.test(hostname) || hostname === '' ? null : hostname),
    clientId: `01:${mac}`,
    expires: now + LEASE_MS,
  };
  network.leases = [...leases.filter((other) => other.mac !== mac), lease];
  return { address, prefix: own.prefix, gateway: own.address, dns: own.address, domain: network.domain ?? null };
}

/** Whether an address is in the DHCP range and not reserved for a specific host. */
function isFree(network: Network, { first, last }: { first: string; last: string }, address: string): boolean {
  const number = (text: string) => parseIpv4(text) ?? 0;
  return (
    number(first) <= number(address) &&
    number(address) <= number(last) &&
    !network.reserved?.some(({ ip }) => ip === address)
  );
}

function pick(
  world: World,
  network: Network,
  range: { first: string; last: string },
  leases: readonly DhcpLease[],
  mac: string,
): string | null {
  const first = parseIpv4(range.first);
  const last = parseIpv4(range.last);
  if (first === null || last === null || last < first) return null;
  const size = last - first + 1;
  const start = hashText(mac) % size;
  for (let step = 0; step < size; step++) {
    const address = formatIpv4(first + ((start + step) % size));
    if (!isFree(network, range, address) || leases.some((lease) => lease.address === address)) continue;
    if (holdersOf(world, network, address).some((holder) => holder.nic.mac !== mac)) continue;
    return address;
  }
  return null;
}

/** Returns the DHCP offer that the external LAN's router makes to the hypervisor. */
function outsideOffer(mac: string): DhcpOffer {
  const base = parseIpv4(OUTSIDE_LAN.first) ?? 0;
  return {
    address: formatIpv4(base + (hashText(mac) % 200)),
    prefix: OUTSIDE_LAN.prefix,
    gateway: OUTSIDE_LAN.gateway,
    dns: OUTSIDE_LAN.dns,
    domain: OUTSIDE_LAN.domain,
  };
}
