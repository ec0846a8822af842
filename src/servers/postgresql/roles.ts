import { entryOf } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import { fault } from '../sql/errors';
import { openTable } from '../sql/scope';
import type { Cursor, TableName } from '../sql/tokens';
import {
  accessTo,
  databasesIn,
  putDatabases,
  putRoles,
  ROLE,
  type Role,
  replaceSessionDefaults,
  rolesIn,
  tablesIn,
} from './catalogue';
import { fail } from './error';
import { encryptionOf, hashOf } from './passwords';
import { type Session, TABLE_PRIVILEGES } from './session';
import { alterSessionDefault } from './set-statements';

export const ATTRIBUTES = {
  SUPERUSER: 'rolsuper',
  CREATEROLE: 'rolcreaterole',
  CREATEDB: 'rolcreatedb',
  LOGIN: 'rolcanlogin',
  REPLICATION: 'rolreplication',
} as const;
const DATABASE_PRIVILEGES: Readonly<Record<string, string>> = {
  CREATE: 'C',
  TEMPORARY: 'T',
  TEMP: 'T',
  CONNECT: 'c',
  ALL: 'CTc',
};

function readAttributes(session: Session, cursor: Cursor, name: string): Partial<Role> {
  const role: Partial<Role> = {};
  cursor.take('WITH');
  while (cursor.token) {
    if (cursor.take('ENCRYPTED PASSWORD|PASSWORD')) {
      const password = cursor.take('NULL') ? '' : cursor.next('string').text;
      role.rolpassword =
        !password || encryptionOf(password) ? password : hashOf(password, name, session.setting('password_encryption'));
    } else if (cursor.take('CONNECTION LIMIT')) {
      if (!cursor.take('-')) session.notice(notSimulated('CONNECTION LIMIT'));
      cursor.next('number');
    } else if (!cursor.take('INHERIT')) {
      const [word, field] =
        Object.entries(ATTRIBUTES).find(([each]) => cursor.sees(`${each}|NO${each}`)) ?? cursor.fail();
      role[field] = cursor.next().key === word;
    }
  }
  return role;
}

export function createRole(session: Session, cursor: Cursor, verb: string): void {
  const rolname = cursor.name();
  const role = { ...ROLE, rolname, rolcanlogin: verb.endsWith('USER'), ...readAttributes(session, cursor, rolname) };
  const roles = rolesIn(session.store);
  session.demand(!role.rolsuper, 'must be superuser to create superusers');
  session.demand(session.role.rolcreaterole, 'permission denied to create role');
  if (roles.some((each) => each.rolname === rolname)) fail(`role "${rolname}" already exists`);
  putRoles(session.store, [...roles, role]);
}

export function alterRole(session: Session, cursor: Cursor): void {
  const { rolname, rolsuper } = session.roleNamed(cursor.name());
  const database = cursor.take('IN DATABASE') ? session.databaseNamed(cursor.name()).datname : '';
  if (database || cursor.sees('SET|RESET')) {
    session.demand(!rolsuper, 'must be superuser to alter superusers');
    session.demand(session.role.rolcreaterole || rolname === session.owner, 'permission denied');
    alterSessionDefault(session, cursor, rolname, database);
    return;
  }
  const change = readAttributes(session, cursor, rolname);
  session.demand(
    !rolsuper && !change.rolsuper,
    'must be superuser to alter superuser roles or change superuser attribute',
  );
  session.demand(
    session.role.rolcreaterole || (rolname === session.owner && `${Object.keys(change)}` === 'rolpassword'),
    'permission denied',
  );
  putRoles(
    session.store,
    rolesIn(session.store).map((role) => (role.rolname === rolname ? { ...role, ...change } : role)),
  );
}

export function dropRole(session: Session, cursor: Cursor): void {
  const { store } = session;
  const mayLack = cursor.take('IF EXISTS');
  const name = cursor.name();
  const others = rolesIn(store).filter(({ rolname }) => rolname !== name);
  if (mayLack && others.length === rolesIn(store).length) {
    session.notice(`role "${name}" does not exist, skipping`);
    return;
  }
  session.demand(!session.roleNamed(name).rolsuper && session.role.rolcreaterole, 'permission denied to drop role');
  if (name === session.owner) fail('current user cannot be dropped');
  const tie = (object: string, owner?: string, isGranted?: boolean) =>
    owner === name ? [`owner of ${object}`] : isGranted ? [`privileges for ${object}`] : [];
  const ties = databasesIn(store).flatMap((database) => [
    ...tie(`database ${database.datname}`, database.datdba, accessTo(database).has(name)),
    ...tablesIn(store, database).flatMap((table) =>
      tie(
        `table ${table.name}`,
        table.owner,
        table.grants?.some(([role]) => role === name),
      ),
    ),
  ]);
  if (ties.length > 0)
    fail(`role "${name}" cannot be dropped because some objects depend on it\nDETAIL:  ${ties.join('\n')}`);
  putRoles(store, others);
  replaceSessionDefaults(store, ({ role }) => role === name);
}

interface Grant {
  readonly gives: boolean;
  readonly privileges: readonly string[];
  readonly roles: readonly string[];
}

function grantOnDatabase(session: Session, name: string, { gives, privileges, roles }: Grant): void {
  const database = session.databaseNamed(name);
  session.demand(database.datdba === session.owner, `permission denied for database ${name}`);
  const named = privileges
    .map((each) => entryOf(DATABASE_PRIVILEGES, each) ?? fail(`invalid privilege type ${each} for database`))
    .join('');
  const access = accessTo(database);
  for (const role of roles)
    access.set(
      role,
      [...'CTc'].filter((letter) => (named.includes(letter) ? gives : access.get(role)?.includes(letter))).join(''),
    );
  const datacl = [...access]
    .flatMap(([role, letters]) => (letters || role === database.datdba ? `${role}=${letters}/${database.datdba}` : []))
    .join('\n');
  putDatabases(
    session.store,
    databasesIn(session.store).map((each) => (each.datname === name ? { ...each, datacl } : each)),
  );
}

function grantOnTable(session: Session, name: TableName, { gives, privileges, roles }: Grant): void {
  const { folder, table } = openTable(session, name, 'ALTER');
  const named = privileges.flatMap((each) =>
    each === 'ALL'
      ? TABLE_PRIVILEGES
      : TABLE_PRIVILEGES.includes(each)
        ? each
        : fail(`invalid privilege type ${each} for table`),
  );
  const grants = (table.grants ?? []).filter(
    ([role, privilege]) => !roles.includes(role) || !named.includes(privilege),
  );
  for (const role of gives ? roles : []) for (const privilege of named) grants.push([role, privilege]);
  session.store.put(folder, { ...table, grants });
}

/** GRANT and REVOKE. */
export function changeGrants(session: Session, cursor: Cursor, verb: string): void {
  const gives = verb === 'GRANT';
  const privileges = cursor.take('ALL PRIVILEGES|ALL') ? ['ALL'] : cursor.list(() => cursor.name().toUpperCase());
  if (cursor.sees('TO|FROM')) fault('unsupported', 'membership in roles');
  cursor.expect('ON');
  const kind = cursor.take('DATABASE|TABLE|ALL TABLES IN SCHEMA|ALL SEQUENCES IN SCHEMA|SCHEMA|SEQUENCE') ?? 'TABLE';
  const names = cursor.list(() => cursor.tableName());
  cursor.expect(gives ? 'TO' : 'FROM');
  const grant = {
    gives,
    privileges,
    roles: cursor.list(() => (cursor.take('PUBLIC') ? '' : session.roleNamed(cursor.name()).rolname)),
  };
  for (const name of names) {
    if (kind.endsWith('SCHEMA')) session.folder({ schema: name.name, name: '' }, 'CREATE');
    if (kind === 'DATABASE') grantOnDatabase(session, name.name, grant);
    else if (kind.includes('TABLE'))
      for (const table of kind === 'TABLE' ? [name] : session.tables) grantOnTable(session, table, grant);
    // The one schema and the sequences are everybody's already.
    else if (!gives) fault('unsupported', `REVOKE ON ${kind}`);
  }
}
