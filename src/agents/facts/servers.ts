/** The servers that resources run, and how each shows on a machine. The judge, the review and the causes all read this. */

export interface ServerFacts {
  /** The type of the OCF agent that runs it. */
  readonly agent?: string;
  /** The systemd units that run it, in any distribution. */
  readonly units: readonly string[];
  /** The processes that listen, if they aren't named after the agent. */
  readonly processes?: readonly string[];
  /** Its socket belongs to the kernel and shows no process, so it is known by its port. */
  readonly isInKernel?: true;
  /** The TCP port for clients, unless it is configured otherwise. */
  readonly port?: number;
  /** The firewalld service that opens this port. */
  readonly firewallService?: string;
  /** The names of its configuration below /etc, if it isn't named after the agent. */
  readonly configNames?: readonly string[];
}

export const SERVERS: readonly ServerFacts[] = [
  {
    agent: 'apache',
    units: ['httpd', 'apache2'],
    processes: ['httpd', 'apache2'],
    port: 80,
    firewallService: 'http',
    configNames: ['httpd', 'apache2'],
  },
  { agent: 'nginx', units: ['nginx'], port: 80, firewallService: 'http' },
  { units: ['haproxy'], port: 80, firewallService: 'http' },
  { agent: 'tomcat', units: ['tomcat'], processes: ['java'], port: 8080 },
  {
    agent: 'mysql',
    units: ['mariadb', 'mysqld'],
    processes: ['mysqld', 'mariadbd'],
    port: 3306,
    firewallService: 'mysql',
    configNames: ['my.cnf'],
  },
  {
    agent: 'pgsql',
    units: ['postgresql'],
    processes: ['postgres', 'postmaster'],
    port: 5432,
    firewallService: 'postgresql',
  },
  {
    agent: 'nfsserver',
    units: ['nfs-server'],
    isInKernel: true,
    port: 2049,
    firewallService: 'nfs',
    configNames: ['nfs'],
  },
  // target.service only restores a saved configuration, which may have other targets than the agent's.
  { agent: 'iSCSITarget', units: [], isInKernel: true, port: 3260, firewallService: 'iscsi-target' },
  { agent: 'drbd', units: ['drbd'] },
  { agent: 'controld', units: ['dlm'] },
  { agent: 'lvmlockd', units: ['lvmlockd'] },
];

const BY_TYPE = new Map(
  SERVERS.flatMap((server) => [server.agent ?? [], server.units].flat().map((type) => [type, server] as const)),
);

/** The server that an agent or a unit of this type runs. A unit's type has no `.service`. */
export const serverOf = (type: string): ServerFacts | undefined => BY_TYPE.get(type);
