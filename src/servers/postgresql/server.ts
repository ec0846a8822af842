import { entryOf } from '../../kernel/records';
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
import { mayAccess, type Subject } from '../../machine/selinux/access';
import { strftime } from '../../machine/strftime';
import { addProcess } from '../../machine/systemd/processes';
import { isAddress } from '../../network/addresses';
import { resolveHost } from '../../network/resolve';
import { closeSocketsOf } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { bind, bindSocket, onDisk, release, remember, type Server, ServerStartError, serversOn } from '../sql/server';
import { itemsOf, readFailure, readRules, readSettings } from './config';
import { CONTROL_FILE } from './control';
import { diskFailureOf, Instance, report, storeOf } from './instance';
import { AUTO_CONF, SOCKET_DIRECTORY, socketIn } from './paths';
import type { Postmaster } from './postmaster';
import { fatal, RECEIVER_TERMINATED, recover, stopReceiver } from './recovery';
import { finishStreaming } from './replication';
import { canonical, conflictIn, DEFAULTS, isSetting, problemWith, unsimulatedIn } from './settings';
import { checkpoint } from './wal-writer';

const LETTERS: Readonly<Record<string, string>> = { p: 'port', h: 'listen_addresses', k: 'unix_socket_directories' };

/** The server that a data directory's lock file names, if it runs on this machine. */
export function postmasterOf(machine: Machine, datadir: string): Postmaster | undefined {
  const pid = Number.parseInt(readFileIfThere(machine, `${datadir}/postmaster.pid`) ?? '', 10);
  return serversOn<Postmaster>(machine, 'postgres').find((server) => server.pid === pid);
}

/** `-p 5433 -c name=value --name=value`. */
function overridesOf(options: string): Record<string, string> {
  const settings = [...options.replace(/["']/g, '').matchAll(/-([phk]) ?(\S+)|(?:-c ?|--)([\w-]+)=(\S*)|\S+/g)].map(
    ([word, letter = '', short, long, value]) => {
      const name = entryOf(LETTERS, letter) ?? long?.replaceAll('-', '_') ?? word;
      const given = short ?? value ?? '';
      const problem = isSetting(name) ? problemWith(name, given) : `unrecognized configuration parameter "${name}"`;
      return problem ? fatal(problem) : [name, canonical(name, given)];
    },
  );
  return Object.fromEntries(settings);
}

function configuration(machine: Machine, directory: string, owner: Actor, overrides: Postmaster['overrides']) {
  const config_file = overrides.config_file ?? `${directory}/postgresql.conf`;
  if (!peekInode(machine, config_file, { as: owner }))
    throw new ServerStartError(
      `postgres: could not access the server configuration file "${config_file}": ${readFailure(machine, config_file, owner)}`,
    );
  const main = readSettings(machine, config_file, owner);
  const given = {
    ...main,
    ...readSettings(machine, `${main.data_directory ?? directory}/${AUTO_CONF}`, owner),
    ...overrides,
  };
  const { data_directory = directory, hba_file = `${directory}/pg_hba.conf` } = given;
  const settings: Record<string, string> = { ...DEFAULTS, ...given, config_file, hba_file, data_directory };
  return { settings, datadir: data_directory, rules: readRules(machine, hba_file, owner) };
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
  for (const path of [`${datadir}/PG_VERSION`, `${datadir}/${CONTROL_FILE}`]) {
    const failure = exists(machine, path) && readFailure(machine, path, owner);
    if (failure) fatal(`could not open file "${path}": ${failure}`);
  }
  const other = postmasterOf(machine, datadir);
  if (other)
    fatal(
      `lock file "postmaster.pid" already exists\nHINT:  Is another postmaster (PID ${other.pid}) running in data directory "${datadir}"?`,
    );
}

function addressesOf(world: World, machine: Machine, name: string): string[] {
  if (name === '*') return ['0.0.0.0', '::'];
  if (name === 'localhost') return ['::1', '127.0.0.1'];
  return isAddress(name) ? [name] : resolveHost(world, machine.name, name);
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

  const names = itemsOf(settings.listen_addresses);
  const bound = names.filter((name) => {
    const addresses = addressesOf(world, machine, name);
    if (addresses.length === 0)
      say(`LOG:  could not translate host name "${name}", service "${port}" to address: Name or service not known`);

    const listening = addresses.filter((address) => {
      const obstacle = bind(world, machine, pid, address, port);
      const what = `IPv${address.includes(':') ? 6 : 4} address "${address}"`;
      say(obstacle ? `LOG:  could not bind ${what}: ${obstacle}` : `LOG:  listening on ${what}, port ${port}`);
      return !obstacle;
    });
    if (listening.length === 0) say(`WARNING:  could not create listen socket for "${name}"`);
    return listening.length > 0;
  });
  if (names.length > 0 && bound.length === 0) fatal('could not create any TCP/IP sockets');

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
  const { uid = 0 } = machine.processes[pid] ?? {};
  const owner = credentialsFor(machine, findUser(machine, uid)?.name ?? '') ?? { uid, gid: uid, groups: [] };
  let { log } = launch;
  let output = '';
  let instance: Instance | undefined;
  const say = (text: string) => {
    output += report(world, machine, { pid, owner, log }, text);
  };
  try {
    if (uid === 0) throw new ServerStartError('"root" execution of the PostgreSQL server is not permitted.');
    const overrides = overridesOf(launch.options);
    const { settings, datadir, rules } = configuration(machine, launch.datadir, owner, overrides);
    const conflict = conflictIn(settings);
    if (conflict) fatal(conflict);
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
    const hasCrashed = exists(machine, pidFile);
    for (const message of unsimulatedIn(settings)) say(`WARNING:  ${message}`);
    onDisk(() =>
      store.write(
        'postmaster.pid',
        `${pid}\n${datadir}\n${Math.floor((world.epoch + world.now) / 1000)}\n${server.port}\n`,
      ),
    );
    remember(machine, 'postgres', { ...server, sockets, log });
    const started = new Instance(world, machine, server);
    instance = started;
    if (settings.logging_collector === 'on') started.startWorker('logger ');
    for (const worker of ['checkpointer ', 'background writer ']) started.startWorker(worker);
    if (profileOf(machine).postgresql.major < 15) started.startWorker('stats collector ');
    onDisk(() => recover(started, hasCrashed));
    return { isUp: true, output: output + started.output };
  } catch (error) {
    if (!(error instanceof ServerStartError)) throw error;
    if (instance) release(world, machine, instance.server, true);
    else closeSocketsOf(machine, pid);
    output += instance?.output ?? '';
    say(error.message);
    if (instance)
      say(`LOG:  startup process (PID ${machine.nextPid++}) exited with exit code 1
LOG:  terminating any other active server processes
LOG:  shutting down due to startup process failure
LOG:  database system is shut down`);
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

/** SIGQUIT is an immediate shutdown, which leaves the data directory as a crash does. */
export function shutDown(world: World, machine: Machine, server: Postmaster, signal = 'INT'): void {
  const instance = new Instance(world, machine, server);
  instance.log(`LOG:  received ${signal === 'QUIT' ? 'immediate' : 'fast'} shutdown request`);
  if (signal !== 'QUIT') {
    const launcher = instance.findWorker('logical replication launcher');
    if (launcher)
      instance.log(`LOG:  background worker "logical replication launcher" (PID ${launcher}) exited with exit code 1`);
    stopReceiver(instance, RECEIVER_TERMINATED);
    const failure = diskFailureOf(instance.store, () => {
      checkpoint(instance);
      instance.updateControl({
        state: instance.server.isStandby ? 'shut down in recovery' : 'shut down',
        stoppedAt: world.epoch + world.now,
      });
    });
    if (failure) instance.log('LOG:  abnormal database system shutdown');
    else finishStreaming(instance);
  }
  instance.log('LOG:  database system is shut down');
  release(world, machine, server, true);
}
