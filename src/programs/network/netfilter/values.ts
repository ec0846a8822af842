import { isAddress, networkOf, parseCidr, prefixOfNetmask } from '../../../network/addresses';
import { resolveHost } from '../../../network/resolve';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { serviceEntries } from '../netutils/services-file';

/** Where host and service names are looked up. */
export interface Site {
  readonly world: World;
  readonly machine: Machine;
}

export const PROTOCOLS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    icmp: 1,
    igmp: 2,
    tcp: 6,
    udp: 17,
    gre: 47,
    esp: 50,
    ah: 51,
    'ipv6-icmp': 58,
    vrrp: 112,
    sctp: 132,
  }),
);

export const STATES = ['invalid', 'new', 'related', 'established', 'untracked'];

export const ICMP_TYPES: ReadonlyMap<string, number> = new Map(
  Object.entries({
    'echo-reply': 0,
    'destination-unreachable': 3,
    redirect: 5,
    'echo-request': 8,
    'time-exceeded': 11,
    any: 255,
  }),
);

/** The name that a table of numbers has for a name or a number. */
export function nameIn(table: ReadonlyMap<string, number>, text: string): string | undefined {
  return [...table].find(([name, number]) => name === text || String(number) === text)?.[0];
}

export function portOf({ machine }: Site, text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text) <= 65535 ? Number(text) : undefined;
  return serviceEntries(machine).find(({ name, aliases }) => name === text || aliases.includes(text))?.port;
}

/** `HOST[/MASK]` as networks with a prefix length, or which part of it is wrong. */
export function networksOf({ world, machine }: Site, text: string, isV6: boolean): string[] | 'host' | 'mask' {
  const [host = '', mask] = text.split('/');
  const bits = isV6 ? 128 : 32;
  const prefix = mask === undefined ? bits : /^\d+$/.test(mask) ? Number(mask) : prefixOfNetmask(mask);
  if (prefix === null || prefix > bits) return 'mask';
  const known = isAddress(host) ? [host] : host === '0' ? ['0.0.0.0'] : resolveHost(world, machine.name, host);
  const addresses = known.filter((address) => address.includes(':') === isV6 && parseCidr(address));
  return addresses.length === 0 ? 'host' : addresses.map((address) => `${networkOf(address, prefix)}/${prefix}`);
}

export const withoutHostPrefix = (network: string) => network.replace(network.includes(':') ? /\/128$/ : /\/32$/, '');
