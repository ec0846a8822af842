import { notSimulated } from '../../kernel/support';
import { mayConnect } from '../../machine/selinux/access';
import { Connection } from '../postgresql/connection';
import { connectionString } from '../postgresql/conninfo';
import { PostgresError } from '../postgresql/error';
import { bindParameters, statementsOf } from '../postgresql/parameters';
import { SOCKET_DIRECTORY } from '../postgresql/paths';
import { StalledError } from '../sql/errors';
import { done, type Result } from '../sql/table';
import { quoted } from '../sql/tokens';
import type { Functions, PhpFunction, Script } from './script';
import { isArray, isObject, listOf, PhpError, type PhpObject, text, typeName, type Value } from './value';

const DEFAULT_PORT = 5432;
const STEPS_PER_EXCHANGE = 500;

type Row = Result['rows'][number];

interface Link {
  readonly connection: Connection;
  lastError: string;
}

interface ResultSet extends Result {
  /** The row that is fetched next. */
  position: number;
}

/** Throws PostgresError, and StalledError while nobody answers. */
function connect({ world, machine, account, worker }: Script, conninfo: string): Connection {
  const named = connectionString(conninfo);
  const host = named.host || named.hostaddr || SOCKET_DIRECTORY;
  const port = Number(named.port) || DEFAULT_PORT;
  const user = named.user || account.user;
  if (host.includes(',')) throw new PhpError(notSimulated('pg_connect() with several hosts', 'a virtual IP'));

  const isConfined = worker && !host.startsWith('/');
  if (isConfined && !mayConnect(worker, port, 'httpd_can_network_connect_db', 'httpd_can_network_connect'))
    throw new PostgresError('could not connect to server: Permission denied', 'unreachable');

  const database = named.dbname || user;
  return new Connection(world, machine.name, {
    host,
    port,
    user,
    password: named.password,
    database,
    osUser: account.user,
  });
}

/** Gives the last statement's result. A commit that waits for a standby stalls the script. */
function execute(script: Script, { connection }: Link, statements: readonly string[]): Result {
  let last = done();
  for (const statement of statements) {
    script.spend(STEPS_PER_EXCHANGE);
    const { awaited, ...result } = connection.query(script.world, statement);
    if (awaited !== undefined) throw new StalledError();
    last = result;
  }

  return last;
}

const byName = ({ columns }: Result, row: Row) => new Map(columns.map(({ name }, at) => [name, row[at] ?? null]));

/** What PHP's resources stand for. */
class Resources<T> {
  readonly #held = new Map<PhpObject, T>();

  constructor(
    readonly kind: string,
    readonly parameter: string,
  ) {}

  add(value: T): PhpObject {
    const resource = { name: this.kind, properties: new Map(), methods: new Map() };
    this.#held.set(resource, value);
    return resource;
  }

  /** The first argument of a function. */
  get(caller: string, resource: Value = null): T {
    const value = isObject(resource) ? this.#held.get(resource) : undefined;
    if (value !== undefined) return value;

    const wanted = `Argument #1 ($${this.parameter}) must be of type resource`;
    throw new PhpError(`Uncaught TypeError: ${caller}(): ${wanted}, ${typeName(resource)} given`);
  }
}

/** The extension's functions, for one script. */
export function pgsql(): Functions {
  const links = new Resources<Link>('pgsql link', 'connection');
  const results = new Resources<ResultSet>('pgsql result', 'result');
  let defaultLink: Value = null;

  /** Most functions may be called without a connection, and then use the last one that was opened. */
  const withLink =
    (caller: string, count: number, use: (script: Script, link: Link, ...args: Value[]) => Value): PhpFunction =>
    (script, ...given) => {
      const [resource, ...args] = given.length > count ? given : [defaultLink, ...given];
      return use(script, links.get(caller, resource), ...args.map((each) => each ?? null));
    };

  const query = (script: Script, caller: string, link: Link, statements: () => string[]): Value => {
    try {
      link.lastError = '';
      return results.add({ ...execute(script, link, statements()), position: 0 });
    } catch (error) {
      if (!(error instanceof PostgresError)) throw error;
      link.lastError = error.message;
      return script.warn(`${caller}(): Query failed: ${error.message}`);
    }
  };

  const fetching =
    (caller: string, shape: (result: Result, row: Row) => Value): PhpFunction =>
    (_, resource, position) => {
      const result = results.get(caller, resource);
      const row = result.rows[position == null ? result.position++ : Number(position)];
      return row ? shape(result, row) : false;
    };

  return {
    pg_connect(script, conninfo) {
      script.spend(STEPS_PER_EXCHANGE);
      try {
        defaultLink = links.add({ connection: connect(script, text(conninfo)), lastError: '' });
        return defaultLink;
      } catch (error) {
        if (!(error instanceof PostgresError)) throw error;
        return script.warn(`pg_connect(): Unable to connect to PostgreSQL server: ${error.message}`);
      }
    },
    pg_close: withLink('pg_close', 0, () => true),
    pg_last_error: withLink('pg_last_error', 0, (_, link) => link.lastError),
    pg_escape_string: withLink('pg_escape_string', 1, (_, __, value) => quoted(text(value)).slice(1, -1)),
    pg_query: withLink('pg_query', 1, (script, link, sql) =>
      query(script, 'pg_query', link, () => statementsOf(text(sql))),
    ),
    pg_query_params: withLink('pg_query_params', 2, (script, link, sql, parameters = null) => {
      if (!isArray(parameters)) {
        const wanted = 'Argument #3 ($params) must be of type array';
        throw new PhpError(`Uncaught TypeError: pg_query_params(): ${wanted}, ${typeName(parameters)} given`);
      }

      const values = [...parameters.values()].map((value) => (value === null ? null : text(value)));
      return query(script, 'pg_query_params', link, () => [bindParameters(text(sql), values)]);
    }),
    pg_num_rows: (_, resource) => results.get('pg_num_rows', resource).rows.length,
    pg_affected_rows: (_, resource) => results.get('pg_affected_rows', resource).affected,
    pg_fetch_row: fetching('pg_fetch_row', (_, row) => listOf(row)),
    pg_fetch_assoc: fetching('pg_fetch_assoc', byName),
    pg_fetch_all(_, resource) {
      const result = results.get('pg_fetch_all', resource);
      return listOf(result.rows.map((row) => byName(result, row)));
    },
  };
}
