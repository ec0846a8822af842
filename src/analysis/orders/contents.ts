/** Reads the orders in a file tree. Results are cached by inode, so unchanged data gives the same object. */
import { recover } from '../../kernel/expected-errors';
import { weakMemoize, weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { DATABASE, folderOf } from '../../servers/postgresql/catalogue';
import { visibleRows } from '../../servers/postgresql/synchronous';
import { SqlError } from '../../servers/sql/errors';
import { type Cell, rowsOf, tableIn } from '../../servers/sql/table';
import type { WaitingCommit } from '../../world/database';
import type { Directory, Inode, RegularFile } from '../../world/file';
import type { AnyPlace, Order, OrderPlace } from '../../world/orders';
import { namesIn, numberOf } from '../shop/order-names';

/** By id. */
export type Contents = ReadonlyMap<string, Pick<Order, 'number' | 'item'>>;

export const EMPTY: Contents = new Map();

/** The name of the directory or table. */
export const ORDERS = 'orders';

const ITEM_LENGTH_MAX = 80;

export const orderText = (id: string) => `order ${id}\n`;

export function inodeAt(top: Inode | undefined, path: string): Inode | undefined {
  let inode = top;
  for (const name of path.split('/'))
    if (name) inode = inode?.kind === 'directory' ? entryOf(inode.entries, name) : undefined;
  return inode;
}

export const itemIn = ({ content }: RegularFile): string =>
  content.slice(0, ITEM_LENGTH_MAX).replace(/^order \d+: |\n.*/gs, '');

/** Both sides of a split can use one name for different orders, so a file's first line is part of its identity. */
export function fileOrderId(number: string, file: RegularFile): string {
  return file.content.startsWith(orderText(number)) ? number : `${number} ${itemIn(file)}`;
}

const filesIn = weakMemoize(
  ({ entries }: Directory): Contents =>
    new Map(
      Object.entries(entries).flatMap(([name, inode]) => {
        const number = /^(\d{1,9})(\.txt)?$/.exec(name)?.[1];
        // A shell creates a file before it fills it.
        if (!number || inode.kind !== 'file' || inode.content === '') return [];

        // After two writers, a file can hold the data of another order.
        const [, stated = number] = /^order (\d+)/.exec(inode.content) ?? [];
        if (stated !== number) return [];

        const isCustomers = name === number && inode.content === orderText(number);
        const item = isCustomers ? undefined : itemIn(inode);
        return [[fileOrderId(number, inode), { number: Number(number), item }] as const];
      }),
    ),
);

const namedIn = weakMemoize(
  ({ content }: RegularFile): Contents =>
    new Map(namesIn(content).map((name) => [name, { number: numberOf(name), item: name }])),
);

const tableOf = weakMemoize(({ content }: RegularFile) => recover(SqlError, undefined, () => tableIn(content, ORDERS)));

/** Two primaries give out the same serial numbers, and a rescued row gets a new one. So `byItem` ignores them. */
function parseRows(rows: string, byItem: boolean): Contents {
  const contents = new Map<string, Pick<Order, 'number' | 'item'>>();
  const counts = new Map<string, number>();

  for (const [key, cell] of JSON.parse(rows) as Cell[][]) {
    const number = typeof key === 'number' ? key : null;
    if (!byItem) {
      if (number !== null) contents.set(String(number), { number });
      continue;
    }

    const item = String(cell ?? '').slice(0, ITEM_LENGTH_MAX);
    const count = (counts.get(item) ?? 0) + 1;
    counts.set(item, count);
    contents.set(count === 1 ? item : `${item}\n${count}`, { number, item });
  }
  return contents;
}

const rowsIn = weakMemoizeBy(
  (file: RegularFile, hidden: WaitingCommit['tables']): Contents | undefined => {
    const table = tableOf(file);
    return table && parseRows(visibleRows(table, hidden).rows, table.columns[0]?.isCounted === true);
  },
  (hidden) => JSON.stringify(hidden),
);

const databasesOf = weakMemoize((file: RegularFile) => rowsOf(tableOf(file), DATABASE));

/** The PostgreSQL databases of a data directory that have a table of orders, each with that table's file. */
export function orderTablesIn(directory: Inode | undefined): { database: string; path: string }[] {
  const catalogue = inodeAt(directory, 'global/pg_database.rel');
  return (catalogue?.kind === 'file' ? databasesOf(catalogue) : [])
    .map((database) => ({ database: database.datname, path: `${folderOf(database)}/${ORDERS}.rel` }))
    .filter(({ path }) => inodeAt(directory, path));
}

function tablePathIn(directory: Inode | undefined, place: OrderPlace): string | undefined {
  if (place.kind === 'files') return undefined;
  if (place.kind === 'mysql') return `${place.database}/${ORDERS}.ibd`;
  return orderTablesIn(directory).find(({ database }) => database === place.database)?.path;
}

/** Whether a user has made or altered the table. The customers' own has nothing but a plain `id`. */
export function hasForeignTable(place: OrderPlace, directory: Inode | undefined): boolean {
  const path = tablePathIn(directory, place);
  const file = path === undefined ? undefined : inodeAt(directory, path);
  const table = file?.kind === 'file' ? tableOf(file) : undefined;
  return table?.columns.some(({ name, isCounted }) => name !== 'id' || isCounted) ?? false;
}

/** Undefined if the table's file is corrupt. Like SELECT, it leaves out the commits that are `waiting`. */
export function contentsOf(
  place: AnyPlace,
  directory: Inode | undefined,
  waiting: readonly WaitingCommit[] = [],
): Contents | undefined {
  if (place.kind === 'names') return directory?.kind === 'file' ? namedIn(directory) : EMPTY;
  if (directory?.kind !== 'directory') return EMPTY;
  if (place.kind === 'files') return filesIn(directory);

  const path = tablePathIn(directory, place);
  const file = path === undefined ? undefined : inodeAt(directory, path);
  if (file?.kind !== 'file') return EMPTY;

  const hidden = waiting.flatMap(({ tables }) => tables).filter((table) => table.path === `${place.directory}/${path}`);
  return rowsIn(file, hidden);
}
