/** The parameters of pgsql, and the files that follow from them. It loads no server, so the analysis can read it too. */
import { weakMemoize } from '../../../kernel/memoize';
import type { AgentCall } from '../../../pacemaker/executor/agent';
import { parametersOf } from '../database';

/** One action asks for them many times. */
export const settingsOf = weakMemoize(readSettings);

function readSettings({ machine, parameters: given }: Pick<AgentCall, 'machine' | 'parameters'>) {
  // A rehearsal has masked the values that may be secrets, and sets its database up for the defaults.
  const parameters = machine.standIns
    ? Object.fromEntries(Object.entries(given).filter(([, value]) => !value.includes('****')))
    : given;
  const pgdata = parameters.pgdata || '/var/lib/pgsql/data';
  const settings = parametersOf(
    { parameters },
    {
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
      node_list: '',
      master_ip: '',
      repuser: 'postgres',
      primary_conninfo_opt: '',
      restore_command: '',
      archive_cleanup_command: '',
      recovery_end_command: '',
      restart_on_promote: 'false',
      replication_slot_name: '',
      tmpdir: '/var/lib/pgsql/tmp',
      xlog_check_count: '3',
      check_wal_receiver: 'false',
    },
  );
  return {
    ...settings,
    lockFile: `${settings.tmpdir}/PGSQL.lock`,
    recoveryFile: `${settings.tmpdir}/recovery.conf`,
    modeFile: `${settings.tmpdir}/rep_mode.conf`,
  };
}

/** Whether a `rep_mode` has the cluster choose the primary. */
export const isReplicated = (mode: string | undefined): boolean => mode === 'sync' || mode === 'async';
