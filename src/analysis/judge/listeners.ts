import type { Machine } from '../../world/machine';
import type { ListeningSocket } from '../../world/network';
import type { Service } from './services';

/** The processes that listen for agents of another name. Kernel servers have none, so their port stands for them. */
const LISTENERS: Readonly<Record<string, readonly (string | number)[]>> = {
  apache: ['httpd', 'apache2'],
  mysql: ['mysqld', 'mariadbd'],
  pgsql: ['postgres', 'postmaster'],
  tomcat: ['java'],
  nfsserver: [2049],
  'nfs-server': [2049],
  iSCSITarget: [3260],
};

/** Whether a socket belongs to the server of an agent or systemd unit of this type. */
export function isSocketOf(type: string, { protocol, process, port, unit }: ListeningSocket): boolean {
  const listeners = Object.hasOwn(LISTENERS, type) ? LISTENERS[type] : [type];
  return protocol === 'tcp' && (unit === `${type}.service` || !!listeners?.some((it) => it === process || it === port));
}

const PORTS: readonly (readonly [RegExp, number])[] = [
  [/^(apache2?|httpd|nginx|haproxy)$/, 80],
  [/^(mysqld?|mariadb)$/, 3306],
  [/^(pgsql|postgresql)$/, 5432],
  [/^tomcat$/, 8080],
  [/^nfs-?server$/, 2049],
  [/^iSCSITarget$/, 3260],
];

/** The port on which a server of this type listens unless it is configured otherwise. */
export const defaultPort = (type: string): number | undefined => PORTS.find(([pattern]) => pattern.test(type))?.[1];

/** The sockets of a service's servers on a machine. */
export const socketsOf = ({ network }: Machine, { primitives }: Service): ListeningSocket[] =>
  network.sockets.filter((socket) => primitives.some(({ type }) => isSocketOf(type, socket)));

export const defaultPortOf = ({ primitives }: Service): number | undefined =>
  primitives.map(({ type }) => defaultPort(type)).find((port) => port !== undefined);
