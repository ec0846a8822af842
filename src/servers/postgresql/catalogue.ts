import type { Store } from '../sql/store';
import { rowsOf, tableOf } from '../sql/table';

export const ROLE = {
  rolname: '',
  rolsuper: false,
  rolcreaterole: false,
  rolcreatedb: false,
  rolcanlogin: false,
  rolreplication: false,
  rolpassword: '',
};
/** `datacl`: who has which of C(reate), T(emporary) and c(onnect), a line each; empty: as in a new database. */
export const DATABASE = { oid: 0, datname: '', datdba: '', datistemplate: false, datacl: '' };
/** From ALTER ROLE or ALTER DATABASE … SET. An empty `role` or `database` stands for all of them. */
const SESSION_DEFAULT = { role: '', database: '', name: '', value: '' };
export type SessionDefault = typeof SESSION_DEFAULT;
export type Role = typeof ROLE;
export type Database = typeof DATABASE;

export const rolesIn = (store: Store) => rowsOf(store.table('global', 'pg_authid'), ROLE);
export const databasesIn = (store: Store) => rowsOf(store.table('global', 'pg_database'), DATABASE);
export const putRoles = (store: Store, roles: readonly Role[]) =>
  store.put('global', tableOf('pg_authid', ROLE, roles));
export const putDatabases = (store: Store, databases: readonly Database[]) =>
  store.put('global', tableOf('pg_database', DATABASE, databases));
export const sessionDefaultsIn = (store: Store) => rowsOf(store.table('global', 'pg_db_role_setting'), SESSION_DEFAULT);
export const folderOf = ({ oid }: Database) => `base/${oid}`;

export function replaceSessionDefaults(
  store: Store,
  isOld: (entry: SessionDefault) => boolean,
  added: readonly SessionDefault[] = [],
): void {
  const entries = sessionDefaultsIn(store);
  if (added.length === 0 && !entries.some(isOld)) return;
  store.put(
    'global',
    tableOf('pg_db_role_setting', SESSION_DEFAULT, [...entries.filter((entry) => !isOld(entry)), ...added]),
  );
}

/** What a new session starts with. A role's setting overrides a database's, and one for both overrides either. */
export function sessionDefaultsFor(store: Store, role: string, database: string): Record<string, string> {
  const rank = (entry: SessionDefault) => (entry.role ? 2 : 0) + (entry.database ? 1 : 0);
  return Object.fromEntries(
    sessionDefaultsIn(store)
      .filter((entry) => ['', role].includes(entry.role) && ['', database].includes(entry.database))
      .sort((one, other) => rank(one) - rank(other))
      .map(({ name, value }) => [name, value]),
  );
}

export function tablesIn(store: Store, database: Database) {
  return store.names(folderOf(database)).flatMap((name) => store.table(folderOf(database), name) ?? []);
}

/** The letters of each role; the empty name is everybody's. */
export function accessTo({ datacl, datdba }: Database): Map<string, string> {
  return new Map((datacl || `=Tc\n${datdba}=CTc`).split('\n').map((line) => line.split(/[=/]/) as [string, string]));
}
