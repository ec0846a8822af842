import { entryOf } from '../../kernel/records';
import { credentialsFor, findGroup, findUser } from '../../machine/accounts';
import { profileOf } from '../../machine/distribution/profile';
import {
  type Actor,
  changeOwner,
  exists,
  FileError,
  makeDirectory,
  parentPath,
  readFileIfThere,
  removeFileIfThere,
  writeFile,
} from '../../machine/files';
import { noticeNotSimulated } from '../../machine/support-notice';
import { addProcess } from '../../machine/systemd/processes';
import { killProcess } from '../../machine/units';
import { type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { connectMysql, MysqlError } from '../../servers/mysql/client';
import { flavourOf, isMariadb } from '../../servers/mysql/flavour';
import { initialise, isInitialised, startMysql } from '../../servers/mysql/server';
import { obstacleIn, ServerStartError } from '../../servers/sql/server';
import { agentLog, agentPrints } from './agent-log';
import { missingCommand } from './commands';
import { DONE, databaseAgent, isProbe, notInstalled, type Outcome, parametersOf } from './database';

/** The agent looks so often whether the server has come up, and whether it has gone. */
const START_POLL = 2000;
const STOP_POLL = 1000;
/** So long before the stop's time is up the server is killed. */
const KILL_MARGIN = 5000;

const settingsOf = (call: AgentCall) =>
  parametersOf(call, {
    ...profileOf(call.machine).mysqlAgent,
    binary: '/usr/bin/mysqld_safe',
    client_binary: 'mysql',
    datadir: '/var/lib/mysql',
    user: 'mysql',
    group: 'mysql',
    test_table: 'mysql.user',
    test_user: 'root',
    test_passwd: '',
    enable_creation: '0',
    additional_parameters: '',
    OCF_CHECK_LEVEL: '0',
    CRM_meta_timeout: '20000',
  });

function problemOf(call: AgentCall): AgentResult | undefined {
  const { machine } = call;
  const { binary, client_binary, config, datadir, user, group } = settingsOf(call);
  const missing = missingCommand(call, binary, client_binary);
  if (missing) return missing;
  if (!exists(machine, config)) return notInstalled(`Config ${config} doesn't exist`);
  if (!exists(machine, datadir)) return notInstalled(`Datadir ${datadir} doesn't exist`);
  if (!findUser(machine, user)) return notInstalled(`User ${user} doesn't exit`);
  return findGroup(machine, group) ? undefined : notInstalled(`Group ${group} doesn't exist`);
}

function runningPid(call: AgentCall, level: 'INFO' | 'ERROR' = 'INFO'): number | undefined {
  const { world, machine } = call;
  const path = settingsOf(call).pid;
  const pid = Number(readFileIfThere(machine, path));
  if (machine.processes[pid]) return pid;
  const wasLeft = removeFileIfThere(machine, path, world.epoch + world.now);
  agentLog(call, level, wasLeft ? 'MySQL not running: removing old PID file' : 'MySQL is not running');
  return undefined;
}

/** The agent works as the server's user in a login shell, which wants a home. */
function becomeUser(call: AgentCall): void {
  const { home = '/' } = findUser(call.machine, settingsOf(call).user) ?? {};
  if (!exists(call.machine, home))
    agentPrints(call, `runuser: warning: cannot change directory to ${home}: No such file or directory\n`);
}

/** The real server has started without its log in one recording, and has failed to in another. */
function missLog(call: AgentCall, log: string): void {
  for (const failure of ['touch: cannot touch', 'chown: cannot access', 'chmod: cannot access'])
    agentPrints(call, `${failure} '${log}': No such file or directory\n`);
  noticeNotSimulated(call.world, call.machine.name, `a failure of MariaDB for lack of ${parentPath(log)}`);
}

/** The log, the databases where that is asked for, and the directories. Throws FileError and ServerStartError. */
function prepare(call: AgentCall, owner: Actor): AgentResult | undefined {
  const { world, machine } = call;
  const { log, datadir, pid, socket, user, enable_creation } = settingsOf(call);
  const own = { time: world.epoch + world.now, uid: owner.uid, gid: owner.gid };
  if (exists(machine, parentPath(log))) writeFile(machine, log, '', { ...own, append: true, mode: 0o640 });
  else missLog(call, log);
  if (/^(1|yes|true|on)$/i.test(enable_creation) && !isInitialised(machine, datadir)) {
    agentLog(call, 'INFO', 'Initializing MySQL database: ');
    // MySQL 8 has no mysql_install_db.
    if (!isMariadb(machine)) throw new ServerStartError('127');
    changeOwner(machine, datadir, owner.uid, owner.gid, own);
    initialise(world, machine, datadir, owner);
  }
  for (const [name, directory] of Object.entries({ PID: parentPath(pid), socket: parentPath(socket), data: datadir })) {
    if (!exists(machine, directory)) {
      agentLog(call, 'INFO', `Creating ${name} dir: ${directory}`);
      makeDirectory(machine, directory, { ...own, parents: true });
    }
    becomeUser(call);
    if (obstacleIn(machine, directory, owner))
      return { rc: OCF.insufficientPrivileges, reason: `Directory ${directory} is not writable by ${user}` };
  }
  return undefined;
}

function launch(call: AgentCall): Outcome {
  const { world, machine } = call;
  const { config, pid: pidFile, socket, datadir, log, user, additional_parameters } = settingsOf(call);
  const owner = credentialsFor(machine, user) as Actor;
  try {
    const failure = prepare(call, owner);
    if (failure) return failure;
  } catch (error) {
    if (!(error instanceof ServerStartError) && !(error instanceof FileError)) throw error;
    return { rc: OCF.error, reason: `Initialization failed: ${error.message}` };
  }
  agentLog(call, 'INFO', 'MySQL is not running');
  becomeUser(call);
  const args = [
    `--defaults-file=${config}`,
    `--pid-file=${pidFile}`,
    `--socket=${socket}`,
    `--datadir=${datadir}`,
    `--log-error=${log}`,
    ...(additional_parameters.match(/\S+/g) ?? []),
  ];
  const pid = addProcess(world, machine, {
    command: [flavourOf(machine).binary, ...args].join(' '),
    unit: null,
    uid: owner.uid,
    unconfined: call.log !== undefined,
  });
  if (startMysql(world, machine, pid, args) !== null) delete machine.processes[pid];
  call.scratch.pid = String(pid);
  return { again: START_POLL };
}

function start(call: AgentCall): Outcome {
  const { pid } = call.scratch;
  if (!pid && !runningPid(call)) return launch(call);
  if (pid && !entryOf(call.machine.processes, pid))
    return {
      rc: OCF.error,
      reason: `MySQL server failed to start (pid=${pid}) (rc=0), please check your installation`,
    };
  if (pid && settingsOf(call).test_passwd && testQuery(call) !== DONE)
    return { rc: OCF.error, reason: 'Failed initial monitor action' };
  agentLog(call, 'INFO', pid ? 'MySQL started' : 'MySQL already running');
  return DONE;
}

function stop(call: AgentCall): Outcome {
  const { world, machine, scratch } = call;
  const pid = Number(scratch.pid ?? runningPid(call));
  if (!machine.processes[pid]) {
    if (scratch.pid) agentLog(call, 'INFO', 'MySQL stopped');
    return DONE;
  }
  scratch.pid = String(pid);
  scratch.since ??= String(world.now);
  const patience = Number(settingsOf(call).CRM_meta_timeout) - KILL_MARGIN;
  const isLate = world.now - Number(scratch.since) >= patience;
  if (isLate) agentLog(call, 'INFO', `MySQL failed to stop after ${patience / 1000}s using SIGTERM. Trying SIGKILL...`);
  killProcess(world, machine.name, pid, isLate ? 'KILL' : 'TERM');
  return { again: STOP_POLL };
}

function testQuery(call: AgentCall): AgentResult {
  const { socket, test_user: user, test_passwd: password, test_table } = settingsOf(call);
  try {
    connectMysql(call.world, call.machine.name, { host: 'localhost', socket, user, password, osUser: 'root' }).query(
      call.world,
      `SELECT COUNT(*) FROM ${test_table}`,
    );
    return DONE;
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    agentLog(call, 'ERROR', `ERROR ${error.code} (${error.state}): ${error.message}`);
    // The real agent leaves the table's name out too.
    return { rc: OCF.error, reason: 'Failed to select from ' };
  }
}

/** ocf:heartbeat:mysql: one server, watched by its PID file and, at a check level above 0, by a query. */
export const mysql = databaseAgent(['mariadb-server', 'mysql-server'], (call) => {
  const { action } = call;
  const { binary, client_binary } = settingsOf(call);
  const missing = missingCommand(call, binary, client_binary);
  const isLooking = action === 'monitor' || action === 'status';
  if (missing && (isLooking || action === 'stop') && !runningPid(call))
    return { ...missing, rc: isLooking ? OCF.notRunning : OCF.ok };

  if (action === 'stop') return stop(call);
  const problem = problemOf(call);
  if (isLooking) {
    if (!runningPid(call, isProbe(call) ? 'INFO' : 'ERROR')) return { rc: OCF.notRunning };
    if (problem) return { rc: OCF.error, reason: 'environment validation failed, active pid is in unknown state.' };
    return Number(settingsOf(call).OCF_CHECK_LEVEL) > 0 ? testQuery(call) : DONE;
  }
  if (action === 'start') return problem ?? start(call);
  return problem ?? (action === 'validate-all' || action === 'notify' ? DONE : { rc: OCF.unimplemented });
});
