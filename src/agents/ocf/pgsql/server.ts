import { credentialsFor } from '../../../machine/accounts';
import {
  type Actor,
  exists,
  makeDirectory,
  parentPath,
  peekInode,
  removeFileIfThere,
  writeFile,
} from '../../../machine/files';
import { killProcess } from '../../../machine/units';
import { type AgentCall, type AgentResult, OCF } from '../../../pacemaker/executor/agent';
import { Connection } from '../../../servers/postgresql/connection';
import { PostgresError } from '../../../servers/postgresql/error';
import { SOCKET_DIRECTORY } from '../../../servers/postgresql/paths';
import { postmasterOf, spawnPostgres } from '../../../servers/postgresql/server';
import { StalledError } from '../../../servers/sql/errors';
import { appendLog } from '../../../servers/sql/server';
import { agentLog, agentPrints } from '../agent-log';
import { DONE, type Outcome } from '../database';

import { settingsOf } from './settings';
import { AGAIN } from './steps';

const QUERY_FAILED = 'Fatal error (out of memory, file not found, etc.) occurred while executing the psql command.';

export const serverOf = (call: AgentCall) => postmasterOf(call.machine, settingsOf(call).pgdata);

export function running(call: AgentCall) {
  const server = serverOf(call);
  if (!server) agentLog(call, 'INFO', 'PostgreSQL is down');
  return server;
}

/** The rows of one statement. Throws PostgresError or StalledError. */
export function query(call: AgentCall, sql: string) {
  const { pghost, socketdir, pgport, pgdb, pgdba, monitor_user, monitor_password } = settingsOf(call);
  const login = {
    host: pghost || socketdir || SOCKET_DIRECTORY,
    port: Number(pgport),
    user: monitor_user || pgdba,
    password: monitor_password,
    database: pgdb,
    osUser: pgdba,
  };
  return new Connection(call.world, call.machine.name, login).query(call.world, sql).rows;
}

/** Waits while the server is silent, and fails if it refuses a query. */
export function querying(call: AgentCall, work: () => Outcome): Outcome {
  const { pgdb } = settingsOf(call);
  try {
    return work();
  } catch (error) {
    if (error instanceof StalledError) return AGAIN;
    if (!(error instanceof PostgresError)) throw error;
    for (const text of [`psql: error: ${error.message.replace(/\s+/g, ' ')}`, `PostgreSQL ${pgdb} isn't running`])
      agentLog(call, call.action === 'start' ? 'WARNING' : 'ERROR', text);
    return /connect/.test(error.message) ? { rc: OCF.error } : { rc: OCF.error, reason: QUERY_FAILED };
  }
}

export function monitor(call: AgentCall): Outcome {
  if (!running(call)) return { rc: OCF.notRunning };
  return querying(call, () => {
    query(call, settingsOf(call).monitor_sql);
    return DONE;
  });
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
    // Without a port of the agent's, that of the configuration applies.
    pgport !== '5432' && `-p ${pgport}`,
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

/**
 * The agent takes a server that fails the query for a dead one, and removes its pid file. A second server refuses to run on
 * the same data, so the start times out.
 */
function discardPidFile(call: AgentCall, { reason }: AgentResult): void {
  const { world, machine } = call;
  if (reason) agentPrints(call, `ocf-exit-reason:${reason}\n`);
  removeFileIfThere(machine, `${settingsOf(call).pgdata}/postmaster.pid`, world.epoch + world.now);
}

/** It waits for an answer until its time is up, also for a server that has long given up. */
export function start(call: AgentCall, isFirst: boolean): Outcome {
  const server = isFirst && running(call);
  if (isFirst && !server) return launch(call);

  const health = monitor(call);
  if (server && 'rc' in health && health !== DONE) discardPidFile(call, health);
  if (health !== DONE) return AGAIN;

  agentLog(call, 'INFO', server ? `PostgreSQL is already running. PID=${server.pid}` : 'PostgreSQL is started.');
  return DONE;
}

export function stop(call: AgentCall, isFirst: boolean): Outcome {
  const server = running(call);
  if (!server) return DONE;
  if (isFirst) agentLog(call, 'INFO', 'server shutting down ');
  killProcess(call.world, call.machine.name, server.pid, 'INT');
  return AGAIN;
}
