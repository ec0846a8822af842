import { entryOf, setEntry } from '../../../kernel/records';
import { untilArpExpires } from '../../../network/arp-expiry';
import { holdsAddress } from '../../../network/interfaces';
import { type Arrival, type Connection, connect, holdersOf, type Reach } from '../../../network/reach';
import { type Lookup, lookup } from '../../../network/resolve';
import { routeTo } from '../../../network/routes';
import { handshakeDelay } from '../../../network/weak-links';
import type { Process } from '../../../shell/process';
import type { Weakness } from '../../../world/fault';
import type { Millis } from '../../../world/time';

/** How long the kernel asks for a neighbour by ARP before it gives up: three tries, a second apart. */
export const ARP_GIVES_UP_MS = 3050;

/** How long the kernel tries to open a TCP connection with the default of six retries. */
export const TCP_GIVES_UP_MS = 131_000;

/** Looks a name up; a name server that doesn't answer costs ten seconds, as two tries of five do. */
export async function resolve(process: Process, name: string): Promise<Lookup> {
  const result = lookup(process.world, process.machineName, name);
  if (result.kind === 'temporary-failure') await process.sleep(20);
  else if (result.kind === 'unknown') await process.sleep(10);
  return result;
}

/** What `getaddrinfo` says of a failed look-up. */
export function lookupError(result: Exclude<Lookup, { kind: 'found' }>): string {
  return result.kind === 'unknown' ? 'Name or service not known' : 'Temporary failure in name resolution';
}

/** What `strerror` says of a failed connection. */
export function connectError(failure: Exclude<Reach, { kind: 'connected' }>): string {
  switch (failure.kind) {
    case 'refused':
      return 'Connection refused';
    case 'timeout':
      return 'Connection timed out';
    case 'network-unreachable':
      return 'Network is unreachable';
    default:
      return 'No route to host';
  }
}

/**
 * Opens a connection as connect(2) does, in simulated time: an answer takes the round trip, a silent neighbour three
 * seconds of ARP, lost packets all retries. A way that opens meanwhile is taken. `patience` shortens the wait (ms).
 */
export async function openConnection(
  process: Process,
  address: string,
  port: number,
  protocol: 'tcp' | 'udp' = 'tcp',
  patience: Millis = TCP_GIVES_UP_MS,
): Promise<Connection> {
  const { machineName } = process;
  const deadline = process.world.now + Math.min(patience, TCP_GIVES_UP_MS);
  let now = connect(process.world, machineName, address, port, protocol);
  noteNeighbour(process, address);
  if (now.kind === 'no-route' || now.kind === 'timeout') {
    const resolvedFor = now.kind === 'timeout' ? untilArpExpires(process.world, machineName, address) : 0;
    const timeout = Math.min(patience, TCP_GIVES_UP_MS);
    const wait = Math.min(timeout, resolvedFor + ARP_GIVES_UP_MS);
    const opened = await process.until((world) => {
      const again = connect(world, machineName, address, port, protocol);
      return again.kind === 'no-route' || again.kind === 'timeout' ? undefined : again;
    }, wait);
    if (!opened) return { kind: wait < timeout ? 'no-route' : 'timeout' };
    now = opened;
  }
  if (now.kind === 'connected' && now.weakness && protocol === 'tcp')
    return shakeHands(process, now, now.weakness, deadline);
  await process.sleep(now.kind === 'connected' ? Math.max(1, Math.ceil(now.latencyMs)) : 1);
  return now;
}

/** Opens a TCP connection over a lossy or slow link, which may take until the client gives up. */
async function shakeHands(process: Process, way: Arrival, weakness: Weakness, deadline: Millis): Promise<Connection> {
  const left = deadline - process.world.now;
  const time = Math.ceil(way.latencyMs) + process.transact((world) => handshakeDelay(world, weakness, left));

  await process.sleep(Math.min(time, left));
  return time <= left ? way : { kind: 'timeout' };
}

/** Notes in the ARP table whom the machine has just asked for, as any packet does. */
export function noteNeighbour(process: Process, address: string): void {
  const { world, machine } = process;
  if (holdsAddress(world, machine, address)) return;
  const hop = routeTo(world, machine, address);
  if (!hop || hop.nic.network === null) return;
  const asked = hop.gateway ?? address;
  const network = entryOf(world.networks, hop.nic.network);
  const holder = network ? holdersOf(world, network, asked).find((found) => found.machine !== machine) : undefined;
  const mac = holder && untilArpExpires(world, machine.name, address) > 0 ? holder.nic.mac : null;
  const known = entryOf(machine.network.neighbours, asked);
  if (known?.mac === mac && world.now - known.at < 15_000) return;
  process.transact((draft, own) => {
    own.network.neighbours ??= {};
    setEntry(own.network.neighbours, asked, { device: hop.nic.name, mac, at: draft.now });
  });
}
