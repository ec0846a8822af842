import { entryOf, setEntry } from '../../kernel/records';
import { credentialsFor, findUser } from '../../machine/accounts';
import { profileOf } from '../../machine/distribution/profile';
import {
  type Actor,
  exists,
  makeDirectory,
  normalizePath,
  peekInode,
  readFileIfThere,
  realPath,
} from '../../machine/files';
import { logTo } from '../../machine/log';
import { mayAccess, type Subject } from '../../machine/selinux/access';
import { strftime } from '../../machine/strftime';
import { addProcess, commandName } from '../../machine/systemd/processes';
import { closeSocketsOf } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { clockOf } from '../sql/functions';
import {
  appendLog,
  bind,
  bindSocket,
  onDisk,
  release,
  remember,
  type Server,
  ServerStartError,
  serversOn,
} from '../sql/server';
import { type Changes, Store } from '../sql/store';
import { DEFAULTS, isSetting, itemsOf, type Rule, readRules, readSettings } from './config';
import { SOCKET_DIRECTORY, socketIn } from './paths';

export interface Postmaster extends Server {
  readonly rules: readonly Rule[];
  /** Settings of its command line. */
  readonly overrides: Readonly<Record<string, string>>;
}

const WORKERS = [
  'checkpointer',
  'background writer',
  'walwriter',
  'autovacuum launcher',
  'logical replication launcher',
];
const NEED_RESTART = [
  'listen_addresses',
  'port',
  'unix_socket_directories',
  'max_connections',
  'shared_buffers',
  'wal_level',
];
const LETTERS: Readonly<Record<string, string>> = { p: 'port', h: 'listen_addresses', k: 'unix_socket_directories' };

export function storeOf(
  world: World,
  machine: Machine,
  { datadir, owner }: Pick<Server, 'datadir' | 'owner'>,
  changes?: Changes,
): Store {
  return new Store(world, machine, datadir, owner, '.rel', changes);
}

/** The server that a data directory's lock file names, if it runs on this machine. */
export function postmasterOf(machine: Machine, datadir: string): Postmaster | undefined {
  const pid = Number.parseInt(readFileIfThere(machine, `${datadir}/postmaster.pid`) ?? '', 10);
  return serversOn<Postmaster>(machine, 'postgres').find((server) => server.pid === pid);
}

/** Writes to the log file, else to the journal; gives what has gone to neither. */
export function report(
  world: World,
  machine: Machine,
  server: Pick<Server, 'pid' | 'log' | 'owner'>,
  text: string,
): string {
  const { pid } = server;
  const clock = clockOf(world, machine);
  const lines = text.replace(/^(?=[A-Z]+: )/gm, `${clock.text}.${clock.millis} ${clock.zone} [${pid}] `);
  const { command = '', unit } = machine.processes[pid] ?? {};
  if (appendLog(world, machine, server, `${lines}\n`)) return '';
  if (!unit) return `${lines}\n`;
  for (const message of lines.split('\n'))
    logTo(world, machine, { identifier: commandName(command), pid, unit, message });
  return '';
}

function fatal(text: string): never {
  throw new ServerStartError(`FATAL:  ${text}`);
}

/** `-p 5433 -c name=value --name=value`. */
function overridesOf(options: string): Record<string, string> {
  const settings = [...options.replace(/["']/g, '').matchAll(/-([phk]) ?(\S+)|(?:-c ?|--)([\w-]+)=(\S*)|\S+/g)].map(
    ([word, letter = '', short, long, value]) => {
      const name = entryOf(LETTERS, letter) ?? long?.replaceAll('-', '_') ?? word;
      return isSetting(name) ? [name, short ?? value] : fatal(`unrecognized configuration parameter "${name}"`);
    },
  );
  return Object.fromEntries(settings);
}

function configuration(machine: Machine, directory: string, overrides: Postmaster['overrides']) {
  const config_file = overrides.config_file ?? `${directory}/postgresql.conf`;
  if (!exists(machine, config_file))
    throw new ServerStartError(
      `postgres: could not access the server configuration file "${config_file}": No such file or directory`,
    );
  const given = {
    ...readSettings(machine, config_file),
    ...readSettings(machine, `${directory}/postgresql.auto.conf`),
    ...overrides,
  };
  const { data_directory = directory, hba_file = `${directory}/pg_hba.conf` } = given;
  const settings: Record<string, string> = { ...DEFAULTS, ...given, config_file, hba_file, data_directory };
  return { settings, datadir: data_directory, rules: readRules(machine, hba_file) };
}

function checkLabels(subject: Subject, config: string, datadir: string): void {
  if (!mayAccess(subject, config, 'read'))
    throw new ServerStartError(
      `postgres: could not access the server configuration file "${config}": Permission denied`,
    );
  if (!mayAccess(subject, datadir, 'write')) fatal('could not create lock file "postmaster.pid": Permission denied');
}

function checkDirectory(machine: Machine, datadir: string, owner: Actor): void {
  const { uid, mode } =
    peekInode(machine, datadir, { as: owner }) ?? fatal(`could not read permissions of directory "${datadir}"`);
  if (uid !== owner.uid)
    fatal(
      `data directory "${datadir}" has wrong ownership\nHINT:  The server must be started by the user that owns the data directory.`,
    );
  if (mode & 0o027)
    fatal(
      `data directory "${datadir}" has invalid permissions\nDETAIL:  Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).`,
    );
  if (!exists(machine, `${datadir}/PG_VERSION`))
    fatal(`"${datadir}" is not a valid data directory\nDETAIL:  File "${datadir}/PG_VERSION" is missing.`);
  const other = postmasterOf(machine, datadir);
  if (other)
    fatal(
      `lock file "postmaster.pid" already exists\nHINT:  Is another postmaster (PID ${other.pid}) running in data directory "${datadir}"?`,
    );
}

/** One address of several is enough. Gives the Unix sockets. */
function openSockets(
  world: World,
  machine: Machine,
  { pid, port, settings, owner }: Server,
  say: (text: string) => void,
): string[] {
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    fatal(`invalid value for parameter "port": "${settings.port}"`);
  const addresses = itemsOf(settings.listen_addresses).flatMap((name) =>
    name === '*' ? ['0.0.0.0', '::'] : name === 'localhost' ? ['::1', '127.0.0.1'] : name,
  );
  const bound = addresses.filter((address) => {
    const obstacle = bind(world, machine, pid, address, port);
    const what = `IPv${address.includes(':') ? 6 : 4} address "${address}"`;
    say(obstacle ? `LOG:  could not bind ${what}: ${obstacle}` : `LOG:  listening on ${what}, port ${port}`);
    return !obstacle;
  });
  if (addresses.length > 0 && bound.length === 0) fatal('could not create any TCP/IP sockets');
  // On a real machine systemd-tmpfiles has made it at boot.
  const { uid = 0, gid = 0 } = findUser(machine, 'postgres') ?? {};
  if (exists(machine, '/var/run') && !exists(machine, SOCKET_DIRECTORY))
    makeDirectory(machine, SOCKET_DIRECTORY, { time: world.epoch + world.now, uid, gid });
  return itemsOf(settings.unix_socket_directories).map((directory) => {
    const path = socketIn(normalizePath(directory), port);
    return bindSocket(
      world,
      machine,
      path,
      owner,
      (reason) => `FATAL:  could not create lock file "${path}.lock": ${reason}`,
    );
  });
}

export interface Launch {
  readonly datadir: string;
  readonly options: string;
  /** Where its standard error goes. */
  readonly log: string | null;
  /** Started from a login shell. */
  readonly unconfined?: boolean;
}

/** Makes a server of a process. `output`: what it has printed. */
export function startPostgres(
  world: World,
  machine: Machine,
  pid: number,
  launch: Launch,
): { isUp: boolean; output: string } {
  const { uid = 0, unit = null } = machine.processes[pid] ?? {};
  const owner = credentialsFor(machine, findUser(machine, uid)?.name ?? '') ?? { uid, gid: uid, groups: [] };
  let { log } = launch;
  let output = '';
  const say = (text: string) => {
    output += report(world, machine, { pid, owner, log }, text);
  };
  try {
    if (uid === 0) throw new ServerStartError('"root" execution of the PostgreSQL server is not permitted.');
    const overrides = overridesOf(launch.options);
    const { settings, datadir, rules } = configuration(machine, launch.datadir, overrides);
    checkLabels({ world, machine, pid, domain: 'postgresql_t' }, settings.config_file ?? '', datadir);
    checkDirectory(machine, datadir, owner);
    const pidFile = `${datadir}/postmaster.pid`;
    const server = {
      pid,
      owner,
      datadir: realPath(machine, datadir),
      port: Number(settings.port),
      sockets: [],
      pidFile,
      log,
      settings,
      rules,
      overrides,
    };
    const store = storeOf(world, machine, server);
    if (settings.logging_collector === 'on') {
      const { log_directory: directory = '' } = settings;
      if (!directory.startsWith('/')) onDisk(() => store.makeFolder(directory));
      say(
        `LOG:  redirecting log output to logging collector process\nHINT:  Future log output will appear in directory "${directory}".`,
      );
      log = normalizePath(`${directory}/postgresql-${strftime('%a', world.epoch + world.now)}.log`, datadir);
    }
    say(`LOG:  starting PostgreSQL ${profileOf(machine).postgresql.version}`);
    const sockets = openSockets(world, machine, server, say);
    if (exists(machine, pidFile))
      say('LOG:  database system was not properly shut down; automatic recovery in progress');
    onDisk(() =>
      store.write(
        'postmaster.pid',
        `${pid}\n${datadir}\n${Math.floor((world.epoch + world.now) / 1000)}\n${server.port}\n`,
      ),
    );
    remember(machine, 'postgres', { ...server, sockets, log });
    const title = `postgres: ${settings.cluster_name && `${settings.cluster_name}: `}`;
    for (const worker of WORKERS) addProcess(world, machine, { command: `${title}${worker} `, unit, ppid: pid, uid });
    say('LOG:  database system is ready to accept connections');
    return { isUp: true, output };
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    closeSocketsOf(machine, pid);
    say(error.message);
    return { isUp: false, output };
  }
}

/** Starts a server that belongs to no unit, as pg_ctl does. */
export function spawnPostgres(
  world: World,
  machine: Machine,
  uid: number,
  launch: Launch,
): ReturnType<typeof startPostgres> {
  const command = `${profileOf(machine).postgresql.programs}/postgres -D ${launch.datadir} ${launch.options}`.trim();
  const pid = addProcess(world, machine, { command, unit: null, uid, unconfined: launch.unconfined });
  const start = startPostgres(world, machine, pid, launch);
  if (!start.isUp) delete machine.processes[pid];
  return start;
}

export function shutDown(world: World, machine: Machine, server: Postmaster): void {
  report(world, machine, server, 'LOG:  received fast shutdown request\nLOG:  database system is shut down');
  release(world, machine, server, true);
}

/** Files with errors change nothing. */
export function reload(world: World, machine: Machine, server: Postmaster): void {
  const say = (text: string) => report(world, machine, server, text);
  say('LOG:  received SIGHUP, reloading configuration files');
  try {
    const { settings, rules } = configuration(machine, server.datadir, server.overrides);
    for (const name of NEED_RESTART.filter((each) => entryOf(settings, each) !== entryOf(server.settings, each))) {
      say(`LOG:  parameter "${name}" cannot be changed without restarting the server`);
      setEntry(settings, name, entryOf(server.settings, name) ?? '');
    }
    remember(machine, 'postgres', { ...server, settings, rules });
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    say(error.message.replace('FATAL', 'LOG'));
  }
}
