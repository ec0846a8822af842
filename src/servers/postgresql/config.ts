import { readFileIfThere } from '../../machine/files';
import { inPrefix, isAddress, parseCidr, prefixOfNetmask } from '../../network/addresses';
import type { Machine } from '../../world/machine';
import { ServerStartError } from '../sql/server';
import { SOCKET_DIRECTORY } from './paths';

export const DEFAULTS: Readonly<Record<string, string>> = {
  client_encoding: 'UTF8',
  cluster_name: '',
  listen_addresses: 'localhost',
  log_directory: 'log',
  logging_collector: 'off',
  max_connections: '100',
  port: '5432',
  shared_buffers: '128MB',
  unix_socket_directories: `${SOCKET_DIRECTORY}, /tmp`,
  wal_level: 'replica',
  work_mem: '4MB',
};

const OTHER_SETTINGS =
  /^(fsync|timezone|datestyle|search_path|password_encryption|application_name|data_directory|standard_conforming_strings|hot_standby|ssl|autovacuum)$|^(max|min|log|wal|lc|ssl|archive|checkpoint|autovacuum|default|synchronous|effective|maintenance|dynamic|client|tcp|track|enable|shared)_|_(timeout|file|cost)$/;

export const isSetting = (name: string) => Object.hasOwn(DEFAULTS, name) || OTHER_SETTINGS.test(name);
export const itemsOf = (list = '') => list.match(/[^\s,]+/g) ?? [];

/** Throws ServerStartError. */
export function readSettings(machine: Machine, path: string): Record<string, string> {
  const settings = (readFileIfThere(machine, path) ?? '').split('\n').flatMap((line, at) => {
    if (/^\s*(#|$)/.test(line)) return [];
    const [, name = '', quoted, bare, rest = ''] =
      /^\s*([\w.]*)\s*=?\s*(?:'((?:[^']|'')*)'|([\w.:/-]+))?\s*([^#\s]*)/.exec(line) ?? [];
    const value = quoted?.replaceAll("''", "'") ?? bare;
    const where = `in file "${path}" line ${at + 1}`;
    const problem =
      value === undefined || rest !== ''
        ? `syntax error ${where}, near ${rest ? `token "${rest}"` : 'end of line'}`
        : !isSetting(name.toLowerCase()) && `unrecognized configuration parameter "${name}" ${where}`;
    if (problem) throw new ServerStartError(`LOG:  ${problem}\nFATAL:  configuration file "${path}" contains errors`);
    return [[name.toLowerCase(), value]];
  });
  return Object.fromEntries(settings);
}

/** A line of pg_hba.conf. */
export interface Rule {
  readonly type: string;
  readonly databases: string;
  readonly users: string;
  readonly address: string;
  readonly method: string;
}

export const isMethod = (name: string) => /^(trust|reject|peer|ident|md5|password|scram-sha-256)$/.test(name);

/** Throws ServerStartError. */
export function readRules(machine: Machine, path: string): Rule[] {
  const refuse = (problem: string) => {
    throw new ServerStartError(`LOG:  ${problem}\nFATAL:  could not load pg_hba.conf`);
  };
  const text =
    readFileIfThere(machine, path) ?? refuse(`could not open configuration file "${path}": No such file or directory`);
  return text.split('\n').flatMap((line, at) => {
    const [type, databases = '', users = '', ...rest] = line.replace(/#.*|"/g, '').match(/\S+/g) ?? [];
    if (type === undefined) return [];
    const wrong = (problem: string) => refuse(`${problem}\nCONTEXT:  line ${at + 1} of configuration file "${path}"`);
    if (!/^(local|host|hostssl|hostnossl)$/.test(type)) wrong(`invalid connection type "${type}"`);
    let address = type === 'local' ? '' : (rest.shift() ?? '');
    if (isAddress(address)) {
      const mask = rest.shift() ?? '';
      address += `/${prefixOfNetmask(mask) ?? wrong(`invalid IP mask "${mask}": Name or service not known`)}`;
    }
    if (address.includes('/') && !parseCidr(address)) wrong(`invalid CIDR mask in address "${address}"`);
    const method = rest[0] ?? wrong('end-of-line before authentication method');
    return isMethod(method)
      ? { type, databases, users, address, method }
      : wrong(`invalid authentication method "${method}"`);
  });
}

/** The first line that fits decides. `client`: undefined on the Unix socket. */
export function ruleFor(
  rules: readonly Rule[],
  database: string,
  user: string,
  client?: { address: string; name: string | null },
): Rule | undefined {
  return rules.find(({ type, databases, users, address }) => {
    const names = (list: string, ...fitting: string[]) =>
      itemsOf(list).some((item) => item === 'all' || fitting.includes(item));
    if (!names(databases, database, database === user ? 'sameuser' : '') || !names(users, user)) return false;
    if (!client) return type === 'local';
    const network = parseCidr(address);
    return (
      type !== 'hostssl' &&
      (network ? inPrefix(client.address, network.address, network.prefix) : names(address, client.name ?? ''))
    );
  });
}
