import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';

const urlOf = (host: string, { port, scheme = 'http' }: Bound) =>
  `${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}/`;

type Bound = Pick<AddressInfo, 'address' | 'port'> & { readonly scheme?: string };

const isEverywhere = (address: string) => address === '0.0.0.0' || address === '::';

/** The URLs at which other computers reach a server that listens on every interface. Any other server has none. */
export function networkAddressesOf(bound: Bound, interfaces = networkInterfaces): string[] {
  return Object.values(isEverywhere(bound.address) ? interfaces() : {})
    .flatMap((each) => each ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map((each) => urlOf(each.address, bound));
}

/** Where the page can be opened. The instructor uses loopback if possible, so that the secret stays off the network. */
export function addressesOf(bound: Bound, interfaces = networkInterfaces) {
  const { address } = bound;
  const instructor = urlOf(isEverywhere(address) ? '127.0.0.1' : address, bound);
  const external = networkAddressesOf(bound, interfaces);
  return {
    instructor,
    students: external.length > 0 ? external : [instructor],
    isLoopback: /^(127\.|::1$)/.test(address),
  };
}
