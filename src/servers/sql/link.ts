import { plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import { peekInode, realPath } from '../../machine/files';
import { isAddress } from '../../network/addresses';
import { hopListener } from '../../network/hops';
import { checkEstablished, connect, type Failure } from '../../network/reach';
import { lookup } from '../../network/resolve';
import { listenerAt } from '../../network/sockets';
import type { Link } from '../../world/database';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { StalledError } from './errors';
import { type Server, serversOn } from './server';
import type { Dialect } from './tokens';

export interface NoLink {
  readonly failure: Failure['kind'] | 'no-socket' | 'unknown-name' | 'no-name-server';
  readonly address?: string;
}

/** What a server or a client library refuses. `after`: how long the client has waited for that, in ms. */
export class DatabaseError extends Error {
  after = 0;
}

/** How long connect(2) takes to fail. */
export const delayOf = ({ failure }: NoLink) => (failure === 'timeout' ? 130_000 : failure === 'no-route' ? 3000 : 0);

export function dialSocket(world: World, from: string, kind: Dialect, path: string): Link | NoLink {
  const machine = entryOf(world.machines, from) as Machine;
  if (!peekInode(machine, path)) return { failure: 'no-socket' };
  const server = serversOn(machine, kind).find(({ sockets }) => sockets.includes(realPath(machine, path)));
  return server ? { kind, from, machine: from, boot: machine.boot, pid: server.pid } : { failure: 'refused' };
}

export function dial(world: World, from: string, kind: Dialect, host: string, port: number): Link | NoLink {
  const found = isAddress(host) ? ({ kind: 'found', addresses: [host] } as const) : lookup(world, from, host);
  if (found.kind !== 'found') return { failure: found.kind === 'unknown' ? 'unknown-name' : 'no-name-server' };
  const address = found.addresses.find((each) => !each.includes(':')) ?? found.addresses[0] ?? host;
  const way = connect(plain(world), from, address, port, 'tcp');
  if (way.kind !== 'connected') return { failure: way.kind, address };
  const machine = world.machines[way.machine];
  const { pid = 0 } =
    (machine && listenerAt(machine, way.redirected?.address ?? address, way.redirected?.port ?? port, 'tcp')) ?? {};
  if (machine?.processes[pid]?.daemon?.kind !== kind) return { failure: 'refused', address };
  return { kind, from, machine: machine.name, boot: machine.boot, pid, address, source: way.source };
}

/** The other end. Undefined: the connection is reset. Throws StalledError while nobody answers, as after a pulled plug. */
export function peerOf<S extends Server>(world: World, link: Link): { machine: Machine; server: S } | undefined {
  const machine = world.machines[link.machine];
  const server = machine?.boot === link.boot && serversOn<S>(machine, link.kind).find(({ pid }) => pid === link.pid);
  if (machine?.power === 'running' && !server) return undefined;
  const port =
    plain(machine?.network)?.sockets.find(({ pid, protocol }) => pid === link.pid && protocol === 'tcp')?.port ?? 0;
  const way = link.address === undefined ? undefined : checkEstablished(plain(world), link.from, link.address, port);
  if (way && way.kind !== 'connected') throw new StalledError();
  if (!machine || !server || (way && way.machine !== link.machine)) return undefined;
  if (machine.processes[link.pid]?.state === 'T') throw new StalledError();

  hopListener()?.({ role: 'database', from: link.from, machine: link.machine, pid: link.pid, address: link.address });
  return { machine, server };
}
