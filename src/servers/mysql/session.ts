import { entryOf } from '../../kernel/records';
import { onTexts } from '../sql/functions';
import type { Scope } from '../sql/scope';
import type { SqlFunction, Value } from '../sql/sqlite';
import { fileName, type Store } from '../sql/store';
import { type Table, tableOf } from '../sql/table';
import type { TableName } from '../sql/tokens';
import { type Grant, grantsIn, hashOf, isGranted, isSame, nameOf, type Who } from './accounts';
import { DEFAULTS, isOn } from './config';
import { fail } from './error';
import { flavourOf } from './flavour';
import type { MysqlServer } from './server';

/** What a server knows of a connection between two statements. */
export interface SessionState {
  readonly id: number;
  /** Who has come, and the account that they have got. */
  readonly client: Who;
  readonly account: Who;
  /** Privileges on the whole server stay as they were at the login, also while a dump replaces their table. */
  readonly global: readonly Grant[];
  database: string | null;
  isInTransaction: boolean;
  insertId: number;
  /** `@name` and `@@name`. */
  variables: Readonly<Record<string, Value>>;
}

/** Variables that each session has for itself. */
export const SESSION_DEFAULTS: Readonly<Record<string, string>> = {
  autocommit: 'ON',
  character_set_client: 'utf8mb4',
  character_set_results: 'utf8mb4',
  collation_connection: 'utf8mb4_general_ci',
  foreign_key_checks: 'ON',
  sql_log_bin: 'ON',
  sql_mode: 'STRICT_TRANS_TABLES',
  sql_notes: 'ON',
  time_zone: 'SYSTEM',
  unique_checks: 'ON',
};

/** A connection on the server's side, for the time of one statement. */
export class Session implements Scope {
  readonly dialect = 'mysql';
  /** What SLEEP() has asked for, in ms. */
  slept = 0;
  readonly #grants: Grant[];

  constructor(
    readonly store: Store,
    readonly server: MysqlServer,
    readonly state: SessionState,
  ) {
    this.#grants = [...state.global, ...grantsIn(store).filter((grant) => isSame(grant, state.account))];
  }

  get schema(): string | null {
    return this.state.database;
  }

  get checksForeignKeys(): boolean {
    return isOn(this.settings.foreign_key_checks);
  }

  get settings(): Record<string, string> {
    const { machine } = this.store;
    const { settings, datadir, port, pidFile } = this.server;
    const { version, comment } = flavourOf(machine);
    const own = Object.entries(this.state.variables).flatMap(([name, value]) =>
      name.startsWith('@@') ? [[name.slice(2), String(value)]] : [],
    );
    const facts = {
      datadir: `${datadir}/`,
      port: String(port),
      pid_file: pidFile,
      hostname: machine.hostname,
      version,
      version_comment: comment,
    };
    return { ...DEFAULTS, ...SESSION_DEFAULTS, ...settings, ...facts, ...Object.fromEntries(own) };
  }

  get functions(): Record<string, SqlFunction> {
    const { client, account, database, id, insertId } = this.state;
    return {
      user: () => `${client.User}@${client.Host}`,
      current_user: () => `${account.User}@${account.Host}`,
      database: () => database,
      version: () => flavourOf(this.store.machine).version,
      connection_id: () => id,
      last_insert_id: () => insertId,
      password: onTexts(hashOf),
      sleep: (seconds) => {
        this.slept += Math.max(0, Number(seconds) * 1000 || 0);
        return 0;
      },
    };
  }

  readonly variable = (name: string): Value => {
    if (!name.startsWith('@@')) return entryOf(this.state.variables, name) ?? null;
    const value =
      new Map(Object.entries(this.settings)).get(name.slice(2)) ??
      fail(1193, `Unknown system variable '${name.slice(2)}'`);
    return /^(ON|OFF)$/.test(value) ? Number(isOn(value)) : /^\d+$/.test(value) ? Number(value) : value;
  };

  may(privilege: string | null, database?: string, table?: string): boolean {
    return isOn(this.server.settings.skip_grant_tables) || isGranted(this.#grants, privilege, database, table);
  }

  /** A privilege on the whole server, or on a database. */
  demand(privilege: string | null, database = '*'): void {
    if (this.may(privilege, database)) return;
    if (database === '*')
      fail(1227, `Access denied; you need (at least one of) the ${privilege} privilege(s) for this operation`);
    fail(1044, `Access denied for user ${nameOf(this.state.account)} to database '${database}'`);
  }

  demandWriting(): void {
    if (isOn(this.server.settings.read_only) && !this.may('SUPER'))
      fail(
        1290,
        `The ${flavourOf(this.store.machine).product} server is running with the --read-only option so it cannot execute this statement`,
      );
  }

  databases(): string[] {
    return ['information_schema', ...this.store.folders().filter((name) => this.may(null, name))].sort();
  }

  /** The name of a database that exists and may be used. */
  database(name = this.schema ?? fail(1046, 'No database selected')): string {
    if (name !== 'information_schema') this.demand(null, name);
    return this.databases().includes(name) ? name : fail(1049, `Unknown database '${name}'`);
  }

  tables(database: string): string[] {
    if (database === 'information_schema') return ['SCHEMATA', 'TABLES'];
    return this.store.names(fileName(database)).filter((name) => this.may(null, database, name));
  }

  folder({ schema, name }: TableName, privilege: string): string {
    const database = schema ?? this.schema ?? fail(1046, 'No database selected');
    if (!this.may(privilege, database, name))
      fail(1142, `${privilege} command denied to user ${nameOf(this.state.client)} for table '${name}'`);
    if (privilege !== 'SELECT') this.demandWriting();
    return fileName(privilege === 'CREATE' ? this.database(database) : database);
  }

  view({ schema, name }: TableName): Table | undefined {
    if ((schema ?? this.schema)?.toLowerCase() !== 'information_schema') return undefined;
    if (/^schemata$/i.test(name))
      return tableOf(
        name,
        { SCHEMA_NAME: '' },
        this.databases().map((each) => ({ SCHEMA_NAME: each })),
      );
    const model = { TABLE_SCHEMA: '', TABLE_NAME: '', TABLE_TYPE: 'BASE TABLE', ENGINE: 'InnoDB' };
    const rows = this.databases().flatMap((each) =>
      this.tables(each).map((table) => ({ ...model, TABLE_SCHEMA: each, TABLE_NAME: table })),
    );
    return /^tables$/i.test(name) ? tableOf(name, model, rows) : undefined;
  }
}
