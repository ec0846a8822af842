import { listDirectory, peekInode, readFileIfThere } from '../../machine/files';
import type { Machine } from '../../world/machine';
import { ServerStartError } from '../sql/server';
import { flavourOf, isMariadb } from './flavour';
import { looksLikeOption } from './option-names';

export const DATA_DIRECTORY = '/var/lib/mysql';
const MOST_DEPTH = 4;
const ABORTED = 'Fatal error in defaults handling. Program aborted';

/** The server's variables where nobody sets them. */
export const DEFAULTS: Readonly<Record<string, string>> = {
  basedir: '/usr/',
  bind_address: '',
  character_set_server: 'utf8mb4',
  collation_server: 'utf8mb4_general_ci',
  default_storage_engine: 'InnoDB',
  innodb_buffer_pool_size: '134217728',
  innodb_flush_log_at_trx_commit: '1',
  log_bin: 'OFF',
  log_error: '',
  max_allowed_packet: '16777216',
  max_connections: '151',
  read_only: 'OFF',
  server_id: '1',
  skip_grant_tables: 'OFF',
  skip_name_resolve: 'OFF',
  skip_networking: 'OFF',
  tmpdir: '/var/tmp',
  wait_timeout: '28800',
};

export const isOn = (value = '') => /^(1|on|true)$/i.test(value);

type Warn = (line: string) => void;

/** A mistake in an included file ends only that file. Throws ServerStartError. */
function optionsIn(machine: Machine, path: string, groups: readonly string[], warn?: Warn, depth = 0): string[] {
  const options: string[] = [];
  let group: string | undefined;

  for (const [index, raw] of (readFileIfThere(machine, path) ?? '').split('\n').entries()) {
    const line = raw.replace(/("[^"]*"|'[^']*')|#.*|^\s*;.*/g, '$1').trim();
    const [, isFolder, other] = /^!include(dir)?\s+(\/.*?)\/?$/.exec(line) ?? [];
    if (other && depth < MOST_DEPTH) {
      const names = peekInode(machine, other)?.kind === 'directory' ? listDirectory(machine, other) : [];
      const paths = isFolder
        ? names.filter((name) => name.endsWith('.cnf')).map((name) => `${other}/${name}`)
        : [other];
      options.push(...paths.flatMap((each) => optionsIn(machine, each, groups, warn, depth + 1)));
    }
    if (line === '' || line.startsWith('!')) continue;

    const isHeading = line.startsWith('[');
    if (isHeading) group = /^\[(.*)\]/.exec(line)?.[1]?.trim().toLowerCase();
    if (group === undefined) {
      const problem = isHeading
        ? `error: Wrong group definition in config file: ${path} at line ${index + 1}`
        : `error: Found option without preceding group in config file: ${path} at line: ${index + 1}`;
      if (depth === 0) throw new ServerStartError(`${problem}\n${ABORTED}`);

      warn?.(problem);
      break;
    }
    if (!isHeading && groups.includes(group)) options.push(`--${line.replace(/\s*=\s*(["']?)(.*)\1$/, '=$2')}`);
  }
  return options;
}

/** A program's arguments behind those that option files have for its groups: the last one counts. Throws ServerStartError. */
export function withDefaults(
  machine: Machine,
  args: readonly string[],
  groups: readonly string[],
  home?: string,
  warn?: Warn,
): string[] {
  if (args[0] === '--no-defaults') return args.slice(1);
  const [, isExtra, file] = /^--defaults-(extra-)?file=(.*)/.exec(args[0] ?? '') ?? [];
  if (file !== undefined && readFileIfThere(machine, file) === undefined)
    throw new ServerStartError(`Could not open required defaults file: ${file}\n${ABORTED}`);
  const paths = file && !isExtra ? [file] : ['/etc/my.cnf', '/etc/mysql/my.cnf', file, home && `${home}/.my.cnf`];
  return [
    ...paths.flatMap((path) => (path ? optionsIn(machine, path, groups, warn) : [])),
    ...args.slice(file ? 1 : 0),
  ];
}

export function serverOptions(machine: Machine, args: readonly string[], warn?: Warn): string[] {
  const groups = [
    'mysqld',
    'server',
    ...(isMariadb(machine) ? ['mariadb', 'mariadbd', 'client-server', 'mariadb-10.5', 'galera'] : []),
  ];
  return withDefaults(machine, args, groups, undefined, warn);
}

/** What a server would start with now. Throws ServerStartError. */
export function serverSettings(
  machine: Machine,
  args: readonly string[],
  isKnown = looksLikeOption,
  warn?: Warn,
): Record<string, string> & { datadir: string } {
  const options = serverOptions(machine, args, warn);
  const speaker = isMariadb(machine) ? `${flavourOf(machine).binary}: ` : '';
  // A plugin brings options of its own.
  const accepts = options.some((option) => /^--plugin.load/.test(option)) ? looksLikeOption : isKnown;

  const settings = options.map((option) => {
    const [, given = '', value] = /^--([^=]*)(?:=(.*))?$/.exec(option) ?? [];
    const name = given.replaceAll('-', '_');
    if (!accepts(machine, name))
      throw new ServerStartError(
        speaker + (value === undefined ? `unknown option '${option}'` : `unknown variable '${option.slice(2)}'`),
      );
    return [name, value ?? 'ON'];
  });
  return { datadir: DATA_DIRECTORY, ...Object.fromEntries(settings) };
}
