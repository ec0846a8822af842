import { md5 } from '../../machine/md5';
import { fault } from './errors';
import type { Type } from './types';

export interface Column {
  name: string;
  type: Type;
  isRequired?: boolean;
  /** An expression, as it was written. */
  default?: string | undefined;
  /** AUTO_INCREMENT, serial. */
  isCounted?: boolean;
  /** ON UPDATE CURRENT_TIMESTAMP. */
  isStamped?: boolean;
}

/** An index or a constraint. */
export interface Key {
  name: string;
  kind: 'primary' | 'unique' | 'index' | 'foreign' | 'check';
  columns: string[];
  parent?: { name: string; columns: string[] };
  /** A check's condition in its parentheses; a foreign key's ` ON DELETE …`. */
  clause?: string;
}

export interface Table {
  name: string;
  columns: Column[];
  keys: Key[];
  /** The next number of its counted column. */
  next: number;
  /** PostgreSQL keeps these with the table. */
  owner?: string | undefined;
  grants?: [role: string, privilege: string][];
  /** A JSON array of arrays. It stays text: SQLite reads and writes it, with integers that JavaScript would round. */
  rows: string;
}

export type Cell = string | number | boolean | null;

export interface Result {
  /** None where the statement gives no rows. */
  readonly columns: readonly { name: string; isNumeric?: boolean; isNullable?: boolean; declared?: Type | undefined }[];
  readonly rows: readonly (readonly (string | null)[])[];
  readonly affected: number;
  readonly insertId: number;
  /** Rows that an UPDATE found, or that an INSERT was given. */
  readonly matched?: number;
  /** `INSERT`, `CREATE TABLE`. */
  readonly verb: string;
}

export const done = (verb = '', affected = 0): Result => ({ columns: [], rows: [], affected, insertId: 0, verb });

export function listing(names: readonly string[], rows: Result['rows']): Result {
  return { ...done('SHOW'), columns: names.map((name) => ({ name })), rows };
}

export const isUnique = ({ kind }: Key) => kind === 'primary' || kind === 'unique';

export function findColumn(table: Table, name: string): Column | undefined {
  return table.columns.find((column) => column.name.toLowerCase() === name.toLowerCase());
}

/** A table of a server's own. The model row gives its columns and their types. */
export function tableOf<Row extends { [K in keyof Row]: Cell }>(name: string, model: Row, rows: readonly Row[]): Table {
  const names = Object.keys(model) as (keyof Row & string)[];
  const columns = names.map((key): Column => {
    const kind = typeof model[key] === 'boolean' ? 'boolean' : typeof model[key] === 'number' ? 'integer' : 'text';
    const type: Type = { name: kind, kind, size: kind === 'integer' ? 32 : undefined };
    return { name: key, type, isRequired: true, default: kind === 'text' ? "''" : '0' };
  });
  return { name, columns, keys: [], next: 1, rows: JSON.stringify(rows.map((row) => names.map((key) => row[key]))) };
}

/** The way back. What somebody has taken out of the table is as in the model. */
export function rowsOf<Row extends { [K in keyof Row]: Cell }>(table: Table | undefined, model: Row): Row[] {
  return (JSON.parse(table?.rows ?? '[]') as Cell[][]).map((row) => {
    const cells = Object.entries(model).map(([key, usual]) => {
      const cell = row[table?.columns.findIndex(({ name }) => name === key) ?? 0] ?? usual;
      return [key, typeof usual === 'string' ? String(cell) : cell];
    });
    return Object.fromEntries(cells);
  });
}

/** A table's file: a checksum, its definition and its rows, a line each. */
export function fileOf({ rows, ...definition }: Table): string {
  const body = `${JSON.stringify(definition)}\n${rows}\n`;
  return `${md5(body)}\n${body}`;
}

export function tableIn(file: string, name: string): Table {
  const [sum, definition = '', rows] = file.split('\n');
  if (sum !== md5(`${definition}\n${rows}\n`)) fault('unreadable', name);
  return { ...JSON.parse(definition), name, rows };
}
