import { entryOf } from '../../kernel/records';
import { findUser, groupsOf } from '../../machine/accounts';
import { FileError, parentPath, placeInode, readFile, removeFileIfThere } from '../../machine/files';
import { holdLogs } from '../../machine/held-files';
import { logTo } from '../../machine/log';
import type { ServiceBehaviour } from '../../machine/service';
import { strftime } from '../../machine/strftime';
import { unitProcesses } from '../../machine/systemd/processes';
import { serviceExited } from '../../machine/units';
import { hopListener } from '../../network/hops';
import type { HttpRequest, HttpResponder } from '../../network/http';
import { closeSockets, isForeignAddress, listen } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { cookiesOf, formOf, queryOf, reply } from '../html';
import { appendLog } from '../httpd/log';
import { iniLines, runPhp } from './run';
import { PHP_VERSION, Script } from './script';

const UNIT = 'php-fpm.service';
const WORKERS = 5;
const EX_CONFIG = 78;

function poolOf(machine: Machine): { user: string; listen: string } {
  const { user = '', listen = '' } = Object.fromEntries(iniLines(machine, '/etc/php-fpm.d/*.conf'));
  return { user, listen };
}

/** Gives why the pool can't be opened. */
function openPool(world: World, machine: Machine, pid: number): string | null {
  const time = world.epoch + world.now;
  const { user, listen: place } = poolOf(machine);
  if (!findUser(machine, user)) return `[pool www] cannot get uid for user '${user}'`;
  const unbound = `unable to bind listening socket for address '${place}'`;
  const [, address = '*', port] = /^(?:(.+):)?(\d+)$/.exec(place) ?? [];
  if (isForeignAddress(world, machine, address)) return `${unbound}: Cannot assign requested address`;
  if (port) {
    const isOpen = listen(machine, {
      protocol: 'tcp',
      address,
      port: Number(port),
      process: 'php-fpm',
      pid,
      unit: UNIT,
    });
    return isOpen ? null : `${unbound}: Address already in use`;
  }
  try {
    removeFileIfThere(machine, place, time);
    placeInode(
      machine,
      place,
      { kind: 'socket', mode: 0o660, uid: 0, gid: 0, mtime: time, major: 0, minor: 0 },
      { time },
    );
    return null;
  } catch (error) {
    if (error instanceof FileError) return `${unbound}: ${error.text}`;
    throw error;
  }
}

/** Returns false if the pool can't be opened, and logs why. */
function load(world: World, machine: Machine, pid: number): boolean {
  const problem = openPool(world, machine, pid);
  if (problem === null) {
    holdLogs(world, machine, pid, ['/var/log/php-fpm/error.log'], 0o600);
    return true;
  }

  for (const line of [problem, 'FPM initialization failed'])
    logTo(world, machine, { identifier: 'php-fpm', pid, unit: UNIT, message: `ERROR: ${line}` });
  return false;
}

/** PHP's FastCGI server, with one pool. */
export const fpm: ServiceBehaviour = {
  start: (world, machine, pid) =>
    load(world, machine, pid)
      ? { kind: 'starting', readyAfter: 120 }
      : { kind: 'failed', status: EX_CONFIG, after: 60 },
  reload(world, machine) {
    const pid = machine.units[UNIT]?.mainPid ?? 0;
    closeSockets(machine, UNIT);
    if (!load(world, machine, pid)) {
      serviceExited(world, machine.name, UNIT, { kind: 'exited', status: EX_CONFIG });
      return;
    }

    const uid = findUser(machine, poolOf(machine).user)?.uid ?? 0;
    for (const worker of unitProcesses(machine, UNIT)) if (worker.ppid === pid) worker.uid = uid;
  },
  stop: () => 30,
  ended: (_, machine) => closeSockets(machine, UNIT),
  command: () => 'php-fpm: master process (/etc/php-fpm.conf)',
  children: (machine) => new Array(WORKERS).fill({ command: 'php-fpm: pool www', user: poolOf(machine).user }),
};

function serverVariables(request: HttpRequest): [string, string][] {
  const headers = Object.entries({ Host: request.host, ...request.headers });
  return Object.entries({
    ...Object.fromEntries(headers.map(([name, value]) => [`HTTP_${name.toUpperCase().replaceAll('-', '_')}`, value])),
    SERVER_NAME: request.host.replace(/:\d+$/, ''),
    SERVER_ADDR: request.address,
    SERVER_PORT: String(request.port),
    REMOTE_ADDR: request.client,
    REQUEST_METHOD: request.method,
    REQUEST_URI: request.path,
    DOCUMENT_ROOT: request.script?.root ?? '',
    SCRIPT_NAME: request.script?.name ?? '',
    PHP_SELF: request.script?.name ?? '',
  });
}

/** Runs the script that a web server names, as the pool's user. */
export const respond: HttpResponder = (world, name, request) => {
  const machine = entryOf(world.machines, name);
  if (!machine || !request.script) return null;
  const worker = unitProcesses(machine, UNIT).findLast(({ state }) => state !== 'T');
  const user = worker && findUser(machine, worker.uid);
  if (!worker || !user) return null;
  const { file } = request.script;
  hopListener()?.({ role: 'script', from: name, machine: name, pid: machine.units[UNIT]?.mainPid ?? worker.pid, file });
  const account = { user: user.name, uid: user.uid, gid: user.gid, groups: groupsOf(machine, user) };
  const subject = { world, machine, pid: worker.pid, domain: 'httpd_t' } as const;
  const powered = { 'X-Powered-By': `PHP/${PHP_VERSION}` };
  let source: string;
  try {
    source = readFile(machine, file, account);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.code === 'EACCES' ? reply(403, 'Access denied.\n', powered) : reply(404, 'File not found.\n', powered);
  }
  const script = new Script(world, machine, account, parentPath(file), request, subject);
  script.superglobals
    .set('$_SERVER', new Map(serverVariables(request)))
    .set('$_GET', new Map(queryOf(request)))
    .set('$_POST', new Map(formOf(request)))
    .set('$_COOKIE', new Map(cookiesOf(request)));
  runPhp(script, file, source);
  const stamp = strftime('%d-%b-%Y %T %Z', script.now);
  for (const line of script.log) appendLog(world, machine, '/var/log/php-fpm/www-error.log', `[${stamp}] ${line}`);
  return reply(script.status, script.output, { ...powered, ...script.headers });
};
