import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';

const urlOf = (host: string, port: number) => `http://${host.includes(':') ? `[${host}]` : host}:${port}/`;

/** Where the page can be opened. The instructor uses loopback if possible, so that the secret stays off the network. */
export function addressesOf({ address, port }: Pick<AddressInfo, 'address' | 'port'>, interfaces = networkInterfaces) {
  const isEverywhere = address === '0.0.0.0' || address === '::';
  const instructor = urlOf(isEverywhere ? '127.0.0.1' : address, port);
  const external = Object.values(isEverywhere ? interfaces() : {})
    .flatMap((each) => each ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map((each) => urlOf(each.address, port));
  return {
    instructor,
    students: external.length > 0 ? external : [instructor],
    isLoopback: /^(127\.|::1$)/.test(address),
  };
}
