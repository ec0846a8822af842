/** A client's first steps, with their trace points. */

import { type Copy, traceRefused } from '../kernel/trace';
import { isAddress } from './addresses';
import { type Arrival, connect } from './reach';
import { resolveHost } from './resolve';
import { traceResolved } from './trace-points';

type Client = Pick<Copy, 'world' | 'machine'>;

/** The address at which a client tries a host. */
export function addressOfHost({ world, machine }: Client, host: string): string | undefined {
  const [address] = resolveHost(world, machine.name, host);
  if (address === undefined) traceRefused('name.unknown', machine.name, host);
  else if (!isAddress(host)) traceResolved(world, machine.name, host, address);
  return address;
}

/** Resolves a host and connects to it. Undefined if either fails. */
export function dialHost(
  client: Client,
  host: string,
  port: number,
  protocol: 'tcp' | 'udp' = 'tcp',
): (Arrival & { readonly address: string }) | undefined {
  const address = addressOfHost(client, host);
  if (address === undefined) return undefined;

  const way = connect(client.world, client.machine.name, address, port, protocol);
  return way.kind === 'connected' ? { ...way, address } : undefined;
}
