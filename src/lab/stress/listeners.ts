import type { ListeningSocket } from '../../world/network';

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
  [/^(apache2?|httpd|nginx)$/, 80],
  [/^(mysqld?|mariadb)$/, 3306],
  [/^(pgsql|postgresql)$/, 5432],
  [/^tomcat$/, 8080],
  [/^nfs-?server$/, 2049],
  [/^iSCSITarget$/, 3260],
];

/** The port on which a server of this type listens unless it is configured otherwise. */
export const defaultPort = (type: string): number | undefined => PORTS.find(([pattern]) => pattern.test(type))?.[1];
