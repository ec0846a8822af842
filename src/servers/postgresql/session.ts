import { notSimulated } from '../../kernel/support';
import { profileOf } from '../../machine/distribution/profile';
import type { Link } from '../../world/database';
import { fault } from '../sql/errors';
import { onTexts } from '../sql/functions';
import type { Scope } from '../sql/scope';
import { charge, type SqlFunction } from '../sql/sqlite';
import type { Changes, Store } from '../sql/store';
import { type Table, tableOf } from '../sql/table';
import type { TableName } from '../sql/tokens';
import { type Database, databasesIn, folderOf, ROLE, type Role, rolesIn, tablesIn } from './catalogue';
import { fail } from './error';
import { type Instance, storeOf } from './instance';
import { defaultEncryption } from './passwords';
import { reload } from './reload';
import { FILE_STEPS, ROW_FUNCTIONS, replicationFunctions } from './replication-functions';
import { REPLICATION_VIEWS } from './replication-views';
import { amountOf, DEFAULTS, isSetting } from './settings';
import { visibleRows } from './synchronous';

/** What a server knows of a connection between two statements. */
export interface SessionState {
  readonly link: Link;
  readonly user: string;
  readonly database: string;
  /** As psql's prompt shows it: none, open, or failed. */
  transaction: '' | '*' | '!';
  settings: Readonly<Record<string, string>>;
  /** The role's and the database's, as they were at the login. */
  defaults?: Readonly<Record<string, string>>;
  /** From SET LOCAL. */
  localSettings?: Readonly<Record<string, string>>;
}

export const TABLE_PRIVILEGES = ['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'REFERENCES', 'TRIGGER'];

export function sequenceOf({ name, columns }: Table): string | undefined {
  const column = columns.find(({ isCounted }) => isCounted);
  return column && `${name}_${column.name}_seq`;
}

/** A connection on the server's side, for the time of one statement. */
export class Session implements Scope {
  readonly dialect = 'postgres';
  readonly schema = 'public';
  readonly checksForeignKeys = true;
  readonly rowFunctions = ROW_FUNCTIONS;
  readonly store: Store;
  readonly owner: string;
  readonly role: Role;
  readonly database: Database;
  notices = '';
  /** What pg_sleep() has asked for, in ms. */
  slept = 0;

  constructor(
    readonly instance: Instance,
    readonly state: SessionState,
    changes: Changes,
  ) {
    this.store = storeOf(instance.world, instance.machine, instance.server, changes);
    this.owner = state.user;
    this.role = this.roleNamed(state.user);
    this.database = this.databaseNamed(state.database);
  }

  roleNamed(name: string): Role {
    return rolesIn(this.store).find(({ rolname }) => rolname === name) ?? fail(`role "${name}" does not exist`);
  }

  databaseNamed(name: string): Database {
    return databasesIn(this.store).find(({ datname }) => datname === name) ?? fail(`database "${name}" does not exist`);
  }

  get tables(): Table[] {
    return tablesIn(this.store, this.database);
  }

  notice(text: string): void {
    this.notices += `NOTICE:  ${text}\n`;
  }

  /** A superuser may do anything. */
  demand(isAllowed: boolean | undefined, complaint: string): void {
    if (!isAllowed && !this.role.rolsuper) fail(complaint);
  }

  demandWritable(command: string): void {
    if (this.setting('transaction_read_only') === 'on') fail(`cannot execute ${command} in a read-only transaction`);
  }

  get #settings(): Map<string, string> {
    const { settings, isStandby } = this.instance.server;
    const given: Record<string, string> = {
      ...DEFAULTS,
      password_encryption: defaultEncryption(profileOf(this.store.machine).postgresql.major),
      ...settings,
      ...this.state.defaults,
      ...this.state.settings,
      ...this.state.localSettings,
    };
    return new Map(
      Object.entries({
        ...given,
        server_version: profileOf(this.store.machine).postgresql.version,
        in_hot_standby: isStandby ? 'on' : 'off',
        transaction_read_only: isStandby ? 'on' : (given.default_transaction_read_only ?? 'off'),
      }),
    );
  }

  setting(name: string): string {
    if (name === 'data_checksums') return this.instance.control.hasChecksums ? 'on' : 'off';
    return (
      this.#settings.get(name) ??
      fail(
        isSetting(name) ? notSimulated(`the default of "${name}"`) : `unrecognized configuration parameter "${name}"`,
      )
    );
  }

  get functions(): Record<string, SqlFunction> {
    const { store, instance, state } = this;
    const { server } = instance;
    return {
      version: () => `PostgreSQL ${profileOf(store.machine).postgresql.version} on x86_64-pc-linux-gnu, 64-bit`,
      current_user: () => state.user,
      current_database: () => state.database,
      current_setting: onTexts((name) => this.setting(name)),
      inet_server_addr: () => state.link.address ?? null,
      inet_client_addr: () => state.link.source ?? null,
      inet_server_port: () => (state.link.address ? server.port : null),
      ...replicationFunctions(instance, this.role),
      pg_reload_conf: () => {
        this.demand(false, 'permission denied for function pg_reload_conf');
        charge(FILE_STEPS);
        reload(store.world, store.machine, server);
        return 1;
      },
      pg_sleep: (seconds) => {
        this.slept += Math.max(0, Number(seconds) * 1000 || 0);
        return '';
      },
      setval: onTexts((name, value, wasUsed = '1') => {
        this.demandWritable('setval()');
        charge(FILE_STEPS);
        const table =
          this.tables.find((each) => sequenceOf(each) === name.replace(/^public\.|"/g, '')) ?? fault('no-table', name);
        if (!/^\d{1,15}$/.test(value)) fault('bad-value', '', { type: 'bigint', values: [value] });
        store.put(this.folder(table, 'UPDATE'), { ...table, next: Number(value) + Number(wasUsed !== '0') });
        return Number(value);
      }),
    };
  }

  folder({ schema = 'public', name }: TableName, privilege: string): string {
    if (schema !== 'public') fail(`schema "${schema}" does not exist`);
    const folder = folderOf(this.database);
    const table = privilege !== 'CREATE' && !this.role.rolsuper && this.store.table(folder, name);
    if (table && table.owner !== this.owner)
      this.demand(
        table.grants?.some(([role, granted]) => granted === privilege && (role === '' || role === this.owner)),
        `${TABLE_PRIVILEGES.includes(privilege) ? 'permission denied for' : 'must be owner of'} table ${name}`,
      );
    return folder;
  }

  view({ schema, name }: TableName): Table | undefined {
    const { store } = this;
    switch (schema === 'information_schema' ? `${schema}.${name}` : name) {
      case 'pg_database':
        return store.table('global', name);
      case 'pg_roles':
        return tableOf(
          name,
          ROLE,
          rolesIn(store).map((role) => ({ ...role, rolpassword: '********' })),
        );
      case 'pg_user':
        return tableOf(
          name,
          { usename: '', usesuper: false },
          rolesIn(store).flatMap((role) =>
            role.rolcanlogin ? { usename: role.rolname, usesuper: role.rolsuper } : [],
          ),
        );
      case 'pg_tables':
        return tableOf(
          name,
          { schemaname: '', tablename: '', tableowner: '' },
          this.tables.map((table) => ({ schemaname: 'public', tablename: table.name, tableowner: table.owner ?? '' })),
        );
      case 'information_schema.tables':
        return tableOf(
          name,
          { table_schema: '', table_name: '' },
          this.tables.map((table) => ({ table_schema: 'public', table_name: table.name })),
        );
      case 'pg_settings':
        return tableOf(
          name,
          { name: '', setting: '' },
          [...this.#settings]
            .sort()
            .map(([key, value]) => ({ name: key, setting: String(amountOf(key, value) || value) })),
        );
      default:
        return REPLICATION_VIEWS.get(name)?.(this.instance) ?? this.#beforeWaitingCommits({ schema, name });
    }
  }

  #beforeWaitingCommits(name: TableName): Table | undefined {
    const { waiting = [] } = this.instance.server;
    const path = this.store.pathOf(folderOf(this.database), name.name);
    const changes = waiting.flatMap(({ tables }) => tables.filter((each) => each.path === path));
    const table = changes.length > 0 && this.store.table(this.folder(name, 'SELECT'), name.name);
    return table ? visibleRows(table, changes) : undefined;
  }
}
