import { entryOf } from '../../kernel/records';
import { credentialsFor, findUser } from '../../machine/accounts';
import { commandName } from '../../machine/command-name';
import {
  type Actor,
  exists,
  FileError,
  listDirectory,
  normalizePath,
  parentPath,
  peekInode,
  permitted,
  readFileIfThere,
  realPath,
  writeFile,
} from '../../machine/files';
import { logTo } from '../../machine/log';
import { mayAccess } from '../../machine/selinux/access';
import { noticeNotSimulated } from '../../machine/support-notice';
import { closeSocketsOf } from '../../network/sockets';
import { hasRoom } from '../../storage/full-disk';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { clockOf } from '../sql/functions';
import {
  appendLog,
  bind,
  bindSocket,
  obstacleIn,
  onDisk,
  release,
  remember,
  type Server,
  ServerStartError,
  serversOn,
} from '../sql/server';
import { type Changes, Store } from '../sql/store';
import { ACCOUNT, accountsIn, NO_PASSWORD, PRIVILEGES, putAccounts, putGrants } from './accounts';
import { DEFAULTS, isOn, serverSettings } from './config';
import { flavourOf, isMariadb } from './flavour';
import { isOption, ORDINARY_OPTION } from './option-names';

export interface MysqlServer extends Server {
  readonly connections: number;
  readonly questions: number;
}

const ERRNO: Readonly<Record<string, number>> = {
  'No such file or directory': 2,
  'Permission denied': 13,
  'Address already in use': 98,
  'Cannot assign requested address': 99,
};
/** What the redo log holds while a server runs: the next one that finds it knows of a crash. */
const IN_USE = 'in use\n';

const UNSTAMPED = /^(Version:|error: |\w+: Can't change dir)/;

export const mysqlServers = (machine: Machine) => serversOn<MysqlServer>(machine, 'mysql');

export function storeOf(
  world: World,
  machine: Machine,
  { datadir, owner }: Pick<Server, 'datadir' | 'owner'>,
  changes?: Changes,
): Store {
  return new Store(world, machine, datadir, owner, '.ibd', changes);
}

export const isInitialised = (machine: Machine, datadir: string) => exists(machine, `${datadir}/mysql`);

export function isEmpty(machine: Machine, datadir: string): boolean {
  return (
    peekInode(machine, datadir)?.kind !== 'directory' ||
    listDirectory(machine, datadir).every((name) => /^\.|^lost\+found$|\.(sock|err)$/.test(name))
  );
}

/** Makes the system's databases and the first accounts. `hash`: of root's password. Throws ServerStartError. */
export function initialise(
  world: World,
  machine: Machine,
  datadir: string,
  owner: Actor,
  hash = isMariadb(machine) ? NO_PASSWORD : '',
): void {
  const obstacle = obstacleIn(machine, datadir, owner);
  if (obstacle)
    throw new ServerStartError(
      `Can't create/write to file '${datadir}/ibdata1' (Errcode: ${entryOf(ERRNO, obstacle)} "${obstacle}")`,
    );
  const store = storeOf(world, machine, { datadir, owner });
  const { schemas, version } = flavourOf(machine);
  const bySocket = hash === NO_PASSWORD;
  const accounts = (bySocket ? ['root', 'mysql'] : ['root']).map((User) => ({
    ...ACCOUNT,
    User,
    Host: 'localhost',
    Password: hash,
    unix_socket: bySocket ? 'Y' : 'N',
  }));
  onDisk(() => {
    for (const schema of schemas) store.makeFolder(schema);
    for (const name of ['ibdata1', 'ib_logfile0']) store.write(name, '');
    store.write('mysql_upgrade_info', version);
    putAccounts(store, accounts);
    putGrants(
      store,
      accounts.map(({ User, Host }) => ({
        User,
        Host,
        Db: '*',
        Table_name: '*',
        Privileges: `${PRIVILEGES},GRANT OPTION`,
      })),
    );
    store.commit();
  });
}

/** Writes to the error log, or without one to the journal. Gives the lines. */
export function report(
  world: World,
  machine: Machine,
  server: Pick<Server, 'pid' | 'log' | 'owner'>,
  level: 'Note' | 'ERROR',
  text: string,
): string {
  const clock = clockOf(world, machine);
  const head = isMariadb(machine)
    ? `${clock.text.replace(' 0', '  ')} 0 [${level}]`
    : `${new Date(clock.time).toISOString().replace('Z', '000Z')} 0 [${level === 'Note' ? 'System' : level}] [Server]`;
  const lines = text.split('\n').map((line) => (UNSTAMPED.test(line) ? line : `${head} ${line}`));
  const { command = '', unit } = machine.processes[server.pid] ?? {};
  if (!appendLog(world, machine, server, `${lines.join('\n')}\n`) && unit)
    for (const message of lines)
      logTo(world, machine, { identifier: commandName(command), pid: server.pid, unit, message });
  return lines.join('\n');
}

function openData(world: World, machine: Machine, server: MysqlServer): void {
  const { datadir, owner } = server;
  const obstacle = obstacleIn(machine, datadir, owner);
  if (obstacle)
    throw new ServerStartError(
      `${commandName(flavourOf(machine).binary)}: Can't change dir to '${datadir}/' (Errcode: ${entryOf(ERRNO, obstacle)} "${obstacle}")`,
    );
  if (mysqlServers(machine).some((other) => other.datadir === datadir))
    throw new ServerStartError('InnoDB: Unable to lock ./ibdata1 error: 11');
  const subject = { world, machine, pid: server.pid, domain: 'mysqld_t' } as const;
  const mayCreate = mayAccess(subject, datadir, 'write');
  const mayWrite = mayAccess(subject, `${datadir}/ibdata1`, 'write');
  if (!mayCreate)
    throw new ServerStartError(`Can't create/write to file '${datadir}/ibtmp1' (Errcode: 13 "Permission denied")`);
  if (!hasRoom(machine, `${datadir}/ibtmp1`, '\0'))
    throw new ServerStartError('InnoDB: preallocating 12582912 bytes for file ./ibtmp1 failed with error 28');
  const system = peekInode(machine, `${datadir}/ibdata1`);
  if (system && !(mayWrite && permitted(system, owner, 6)))
    throw new ServerStartError("InnoDB: The innodb_system data file 'ibdata1' must be writable");
  if (!exists(machine, `${datadir}/mysql/db.ibd`))
    throw new ServerStartError("Fatal error: Can't open and lock privilege tables: Table 'mysql.db' doesn't exist");
  onDisk(() => accountsIn(storeOf(world, machine, server)));
  if (readFileIfThere(machine, `${datadir}/ib_logfile0`) === IN_USE)
    report(world, machine, server, 'Note', 'InnoDB: Starting crash recovery.');
}

/** 0 means the usual port. So does a word that begins with the letter of a unit, such as `mysql`. */
const portOf = (given = '0'): number => (/^(0+$|[kmgtpe])/i.test(given) ? 3306 : Number(given));

/** MariaDB's Galera part looks the address up first, and more than once. */
function unknownAddress(address: string): ServerStartError {
  const lookUp = `WSREP: getaddrinfo() failed on '${address}': -2 (Name or service not known)
WSREP: Networking not configured, cannot receive state transfer.`;
  return new ServerStartError(`${lookUp}\n${lookUp}\nCan't create IP socket: Name or service not known`);
}

function openPort(world: World, machine: Machine, server: MysqlServer): void {
  const { pid, port, settings } = server;
  if (!Number.isInteger(port) || port < 0 || port > 65535)
    throw new ServerStartError(`Error while setting value '${settings.port}' to 'port'`);
  for (const address of port === 0 ? [] : (settings.bind_address || '*').split(',')) {
    // MariaDB 10.5 and 10.11 start although the machine lacks the address. MySQL doesn't.
    const obstacle = bind(world, machine, pid, address, port, { isFree: isMariadb(machine) });
    if (obstacle === 'Name or service not known' && isMariadb(machine)) throw unknownAddress(address);

    const number = isMariadb(machine) ? `. Got error: ${entryOf(ERRNO, obstacle ?? '') ?? 2}` : '';
    if (obstacle)
      throw new ServerStartError(
        `Can't start server: Bind on TCP/IP port${number}: ${obstacle}\nDo you already have another mysqld server running on port: ${port} ?`,
      );
    report(world, machine, server, 'Note', `Server socket created on IP: '${address === '*' ? '::' : address}'.`);
  }
}

/** Makes a server of a process. Gives what it has logged where it doesn't come up. */
export function startMysql(world: World, machine: Machine, pid: number, args: readonly string[]): string | null {
  const { binary, version, comment, socket: usualSocket } = flavourOf(machine);
  const starter = findUser(machine, machine.processes[pid]?.uid ?? 0)?.name ?? 'root';
  let logger: Parameters<typeof report>[2] = { pid, log: null, owner: { uid: 0, gid: 0, groups: [] } };
  try {
    const settings = serverSettings(machine, args, isOption, (line) => report(world, machine, logger, 'ERROR', line));
    for (const name of Object.keys(settings))
      if (!Object.hasOwn(DEFAULTS, name) && !ORDINARY_OPTION.test(name))
        noticeNotSimulated(world, machine.name, `the server option ${name}`);

    const owner = credentialsFor(machine, starter === 'root' ? (settings.user ?? '') : starter);
    if (!owner) throw new ServerStartError('Please consult the Knowledge Base to find out how to run mysqld as root!');
    const given = normalizePath(settings.datadir);
    const datadir = exists(machine, given) ? realPath(machine, given) : given;
    const pidFile = normalizePath(settings.pid_file ?? `${machine.hostname.split('.')[0]}.pid`, datadir);
    const socket = normalizePath(settings.socket ?? usualSocket, datadir);
    const port = isOn(settings.skip_networking) ? 0 : portOf(settings.port);
    const log = settings.log_error ? normalizePath(settings.log_error, datadir) : null;
    const server = {
      pid,
      owner,
      datadir,
      port,
      sockets: [],
      pidFile,
      log,
      settings: { ...settings, socket },
      connections: 2,
      questions: 0,
    };
    logger = server;
    report(world, machine, server, 'Note', `${binary} (mysqld ${version}) starting as process ${pid} ...`);
    openData(world, machine, server);
    openPort(world, machine, server);
    const obstacle = obstacleIn(machine, parentPath(pidFile), owner);
    if (obstacle) throw new ServerStartError(`Can't start server: can't create PID file: ${obstacle}`);
    const sockets = [
      bindSocket(world, machine, socket, owner, (reason) => `Can't start server : Bind on unix socket: ${reason}`),
    ];
    writeFile(machine, pidFile, `${pid}\n`, { as: owner, time: clockOf(world, machine).time, mode: 0o660 });
    onDisk(() => storeOf(world, machine, server).write('ib_logfile0', IN_USE));
    remember(machine, 'mysql', { ...server, sockets });
    report(
      world,
      machine,
      server,
      'Note',
      `${binary}: ready for connections.\nVersion: '${version}'  socket: '${socket}'  port: ${port}  ${comment}`,
    );
    return null;
  } catch (error) {
    if (!(error instanceof ServerStartError) && !(error instanceof FileError)) throw error;
    closeSocketsOf(machine, pid);
    return report(world, machine, logger, 'ERROR', `${error.message}\nAborting`);
  }
}

export function shutDown(world: World, machine: Machine, server: Server): void {
  const { binary } = flavourOf(machine);
  const redo = `${server.datadir}/ib_logfile0`;
  if (readFileIfThere(machine, redo)) writeFile(machine, redo, '', { time: world.epoch + world.now });
  report(
    world,
    machine,
    server,
    'Note',
    `${binary} (initiated by: unknown): Normal shutdown\n${binary}: Shutdown complete`,
  );
  release(world, machine, server, true);
}
