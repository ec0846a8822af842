/** The session between the controller of a cluster node (the host) and pacemaker-remoted on another machine. */
import { schedule } from '../../kernel/events';
import { peek, plain } from '../../kernel/plain';
import { entryOf } from '../../kernel/records';
import type { RemoteConnection } from '../../world/pacemaker';
import type { World } from '../../world/world';
import { closeCib } from '../cib/write';
import { cancelRecurring } from '../executor/executor';
import { logMessage } from '../journal';
import { hasPacemaker, type PacemakerMachine, partition } from '../peers';

declare module '../../kernel/events' {
  interface EventMap {
    /** pacemaker-remoted exits after a stop request, once no cluster is connected. */
    'remoted.exit': { machine: string };
  }
}

export const REMOTE_PORT = 3121;

export function connectionOf({ pacemaker }: PacemakerMachine, node: string): RemoteConnection | undefined {
  return entryOf(peek(pacemaker, 'connections'), node);
}

/** Stores a remote connection on its host, or removes it if null is given. */
export function storeConnection({ pacemaker }: PacemakerMachine, node: string, made: RemoteConnection | null): void {
  const { [node]: _, ...others } = plain(pacemaker.connections) ?? {};
  pacemaker.connections = made ? { ...others, [node]: made } : others;
}

/** The remote machine of a connection, provided that its pacemaker-remoted is still connected to this host. */
export function serverOf(world: World, host: PacemakerMachine, node: string): PacemakerMachine | undefined {
  const server = entryOf(world.machines, connectionOf(host, node)?.machine ?? '');
  if (!hasPacemaker(server)) return undefined;
  return server.pacemaker.remote?.host === host.name && server.pacemaker.nodeName === node ? server : undefined;
}

/** Connects a host to pacemaker-remoted. The daemon accepts one client, so any previous connection is dropped. */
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
  logMessage(world, server, 'execd', 'notice', 'Remote client connection accepted');
}

/** Ends pacemaker-remoted's session with its host. The resources keep running but are no longer monitored. */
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
