import { entryOf } from '../../kernel/records';
import type { World } from '../../world/world';
import { StalledError } from '../sql/errors';
import type { Result } from '../sql/table';
import { piecesOf } from '../sql/tokens';
import { Connection, LOST, type Login } from './connection';
import { fail } from './error';

export { MysqlError } from './error';

type Parameter = string | number | null;

/** A connection for who can't wait, as a page of PHP or an agent: a server that doesn't answer is lost. */
export interface MysqlConnection {
  /** One statement, with `?` for each parameter. Throws MysqlError. */
  query(world: World, sql: string, parameters?: readonly Parameter[]): Result;
}

const ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\0': '0' };

export function sqlValue(value: Parameter): string {
  if (typeof value !== 'string') return String(value ?? 'NULL');
  return `'${value.replace(/['"\\\n\r\0]/g, (letter) => `\\${entryOf(ESCAPES, letter) ?? letter}`)}'`;
}

function atOnce<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof StalledError)) throw error;
    return fail(2013, LOST);
  }
}

/** Connects from a machine, on a draft. Throws MysqlError. */
export function connectMysql(world: World, machine: string, login: Login): MysqlConnection {
  const connection = atOnce(() => new Connection(world, machine, login));
  return {
    query(draft, sql, parameters = []) {
      const values = parameters.map(sqlValue);
      const pieces = [...piecesOf(sql, 'mysql')].map(({ text }) => (text === '?' ? (values.shift() ?? text) : text));
      return atOnce(() => connection.query(draft, pieces.join('')));
    },
  };
}

/** The rows by the names of their columns. */
export function recordsOf({ columns, rows }: Result): Record<string, string | null>[] {
  return rows.map((row) => Object.fromEntries(columns.map(({ name }, at) => [name, row[at] ?? null])));
}
