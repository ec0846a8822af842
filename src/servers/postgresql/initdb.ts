import { profileOf } from '../../machine/distribution/profile';
import type { Store } from '../sql/store';
import { folderOf, hashOf, putDatabases, putRoles } from './catalogue';

const CONFIG = `# Read when the server starts. What is commented out is the default.

#listen_addresses = 'localhost'		# addresses between commas, or '*' for all; needs a restart
#port = 5432
max_connections = 100
#unix_socket_directories = '/var/run/postgresql, /tmp'
shared_buffers = 128MB
logging_collector = on			# the log is in log/, a file for each day of the week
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
`;

export interface NewCluster {
  readonly superuser: string;
  readonly password?: string | undefined;
  /** Methods of authentication. */
  readonly local: string;
  readonly host: string;
}

/** Fills an empty data directory. */
export function initialise(store: Store, { superuser, password, local, host }: NewCluster): void {
  const template = { datdba: superuser, datistemplate: true, datacl: `=c/${superuser}\n${superuser}=CTc/${superuser}` };
  const databases = [
    { oid: 13434, datname: 'postgres', datdba: superuser, datistemplate: false, datacl: '' },
    { oid: 1, datname: 'template1', ...template },
    { oid: 13433, datname: 'template0', ...template },
  ];
  for (const folder of ['global', 'pg_wal', ...databases.map(folderOf)]) store.makeFolder(folder);
  store.write('PG_VERSION', `${profileOf(store.machine).postgresql.major}\n`);
  store.write('postgresql.conf', CONFIG);
  store.write('postgresql.auto.conf', '');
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
      rolpassword: password ? hashOf(password, superuser) : '',
    },
  ]);
  store.commit();
}
