import { credentialsFor } from '../../../machine/accounts';
import { type Actor, exists, FileError, makeDirectory, readFileIfThere } from '../../../machine/files';
import { type AgentCall, type AgentResult, OCF } from '../../../pacemaker/executor/agent';
import { obstacleIn } from '../../../servers/sql/server';
import { agentLog, agentPrints } from '../agent-log';
import { missingCommand } from '../commands';
import { isProbe, notInstalled } from '../database';
import { nodesOf } from './attributes';
import { includeModeFile, includeRecoveryFile } from './files';
import { isReplicated, settingsOf } from './settings';

/** A probe is lenient: the data may lie on a volume that another node has. */
export function problemOf(call: AgentCall): AgentResult | undefined {
  const { machine } = call;
  const { pgdata, pgctl, psql, config, pgdba, monitor_user, monitor_password, rep_mode, socketdir, pghost } =
    settingsOf(call);
  if (!exists(machine, `${pgdata}/PG_VERSION`))
    agentPrints(call, `cat: ${pgdata}/PG_VERSION: No such file or directory\n`);
  const missing = missingCommand(call, pgctl, psql);
  if (missing) return missing;
  if (!exists(machine, config)) {
    if (!isProbe(call)) return notInstalled(`Configuration file ${config} doesn't exist`);
    agentLog(call, 'INFO', `Unable to read ${config} during probe.`);
  }
  if (!socketdir && !pghost && /^\s*unix_socket_directories\b/m.test(readFileIfThere(machine, config) ?? ''))
    return misconfigured(
      "In PostgreSQL 9.3 or higher, socketdir can't be empty if you define unix_socket_directories in the postgresql.conf.",
    );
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
  return rep_mode === 'none' || !exists(machine, config) ? undefined : replicationProblem(call, owner);
}

const misconfigured = (reason: string): AgentResult => ({ rc: OCF.notConfigured, reason });

/** As it checks, it also prepares postgresql.conf and its own directory. */
function replicationProblem(call: AgentCall, { uid }: Actor): AgentResult | undefined {
  const { world, machine, parameters } = call;
  const { rep_mode, master_ip, tmpdir, pgdba, replication_slot_name: slot } = settingsOf(call);
  // Run by hand, the agent gets only the meta attributes that are configured.
  const isPromotable =
    /^(true|yes|on|1)$/i.test(parameters.CRM_meta_promotable ?? '') ||
    Number(parameters.CRM_meta_promoted_max ?? parameters.CRM_meta_master_max) > 0;
  includeRecoveryFile(call);
  if (!master_ip) return misconfigured("master_ip can't be empty.");
  if (rep_mode === 'slave') {
    if (isPromotable) return misconfigured('Replication(rep_mode=slave) does not support Master/Slave configuration.');
  } else {
    if (!isPromotable) return misconfigured('Replication(rep_mode=async or sync) requires Master/Slave configuration.');
    if (!isReplicated(rep_mode)) return misconfigured(`Invalid rep_mode : ${rep_mode}`);
    if (nodesOf(call).length === 0) return misconfigured("node_list can't be empty.");
    includeModeFile(call);
  }
  try {
    const as = credentialsFor(machine, 'root') as Actor;
    makeDirectory(machine, tmpdir, { as, time: world.epoch + world.now, uid, mode: 0o700, parents: true });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    agentPrints(call, `mkdir: cannot create directory '${tmpdir}': ${error.text}\n`);
    return {
      rc: OCF.insufficientPrivileges,
      reason: `Can't create directory ${tmpdir} or it is not readable by ${pgdba}`,
    };
  }
  if (/^[a-z\d_]*$/.test(slot)) return undefined;
  return misconfigured(
    `Invalid replication_slot_name(${slot}). only use lower case letters, numbers, and the underscore character.`,
  );
}
