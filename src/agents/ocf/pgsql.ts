import { notSimulated } from '../../kernel/support';
import { credentialsFor } from '../../machine/accounts';
import { type Actor, exists, makeDirectory, parentPath, peekInode, writeFile } from '../../machine/files';
import { killProcess } from '../../machine/units';
import { type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import { Connection } from '../../servers/postgresql/connection';
import { PostgresError } from '../../servers/postgresql/error';
import { SOCKET_DIRECTORY } from '../../servers/postgresql/paths';
import { postmasterOf, spawnPostgres } from '../../servers/postgresql/server';
import { StalledError } from '../../servers/sql/errors';
import { appendLog, obstacleIn } from '../../servers/sql/server';
import { agentLog, agentPrints } from './agent-log';
import { DONE, databaseAgent, isProbe, missingCommand, notInstalled, type Outcome, parametersOf } from './database';

const AGAIN = { again: 1000 };

function settingsOf(call: AgentCall) {
  const pgdata = call.parameters.pgdata || '/var/lib/pgsql/data';
  return parametersOf(call, {
    pgdata,
    pgctl: '/usr/bin/pg_ctl',
    psql: '/usr/bin/psql',
    config: `${pgdata}/postgresql.conf`,
    start_opt: '',
    pgdba: 'postgres',
    pghost: '',
    pgport: '5432',
    pgdb: 'template1',
    socketdir: '',
    logfile: '/dev/null',
    monitor_user: '',
    monitor_password: '',
    monitor_sql: 'select now();',
    rep_mode: 'none',
  });
}

/** A probe is lenient: the data may lie on a volume that another node has. */
function problemOf(call: AgentCall): AgentResult | undefined {
  const { machine } = call;
  const { pgdata, pgctl, psql, config, pgdba, monitor_user, monitor_password, rep_mode } = settingsOf(call);
  if (!exists(machine, `${pgdata}/PG_VERSION`))
    agentPrints(call, `cat: ${pgdata}/PG_VERSION: No such file or directory\n`);
  const missing = missingCommand(call, pgctl, psql);
  if (missing) return missing;
  if (!exists(machine, config)) {
    if (!isProbe(call)) return notInstalled(`Configuration file ${config} doesn't exist`);
    agentLog(call, 'INFO', `Unable to read ${config} during probe.`);
  }
  const owner = credentialsFor(machine, pgdba);
  if (!owner) return notInstalled(`User ${pgdba} doesn't exist`);
  if (isProbe(call)) agentLog(call, 'INFO', `Don't check ${pgdata} during probe`);
  else if (obstacleIn(machine, pgdata, owner))
    return { rc: OCF.insufficientPrivileges, reason: `Directory ${pgdata} is not writable by ${pgdba}` };
  if (!monitor_user !== !monitor_password)
    return {
      rc: OCF.notConfigured,
      reason: monitor_user
        ? "monitor password can't be empty"
        : 'monitor_user has to be set if monitor_password is set',
    };
  return rep_mode === 'none'
    ? undefined
    : { rc: OCF.notConfigured, reason: notSimulated(`rep_mode=${rep_mode}`, 'rep_mode=none on shared storage') };
}

function running(call: AgentCall) {
  const server = postmasterOf(call.machine, settingsOf(call).pgdata);
  if (!server) agentLog(call, 'INFO', 'PostgreSQL is down');
  return server;
}

function monitor(call: AgentCall): Outcome {
  if (!running(call)) return { rc: OCF.notRunning };
  const { pghost, socketdir, pgport, pgdb, pgdba, monitor_user, monitor_password, monitor_sql } = settingsOf(call);
  const login = {
    host: pghost || socketdir || SOCKET_DIRECTORY,
    port: Number(pgport),
    user: monitor_user || pgdba,
    password: monitor_password,
    database: pgdb,
    osUser: pgdba,
  };
  try {
    new Connection(call.world, call.machine.name, login).query(call.world, monitor_sql);
    return DONE;
  } catch (error) {
    if (error instanceof StalledError) return AGAIN;
    if (!(error instanceof PostgresError)) throw error;
    for (const text of [`psql: error: ${error.message.replace(/\s+/g, ' ')}`, `PostgreSQL ${pgdb} isn't running`])
      agentLog(call, call.action === 'start' ? 'WARNING' : 'ERROR', text);
    return { rc: OCF.error };
  }
}

function launch(call: AgentCall): Outcome {
  const { world, machine } = call;
  const { pgdata: datadir, pgdba, config, pghost, pgport, socketdir, start_opt, logfile: log } = settingsOf(call);
  const owner = credentialsFor(machine, pgdba) as Actor;
  const time = world.epoch + world.now;
  if (!exists(machine, log) && peekInode(machine, parentPath(log))?.kind === 'directory')
    writeFile(machine, log, '', { time, uid: owner.uid, gid: owner.gid });
  if (!appendLog(world, machine, { log, owner }, ''))
    return { rc: OCF.insufficientPrivileges, reason: `PostgreSQL can't write to the log file: ${log}` };
  if (socketdir && !exists(machine, socketdir) && peekInode(machine, parentPath(socketdir))?.kind === 'directory')
    makeDirectory(machine, socketdir, { time, uid: owner.uid, gid: owner.gid });
  const options = [
    `-c config_file=${config}`,
    pghost && `-h ${pghost}`,
    `-p ${pgport}`,
    socketdir && `-k ${socketdir}`,
    start_opt,
  ]
    .filter(Boolean)
    .join(' ');
  spawnPostgres(world, machine, owner.uid, { datadir, options, log, unconfined: call.log !== undefined });
  agentLog(call, 'INFO', 'server starting ');
  agentLog(call, 'INFO', 'PostgreSQL start command sent.');
  return AGAIN;
}

/** It waits for an answer until its time is up, also for a server that has long given up. */
function start(call: AgentCall, isFirst: boolean): Outcome {
  const server = isFirst && running(call);
  if (isFirst && !server) return launch(call);
  if (!server && monitor(call) !== DONE) return AGAIN;
  agentLog(call, 'INFO', server ? `PostgreSQL is already running. PID=${server.pid}` : 'PostgreSQL is started.');
  return DONE;
}

function stop(call: AgentCall, isFirst: boolean): Outcome {
  const server = running(call);
  if (!server) return DONE;
  if (isFirst) agentLog(call, 'INFO', 'server shutting down ');
  killProcess(call.world, call.machine.name, server.pid, 'INT');
  return AGAIN;
}

/** ocf:heartbeat:pgsql: one server, watched by a query. */
export const pgsql = databaseAgent(['postgresql-server', 'postgresql-15'], (call) => {
  const { action, scratch } = call;
  const isFirst = !scratch.isValid;
  const isLook = action === 'monitor' || action === 'status';
  const problem = isFirst && problemOf(call);
  if (problem) return { ...problem, rc: action === 'stop' ? OCF.ok : isLook ? OCF.notRunning : problem.rc };
  scratch.isValid = 'yes';
  if (isLook) return monitor(call);
  if (action === 'start' || action === 'stop') return { start, stop }[action](call, isFirst);
  return action === 'validate-all' || action === 'notify' ? DONE : { rc: OCF.unimplemented };
});
