import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { noticeNotSimulated } from '../support-notice';
import { commandName } from '../systemd/processes';
import { modeOf } from './mode';

const WEB_PORTS = [80, 81, 443, 488, 8008, 8009, 8080, 8118, 8123, 8443, 9000];
const MYSQL_PORTS = [1186, 3306];
const POSTGRESQL_PORTS = [5432, 9898];

/** The usual ports on which the targeted policy lets each confined server listen. */
const LABELED_PORTS: Readonly<Record<string, readonly number[]>> = {
  haproxy: [...WEB_PORTS, 5000],
  httpd: WEB_PORTS,
  mariadbd: MYSQL_PORTS,
  mysqld: MYSQL_PORTS,
  nginx: WEB_PORTS,
  postgres: POSTGRESQL_PORTS,
  postmaster: POSTGRESQL_PORTS,
  sshd: [22],
};

/** Reports that a server may listen here on a port for which real SELinux would demand a label. */
export function noticePortLabel(world: World, machine: Machine, pid: number, port: number): void {
  const { command = '', unconfined } = machine.processes[pid] ?? {};
  const server = commandName(command).replace(/:$/, '');
  if (unconfined || entryOf(LABELED_PORTS, server)?.includes(port) !== false || modeOf(machine) !== 'enforcing') return;
  noticeNotSimulated(world, machine.name, `SELinux's check of the label of port ${port} for ${server}`);
}
