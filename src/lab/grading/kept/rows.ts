/** A database rewrites its files by itself, so its tables are compared by their rows. New rows and columns are no loss. */
import { recover } from '../../../kernel/expected-errors';
import { filesBelow } from '../../../machine/file-tree';
import { baseName } from '../../../machine/files';
import { SqlError } from '../../../servers/sql/errors';
import { type Cell, type Table, tableIn } from '../../../servers/sql/table';
import type { Machine } from '../../../world/machine';

const TABLE_FILE = /\.(ibd|rel)$/;
/** Accounts and grants, which are settings. */
const SYSTEM_FOLDERS = ['/mysql', '/global'];

function tablesBelow(machine: Machine, directory: string) {
  return [...filesBelow(machine, directory, (path) => SYSTEM_FOLDERS.includes(path))].flatMap(([path, { content }]) => {
    const table =
      TABLE_FILE.test(path) && recover(SqlError, null, () => tableIn(content, baseName(path).replace(TABLE_FILE, '')));
    // PostgreSQL gives a restored database another number.
    return table ? { path: directory + path, place: path.replace(/^\/base\/\d+/, ''), table } : [];
  });
}

function rowsIn({ columns, rows }: Table, names: readonly string[]): string[] {
  const places = names.map((name) => columns.findIndex((column) => column.name === name));
  return (JSON.parse(rows) as Cell[][]).map((row) => JSON.stringify(places.map((at) => row[at])));
}

function hasRowsOf(old: Table, table: Table): boolean {
  const names = old.columns.map(({ name }) => name);
  const present = new Set(rowsIn(table, names));
  return rowsIn(old, names).every((row) => present.has(row));
}

/** The tables of a data directory that are gone, or lack one of their rows. */
export function lostTables(before: Machine, after: Machine, directory: string): { path: string; table: string }[] {
  const present = tablesBelow(after, directory);

  return tablesBelow(before, directory)
    .filter((old) => !present.some(({ place, table }) => place === old.place && hasRowsOf(old.table, table)))
    .map(({ path, table }) => ({ path, table: table.name }));
}
