import { profileOf } from '../../machine/distribution/profile';
import type { Store } from '../sql/store';
import { folderOf, putDatabases, putRoles } from './catalogue';
import { CONTROL_FILE, checksumOf, encode, NEW_CONTROL } from './control';
import { defaultEncryption, hashOf, SCRAM } from './passwords';
import { AUTO_CONF } from './paths';

const CONFIG = `# Read when the server starts. What is commented out is the default.

#listen_addresses = 'localhost'		# addresses between commas, or '*' for all; needs a restart
#port = 5432
max_connections = 100
#unix_socket_directories = '/var/run/postgresql, /tmp'
shared_buffers = 128MB
logging_collector = on			# the log is in log/, a file for each day of the week

#wal_level = replica
#wal_log_hints = off
#synchronous_commit = on
#archive_mode = off
#archive_command = ''
#max_wal_senders = 10
#max_replication_slots = 10
#wal_keep_size = 0
#synchronous_standby_names = ''
#primary_conninfo = ''
#hot_standby = on
`;

const rules = (
  local: string,
  host: string,
) => `# Who may connect, and how they prove who they are. The first line that fits decides.
# Read at the start and at each reload.

# TYPE  DATABASE        USER            ADDRESS                 METHOD
local   all             all                                     ${local}
host    all             all             127.0.0.1/32            ${host}
host    all             all             ::1/128                 ${host}
local   replication     all                                     ${local}
host    replication     all             127.0.0.1/32            ${host}
host    replication     all             ::1/128                 ${host}
`;

export interface NewCluster {
  readonly superuser: string;
  readonly password?: string | undefined;
  /** Methods of authentication. */
  readonly local: string;
  readonly host: string;
  readonly hasChecksums?: boolean;
}

/** Fills an empty data directory. */
export function initialise(store: Store, { superuser, password, local, host, hasChecksums = false }: NewCluster): void {
  const template = { datdba: superuser, datistemplate: true, datacl: `=c/${superuser}\n${superuser}=CTc/${superuser}` };
  const databases = [
    { oid: 13434, datname: 'postgres', datdba: superuser, datistemplate: false, datacl: '' },
    { oid: 1, datname: 'template1', ...template },
    { oid: 13433, datname: 'template0', ...template },
  ];
  for (const folder of ['global', 'pg_wal/archive_status', 'pg_replslot', ...databases.map(folderOf)])
    store.makeFolder(folder);
  const { major } = profileOf(store.machine).postgresql;
  const encryption = [SCRAM, 'md5'].find((method) => method === local || method === host) ?? defaultEncryption(major);
  store.write('PG_VERSION', `${major}\n`);
  store.write(
    'postgresql.conf',
    `${CONFIG}${encryption === defaultEncryption(major) ? '#' : ''}password_encryption = ${encryption}\n`,
  );
  store.write(
    AUTO_CONF,
    '# ALTER SYSTEM keeps its settings here, and they win over postgresql.conf.\n# Make your own edits in that file.\n',
  );
  const time = store.world.epoch + store.world.now;
  const system = String(
    (BigInt(Math.floor(time / 1000)) << 32n) + BigInt(`0x${checksumOf(store.machine.name + store.root + time)}`),
  );
  store.write(CONTROL_FILE, encode({ ...NEW_CONTROL, system, checkpointTime: time, hasChecksums }));
  store.write('pg_hba.conf', rules(local, host));
  putDatabases(store, databases);
  putRoles(store, [
    {
      rolname: superuser,
      rolsuper: true,
      rolcreaterole: true,
      rolcreatedb: true,
      rolcanlogin: true,
      rolreplication: true,
      rolpassword: password ? hashOf(password, superuser, encryption) : '',
    },
  ]);
  store.commit();
}
