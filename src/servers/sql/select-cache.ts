import { memoize } from '../../kernel/memoize';
import { openTable, type Scope } from './scope';
import type { Result, Table } from './table';
import type { Cursor } from './tokens';
import { Translator } from './translation';
import { type TableRead, Workspace } from './workspace';

/** Only a function can depend on the time, the session or chance. */
const MAY_CALL = /\(|current_/i;
/** Together with the number of slots, these bound the cache's memory. */
const CHARACTERS_MAX = 50_000;
const CELLS_MAX = 2_000;
const SLOTS = 20;

interface Slot {
  latest?: { readonly read: TableRead; readonly result: Result };
}

const slotOf = memoize((_key: string): Slot => ({}), SLOTS);

const definitionOf = ({ columns, keys }: Table) => JSON.stringify([columns, keys]);

/** The table is opened as the statement would open it, so a missing privilege or a damaged file fails as usual. */
function isUnchanged(scope: Scope, { name, table }: TableRead): boolean {
  const present = openTable(scope, name, 'SELECT').table;
  return present.rows === table.rows && definitionOf(present) === definitionOf(table);
}

/** A check is evaluated whenever its table is loaded, and may call a function. */
const isCacheable = ({ rows, keys }: Table, result: Result) =>
  rows.length <= CHARACTERS_MAX &&
  result.rows.length * result.columns.length <= CELLS_MAX &&
  keys.every(({ kind }) => kind !== 'check');

/**
 * Runs a SELECT, unless it only reads one table, which is as it was last time. Clients that watch a service repeat the same
 * few statements, and each would fill a new SQLite.
 */
export function cachedSelect(
  scope: Scope,
  cursor: Cursor,
  select: (workspace: Workspace, translation: string) => Result,
): Result {
  const translation = new Translator(scope, cursor.sql).all(cursor.tokens);
  const isRepeatable = translation.length <= CHARACTERS_MAX && !MAY_CALL.test(translation);
  const slot = isRepeatable ? slotOf(JSON.stringify([scope.dialect, scope.schema, cursor.sql, translation])) : {};
  if (slot.latest && isUnchanged(scope, slot.latest.read)) return slot.latest.result;

  return Workspace.use(scope, cursor, (workspace) => {
    const result = select(workspace, translation);
    const read = workspace.tables.size === 1 ? workspace.firstRead : undefined;

    slot.latest = read && isCacheable(read.table, result) ? { read, result } : undefined;
    return result;
  });
}
