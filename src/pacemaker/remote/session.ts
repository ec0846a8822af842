/** The session between a cluster node's controller, the host, and pacemaker-remoted on another machine. */
import { schedule } from '../../kernel/events';
import { peek, plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { RemoteConnection } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { closeCib } from '../cib/write';
import { cancelRecurring } from '../executor/executor';
import { say } from '../journal';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';

declare module '../../kernel/events' {
  interface EventMap {
    /** pacemaker-remoted was asked to stop, and no cluster holds it back any more. */
    'remoted.exit': { machine: string };
  }
}

export const REMOTE_PORT = 3121;

export function connectionOf({ pacemaker }: PacemakerMachine, node: string): RemoteConnection | undefined {
  return entryOf(peek(pacemaker, 'connections'), node);
}

/** Null removes it. */
export function storeConnection({ pacemaker }: PacemakerMachine, node: string, made: RemoteConnection | null): void {
  const { [node]: _, ...others } = plain(pacemaker.connections) ?? {};
  pacemaker.connections = made ? { ...others, [node]: made } : others;
}

/** The machine at the other end of a connection, as long as its daemon still serves this host. */
export function serverOf(world: World, host: PacemakerMachine, node: string): PacemakerMachine | undefined {
  const server = entryOf(world.machines, connectionOf(host, node)?.machine ?? '');
  if (!hasPacemaker(server)) return undefined;
  return server.pacemaker.remote?.host === host.name && server.pacemaker.nodeName === node ? server : undefined;
}

/** The daemon serves one client: a new one takes the place of the one before. */
export function openSession(
  world: World,
  host: PacemakerMachine,
  server: PacemakerMachine,
  node: string,
  { address, port }: Pick<RemoteConnection, 'address' | 'port'>,
): void {
  for (const peer of partition(world, host.name)) if (connectionOf(peer, node)) storeConnection(peer, node, null);
  storeConnection(host, node, { machine: server.name, address, port, state: 'open' });
  server.pacemaker.nodeName = node;
  server.pacemaker.remote = { host: host.name };
  say(world, server, 'execd', 'notice', 'Remote client connection accepted');
}

/** The daemon's client is gone. Its resources go on running, but nobody monitors them. */
export function endSession(world: World, server: PacemakerMachine): void {
  const { pacemaker } = server;
  pacemaker.remote = { host: null };
  closeCib(server);
  stopMonitoring(world, server);
  if (pacemaker.phase === 'stopping')
    schedule(world, 0, 'remoted.exit', { machine: server.name }, { machine: server.name });
}

export function stopMonitoring(world: World, server: PacemakerMachine): void {
  for (const resource of Object.keys(server.pacemaker.executor.history)) cancelRecurring(world, server, resource);
}
