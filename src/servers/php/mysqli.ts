import { mayConnect } from '../../machine/selinux/access';
import { connectMysql, type MysqlConnection, MysqlError } from '../mysql/client';
import type { Functions, PhpFunction, Script } from './script';
import { isObject, listOf, number, PhpError, type PhpObject, text, typeName, type Value } from './value';

type Arguments = readonly (Value | undefined)[];

/** Connects with the arguments of `mysqli_connect`; the host may have a port or a socket behind a colon. Throws MysqlError. */
export function connect(
  { world, machine, account, worker }: Script,
  [where, user, password, database, port]: Arguments,
): MysqlConnection {
  const [name, rest = text(port)] = text(where).split(':');
  const host = name || 'localhost';
  const isConfined = worker && host !== 'localhost';
  if (
    isConfined &&
    !mayConnect(worker, Number(rest) || 3306, 'httpd_can_network_connect_db', 'httpd_can_network_connect')
  )
    throw new MysqlError(2002, 'Permission denied');
  return connectMysql(world, machine.name, {
    host,
    user: text(user),
    password: text(password),
    osUser: account.user,
    ...(rest.startsWith('/') ? { socket: rest } : { port: number(rest) || 3306 }),
    ...(database ? { database: text(database) } : {}),
  });
}

function object(
  name: string,
  properties: Record<string, Value>,
  methods: Record<string, (...args: Value[]) => Value>,
): PhpObject {
  return { name, properties: new Map(Object.entries(properties)), methods: new Map(Object.entries(methods)) };
}

function resultSet({ columns, rows }: ReturnType<MysqlConnection['query']>): PhpObject {
  const left = [...rows];
  const named = (row: readonly Value[]) => new Map(columns.map(({ name }, at) => [name, row[at] ?? null]));
  const fetch = (shape: (row: readonly Value[]) => Value) => () => {
    const row = left.shift();
    return row ? shape(row) : null;
  };
  return object(
    'mysqli_result',
    { num_rows: rows.length },
    {
      fetch_row: fetch(listOf),
      fetch_assoc: fetch(named),
      fetch_array: fetch((row) => new Map([...listOf(row), ...named(row)])),
    },
  );
}

function link(script: Script, connection: MysqlConnection): PhpObject {
  const query = (sql: Value) => {
    script.spend(500);
    try {
      const result = connection.query(script.world, text(sql));
      made.properties.set('error', '').set('insert_id', Number(result.insertId)).set('affected_rows', result.affected);
      return result.columns.length === 0 || resultSet(result);
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      made.properties.set('error', error.message);
      return false;
    }
  };
  const made = object(
    'mysqli',
    { connect_error: null, connect_errno: 0, error: '' },
    {
      query,
      close: () => made.properties.delete('error'),
      real_escape_string: (value) => text(value).replace(/['"\\]/g, '\\$&'),
    },
  );
  return made;
}

/** `mysqli_query($link, …)` is `$link->query(…)`. */
const procedural =
  (name: string): PhpFunction =>
  (_, self = null, argument = null) => {
    if (!isObject(self))
      throw new PhpError(
        `Uncaught TypeError: mysqli_${name}(): Argument #1 must be an object, ${typeName(self)} given`,
      );
    return self.methods.get(name)?.(argument) ?? self.properties.get(name) ?? null;
  };

const MEMBERS =
  'query close error insert_id affected_rows real_escape_string num_rows fetch_row fetch_assoc fetch_array';

/** The extension's functions, for one script. */
export function mysqli(): Functions {
  let failure: MysqlError | null = null;
  const open = (script: Script, caller: string, args: Arguments) => {
    failure = null;
    script.spend(500);
    try {
      return link(script, connect(script, args));
    } catch (error) {
      if (!(error instanceof MysqlError)) throw error;
      failure = error;
      return script.warn(`${caller}(): (HY000/${error.code}): ${error.message}`);
    }
  };
  const message = () => failure?.message ?? null;
  const code = () => failure?.code ?? 0;
  return {
    ...Object.fromEntries(MEMBERS.split(' ').map((name) => [`mysqli_${name}`, procedural(name)])),
    'new mysqli': (script, ...args) =>
      open(script, 'mysqli::__construct', args) ||
      object('mysqli', { connect_error: message(), connect_errno: code() }, {}),
    mysqli_connect: (script, ...args) => open(script, 'mysqli_connect', args),
    mysqli_connect_error: message,
    mysqli_connect_errno: code,
  };
}
