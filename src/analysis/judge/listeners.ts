import { serverOf } from '../../agents/facts/servers';
import type { Machine } from '../../world/machine';
import type { ListeningSocket } from '../../world/network';
import type { Service } from './services';

/** Whether a socket belongs to the server of an agent or systemd unit of this type. */
export function isSocketOf(type: string, { protocol, process, port, unit }: ListeningSocket): boolean {
  if (protocol !== 'tcp') return false;
  if (unit === `${type}.service`) return true;

  const server = serverOf(type);
  if (server?.isInKernel) return port === server.port;
  return server?.agent === type && server.processes ? server.processes.includes(process) : process === type;
}

/** The port on which a server of this type listens unless it is configured otherwise. */
export const defaultPort = (type: string): number | undefined => serverOf(type)?.port;

/** The sockets of a service's servers on a machine. */
export const socketsOf = ({ network }: Machine, { primitives }: Service): ListeningSocket[] =>
  network.sockets.filter((socket) => primitives.some(({ type }) => isSocketOf(type, socket)));

export const defaultPortOf = ({ primitives }: Service): number | undefined =>
  primitives.map(({ type }) => defaultPort(type)).find((port) => port !== undefined);
