import { recover } from '../../kernel/expected-errors';
import { parentPath } from '../../machine/files';
import type { ServiceClient } from '../../network/clients';
import { databasesIn, sessionDefaultsFor, sessionDefaultsIn, tablesIn } from '../postgresql/catalogue';
import { Connection } from '../postgresql/connection';
import { storeOf } from '../postgresql/instance';
import { hashOf, SCRAM } from '../postgresql/passwords';
import { SqlError } from '../sql/errors';
import type { Store } from '../sql/store';
import { openSql, type SqlDriver } from './sql';
import { isClientTable } from './tables';

/**
 * The weakest `synchronous_commit` that ALTER DATABASE or ALTER ROLE gives to anyone who may write to a table.
 * Undefined if the server's setting decides.
 */
function weakestCommitLevel(store: Store): string | undefined {
  if (sessionDefaultsIn(store).length === 0) return undefined;
  const levels = databasesIn(store).flatMap((database) =>
    tablesIn(store, database)
      .filter((table) => !isClientTable(database.datname, table))
      .flatMap(({ owner = '', grants = [] }) => [
        owner,
        ...grants.flatMap(([role, privilege]) => (privilege === 'SELECT' ? [] : role)),
      ])
      .map((role): string | undefined => sessionDefaultsFor(store, role, database.datname).synchronous_commit),
  );
  return ['off', 'local', undefined, 'remote_write', 'on', 'remote_apply'].find((level) => levels.includes(level));
}

const driver: SqlDriver = {
  dialect: 'postgres',
  asAdministrator: (world, { name }, { sockets: [socket = '/'], port }, database = 'postgres') =>
    new Connection(world, name, { host: parentPath(socket), port, user: 'postgres', osUser: 'postgres', database }),
  asApplication: (world, from, host, port, account) =>
    new Connection(world, from, { host, port, user: account, password: account, database: account, osUser: account }),
  // Every kind of password rule accepts a SCRAM secret.
  grants: (account, table) => [
    `CREATE USER ${account} PASSWORD '${hashOf(account, account, SCRAM)}'`,
    `GRANT SELECT, INSERT ON ${table} TO ${account}`,
  ],
  cleanup: ['SELECT pg_switch_wal()', 'CHECKPOINT'],
  commitSettings(world, machine, server) {
    const level = recover(SqlError, undefined, () => weakestCommitLevel(storeOf(world, machine, server)));
    return level ? [`SET synchronous_commit = '${level}'`] : [];
  },
  isMissing: ({ message }) => /(database|relation) "\w+" does not exist/.test(message),
};

export const postgresqlClient: ServiceClient = {
  speaksTo: ({ process }) => process === 'postgres' || process === 'postmaster',
  open: (copy, target, table) => [openSql(driver, copy, target, table)],
};
