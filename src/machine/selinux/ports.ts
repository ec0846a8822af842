import { entryOf } from '../../kernel/records';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { commandName } from '../command-name';
import { readFileIfThere } from '../files';
import { noticeNotSimulated } from '../support-notice';
import { modeOf } from './mode';

export interface PortLabel {
  readonly type: string;
  readonly protocol: string;
  /** A port, or `first-last`. */
  readonly range: string;
}

export const LOCAL_PORTS = '/var/lib/selinux/targeted/active/ports.local';

/** The usual TCP ports of the targeted policy's types for the simulated servers. */
const TCP_PORTS = {
  commplex_main_port_t: [5000],
  http_cache_port_t: [8080, 8118, 8123],
  http_port_t: [80, 81, 443, 488, 8008, 8009, 8443, 9000],
  mysqld_port_t: [1186, 3306],
  postgresql_port_t: [5432, 9898],
  ssh_port_t: [22],
};

export const POLICY_PORTS: readonly PortLabel[] = Object.entries(TCP_PORTS).flatMap(([type, ports]) =>
  ports.map((port) => ({ type, protocol: 'tcp', range: String(port) })),
);

const WEB_TYPES = ['http_port_t', 'http_cache_port_t'];

/** The types of the ports on which each confined server may listen. */
const ALLOWED_TYPES: Readonly<Record<string, readonly string[]>> = {
  haproxy: [...WEB_TYPES, 'commplex_main_port_t'],
  httpd: WEB_TYPES,
  mariadbd: ['mysqld_port_t'],
  mysqld: ['mysqld_port_t'],
  nginx: WEB_TYPES,
  postgres: ['postgresql_port_t'],
  postmaster: ['postgresql_port_t'],
  sshd: ['ssh_port_t'],
};

/** The labels that `semanage port` has given. */
export function localPorts(machine: Machine): PortLabel[] {
  const lines = (readFileIfThere(machine, LOCAL_PORTS) ?? '').matchAll(/^portcon (\w+) ([\d-]+) \w+:\w+:(\w+)/gm);
  return [...lines].map(([, protocol = '', range = '', type = '']) => ({ type, protocol, range }));
}

function typeOf(machine: Machine, port: number): string {
  const label = [...POLICY_PORTS, ...localPorts(machine)].findLast(({ protocol, range }) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    return protocol === 'tcp' && first <= port && port <= last;
  });
  return label?.type ?? 'unreserved_port_t';
}

/** Reports that a server may listen here on a port for which real SELinux would demand a label. */
export function noticePortLabel(world: World, machine: Machine, pid: number, port: number): void {
  const { command = '', unconfined } = machine.processes[pid] ?? {};
  const server = commandName(command).replace(/:$/, '');
  if (
    unconfined ||
    entryOf(ALLOWED_TYPES, server)?.includes(typeOf(machine, port)) !== false ||
    modeOf(machine) !== 'enforcing'
  )
    return;
  noticeNotSimulated(world, machine.name, `SELinux's check of the label of port ${port} for ${server}`);
}
