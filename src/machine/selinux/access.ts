/**
 * SELinux access checks for the web and database servers. The checks log denials, so they must run inside a
 * transaction.
 */

import { traceRefused } from '../../kernel/trace';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { commandName } from '../command-name';
import { baseName, peekInode, realPath } from '../files';
import { inodeNumber } from '../inode-number';
import { type Denial, logDenial } from './audit-log';
import { labelOf } from './labels';
import { type BooleanName, isOn, modeOf } from './mode';

/** The SELinux file types that every domain may read. */
const SYSTEM = /^(bin|etc|lib|root|usr)_t$/;

/** For each server's SELinux domain: the file types that it may read and write, and the type intended for its data. */
export const DOMAINS = {
  httpd_t: {
    reads: /^(httpd_\w+|public_content(_rw)?|mysqld_etc)_t$/,
    writes: /^(httpd_(\w+_)?(rw|ra)(_content)?|httpd_(log|tmp|var_\w+))_t$/,
    data: 'httpd_sys_content_t',
  },
  mysqld_t: { reads: /^mysqld_\w+_t$/, writes: /^mysqld_(db|log|tmp|var_run)_t$/, data: 'mysqld_db_t' },
  postgresql_t: { reads: /^postgresql_\w+_t$/, writes: /^postgresql_(db|log|tmp|var_run)_t$/, data: 'postgresql_db_t' },
} as const;

export type Domain = keyof typeof DOMAINS;

/** The server process whose access SELinux checks. */
export interface Subject {
  readonly world: World;
  readonly machine: Machine;
  readonly pid: number;
  readonly domain: Domain;
}

export function policyAllows(machine: Machine, domain: Domain, type: string, access: 'read' | 'write'): boolean {
  const { reads, writes } = DOMAINS[domain];
  if (domain === 'httpd_t' && type === 'nfs_t') return isOn(machine, 'httpd_use_nfs');
  return writes.test(type) || (access === 'read' && (reads.test(type) || SYSTEM.test(type)));
}

/** Whether a file's label lets a server use it. True if there is no such file. */
export function mayAccess(subject: Subject, path: string, access: 'read' | 'write'): boolean {
  const { world, machine, pid, domain } = subject;
  if (!world.enforcesLabels || machine.processes[pid]?.unconfined) return true;
  const type = labelOf(machine, path);
  // Files that a server creates in /tmp get a server-specific type, so /tmp is always allowed.
  if (type === undefined || /^\/tmp(\/|$)/.test(path) || policyAllows(machine, domain, type, access)) return true;
  const real = realPath(machine, path);
  const inode = peekInode(machine, real);
  const isDirectory = inode?.kind === 'directory';
  // A server stats a file before opening it, so an unreadable file is denied at `getattr`. Any domain may stat a
  // directory.
  const permission = isDirectory || policyAllows(machine, domain, type, 'read') ? access : 'getattr';
  const name = permission === 'getattr' ? `path="${real}"` : `name="${baseName(real)}"`;
  const object = `${name} ino=${inodeNumber(real, inode)}`;
  const isAllowed = auditDenial(subject, { permission, object, type, objectClass: isDirectory ? 'dir' : 'file' });
  return isAllowed || traceRefused('selinux.label', machine.name, real, type);
}

const PORT_TYPES: Readonly<Record<number, string>> = {
  80: 'http_port_t',
  3306: 'mysqld_port_t',
  5432: 'postgresql_port_t',
  8080: 'http_cache_port_t',
};

/** Whether SELinux lets a web server open a TCP connection. Any one of the given booleans allows it. */
export function mayConnect(subject: Subject, port: number, ...booleans: BooleanName[]): boolean {
  if (booleans.some((name) => isOn(subject.machine, name))) return true;
  const type = PORT_TYPES[port] ?? 'unreserved_port_t';
  const access = { permission: 'name_connect', object: `dest=${port}`, type, objectClass: 'tcp_socket' } as const;
  return (
    auditDenial(subject, access) || traceRefused('selinux.boolean', subject.machine.name, `${port}/tcp`, booleans[0])
  );
}

/** Logs an SELinux denial. Returns true if the access proceeds anyway, because SELinux is permissive or disabled. */
function auditDenial(
  { world, machine, pid, domain }: Subject,
  access: Pick<Denial, 'permission' | 'object' | 'type' | 'objectClass'>,
): boolean {
  const mode = modeOf(machine, domain);
  if (mode === 'disabled') return true;
  const command = commandName(machine.processes[pid]?.command ?? '').replace(/:$/, '');
  logDenial(world, machine, { ...access, pid, command, domain, isPermissive: mode === 'permissive' });
  return mode === 'permissive';
}
