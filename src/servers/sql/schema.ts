import { entryOf } from '../../kernel/records';
import { Definition, keyColumns } from './definition';
import { fault } from './errors';
import { query } from './query';
import { fullName, type Opened, openTable, type Scope } from './scope';
import { type Column, done, isUnique, type Result, type Table } from './table';
import type { Cursor, TableName } from './tokens';
import { isNumeric, readType, type Type } from './types';
import { Workspace } from './workspace';

const MOST_NAME = 64;

/** Puts a table's rows through its new definition. `sources`: the column that each of their values belongs to now. */
function rebuild(scope: Scope, cursor: Cursor, { folder, table }: Opened, sources: readonly Column[]): void {
  cursor.end();
  new Definition(table, scope.dialect).settle();
  for (const { parent } of table.keys) {
    if (!parent || (!scope.checksForeignKeys && parent.columns.length > 0)) continue;
    const { keys = [] } = parent.name === table.name ? table : (scope.store.table(folder, parent.name) ?? {});
    const key = keys
      .filter(isUnique)
      .find(({ columns }) => parent.columns.length === 0 || `${columns}` === `${parent.columns}`);
    parent.columns = key?.columns ?? fault('bad-reference', parent.name);
  }
  // MySQL fills a new column that mustn't be NULL with zero or nothing.
  const filled = table.columns.map((column) =>
    scope.dialect === 'mysql' && column.isRequired
      ? { ...column, default: column.default ?? (isNumeric(column.type) ? '0' : "''") }
      : column,
  );
  Workspace.use(scope, cursor, (workspace) => {
    const empty = { folder, table: { ...table, columns: filled, rows: '[]' } };
    const name = workspace.loadTarget(empty);
    empty.table.columns = table.columns;
    workspace.loadRelatives(empty);
    workspace.fill(
      name,
      sources.map((column) => (table.columns.includes(column) ? column.name : undefined)),
      table.rows,
    );
    workspace.save(name);
  });
}

/** MySQL's options behind a definition. Every table is InnoDB and holds Unicode. */
function readOptions(cursor: Cursor, table: Table): void {
  while (cursor.token && !cursor.sees(',')) {
    cursor.take('DEFAULT');
    const option = cursor.expect('ENGINE|CHARSET|CHARACTER SET|COLLATE|COMMENT|ROW_FORMAT|AUTO_INCREMENT');
    cursor.take('=');
    if (option === 'AUTO_INCREMENT') table.next = Number.parseInt(cursor.next('number').text, 10) || 1;
    else cursor.value();
  }
}

function freePlace(scope: Scope, name: TableName): string {
  const folder = scope.folder(name, 'CREATE');
  if (name.name.length > MOST_NAME) fault('other', `Incorrect table name '${name.name}'`);
  return scope.store.names(folder).includes(name.name) ? fault('table-exists', name.name) : folder;
}

function createTable(scope: Scope, cursor: Cursor): void {
  const mayExist = cursor.take('IF NOT EXISTS');
  const name = cursor.tableName();
  if (mayExist && scope.store.names(scope.folder(name, 'CREATE')).includes(name.name)) {
    scope.notice?.(`relation "${name.name}" already exists, skipping`);
    return;
  }
  const table: Table = { name: name.name, columns: [], keys: [], next: 1, owner: scope.owner, rows: '[]' };
  if (cursor.take('LIKE')) {
    const { columns, keys } = openTable(scope, cursor.tableName(), 'SELECT').table;
    Object.assign(table, { columns, keys: keys.filter(({ parent }) => !parent) });
  } else if (cursor.take('AS') || cursor.sees('SELECT')) {
    const { columns, rows } = query(scope, cursor.until());
    const number: Type = { name: scope.dialect === 'mysql' ? 'double' : 'numeric', kind: 'float' };
    table.columns = columns.map((column) => ({
      name: column.name,
      type: column.declared ?? (column.isNumeric ? number : { name: 'text', kind: 'text' }),
    }));
    table.rows = JSON.stringify(rows);
  } else {
    const definition = new Definition(table, scope.dialect);
    cursor.group((element) => definition.readElement(element));
    if (scope.dialect === 'mysql') readOptions(cursor, table);
  }
  rebuild(scope, cursor, { folder: freePlace(scope, name), table }, table.columns);
}

/** Refuses to take a table, or one of its columns, from under another table's foreign key. */
function spareParent(scope: Scope, folder: string, table: string, column?: string): void {
  if (!scope.checksForeignKeys) return;
  for (const child of scope.store.children(folder))
    for (const { name, parent } of child.keys)
      if (child.name !== table && parent?.name === table && (!column || parent.columns.includes(column)))
        fault('has-children', name, { table });
}

function dropTables(scope: Scope, cursor: Cursor): void {
  const { store } = scope;
  const mayLack = cursor.take('IF EXISTS');
  const names = cursor.list(() => cursor.tableName());
  const cascades = cursor.take('CASCADE|RESTRICT') === 'CASCADE' && scope.dialect === 'postgres';
  for (const name of names) {
    const folder = scope.folder(name, 'DROP');
    if (store.names(folder).includes(name.name)) store.drop(folder, name.name);
    else if (mayLack) scope.notice?.(`table "${name.name}" does not exist, skipping`);
    else fault('nothing-to-drop', fullName(name));
    for (const child of cascades ? store.children(folder) : [])
      store.put(folder, { ...child, keys: child.keys.filter(({ parent }) => parent?.name !== name.name) });
  }
  for (const name of names) spareParent(scope, scope.folder(name, 'DROP'), name.name);
}

function renameTable(scope: Scope, from: TableName, to: TableName): void {
  const { store } = scope;
  const { folder, table } = openTable(scope, from, 'DROP');
  store.put(freePlace(scope, to), { ...table, name: to.name });
  store.drop(folder, from.name);
  for (const child of store.children(folder)) {
    for (const { parent } of child.keys) if (parent?.name === from.name) parent.name = to.name;
    store.put(folder, child);
  }
}

function dropKey(table: Table, name: string): void {
  if (!table.keys.some((key) => key.name === name)) fault('no-key', name);
  table.keys = table.keys.filter((key) => key.name !== name);
}

function alterColumn(scope: Scope, cursor: Cursor, column: Column): void {
  const what = cursor.expect('TYPE|SET DEFAULT|DROP DEFAULT|SET NOT NULL|DROP NOT NULL');
  if (what === 'TYPE') column.type = readType(cursor, scope.dialect);
  else if (what.endsWith('NULL')) column.isRequired = what.startsWith('SET');
  else column.default = what === 'SET DEFAULT' ? cursor.until(',') : undefined;
}

function alteration(scope: Scope, cursor: Cursor, { folder, table }: Opened): void {
  const definition = new Definition(table, scope.dialect);
  const rename = (column: Column, name: string) => {
    if (name !== column.name) spareParent(scope, folder, table.name, column.name);
    for (const key of table.keys) key.columns = key.columns.map((each) => (each === column.name ? name : each));
    column.name = name;
  };
  const place = (column?: Column) => {
    const where = column && cursor.take('FIRST|AFTER');
    if (!where) return;
    table.columns = table.columns.filter((each) => each !== column);
    table.columns.splice(
      where === 'FIRST' ? 0 : table.columns.indexOf(definition.column(cursor.name())) + 1,
      0,
      column,
    );
  };
  if (cursor.take('DISABLE KEYS|ENABLE KEYS')) return;
  const verb = cursor.take('ADD|DROP|RENAME|ALTER|MODIFY|CHANGE');
  cursor.take('COLUMN');
  if (!verb) readOptions(cursor, table);
  else if (verb === 'ADD') place(definition.readElement(cursor));
  else if (verb === 'DROP' && cursor.take('PRIMARY KEY')) dropKey(table, 'PRIMARY');
  else if (verb === 'DROP' && cursor.take('INDEX|KEY|CONSTRAINT|FOREIGN KEY')) dropKey(table, cursor.name());
  else {
    const column = definition.column(verb === 'MODIFY' ? (cursor.token ?? cursor.fail()).text : cursor.name());
    if (verb === 'ALTER') alterColumn(scope, cursor, column);
    else if (verb === 'RENAME') rename(column, cursor.expect('TO') && cursor.name());
    else if (verb === 'DROP') {
      spareParent(scope, folder, table.name, column.name);
      table.columns = table.columns.filter((each) => each !== column);
      table.keys = table.keys.filter(({ columns }) => !columns.includes(column.name));
    } else {
      const next = definition.readColumn(cursor);
      rename(column, next.name);
      place(Object.assign(column, { isRequired: false, isStamped: false, default: undefined }, next));
    }
  }
}

function alterTable(scope: Scope, cursor: Cursor): void {
  cursor.take('ONLY');
  const name = cursor.tableName();
  const opened = openTable(scope, name, 'ALTER');
  const sources = [...opened.table.columns];
  const logging = scope.dialect === 'postgres' && cursor.take('SET UNLOGGED|SET LOGGED');
  if (logging) fault('unsupported', `ALTER TABLE ${logging}`);

  if (cursor.take('RENAME TO')) renameTable(scope, name, cursor.tableName());
  else {
    cursor.list(() => alteration(scope, cursor, opened));
    rebuild(scope, cursor, opened, sources);
  }
}

function createIndex(scope: Scope, cursor: Cursor, kind: 'index' | 'unique'): void {
  const name = cursor.sees('ON') ? undefined : cursor.name();
  cursor.expect('ON');
  const opened = openTable(scope, cursor.tableName(), 'INDEX');
  new Definition(opened.table, scope.dialect).addKey({ kind, columns: keyColumns(cursor) }, name);
  rebuild(scope, cursor, opened, opened.table.columns);
}

function dropIndex(scope: Scope, cursor: Cursor): void {
  const { store } = scope;
  const name = cursor.name();
  const search = (folder: string) =>
    store.names(folder).find((each) => store.table(folder, each)?.keys.some((key) => key.name === name)) ??
    fault('no-key', name);
  const { folder, table } = openTable(
    scope,
    cursor.take('ON') ? cursor.tableName() : { name: search(scope.folder({ name }, 'INDEX')) },
    'INDEX',
  );
  dropKey(table, name);
  store.put(folder, table);
}

function truncate(scope: Scope, cursor: Cursor): void {
  const isMysql = scope.dialect === 'mysql';
  cursor.take('TABLE');
  const { folder, table } = openTable(scope, cursor.tableName(), isMysql ? 'DROP' : 'TRUNCATE');
  spareParent(scope, folder, table.name);
  scope.store.put(folder, { ...table, rows: '[]', next: isMysql || cursor.take('RESTART IDENTITY') ? 1 : table.next });
}

const STATEMENTS: Readonly<Record<string, (scope: Scope, cursor: Cursor) => void>> = {
  'CREATE TABLE': createTable,
  'DROP TABLE': dropTables,
  'ALTER TABLE': alterTable,
  'CREATE INDEX': (scope, cursor) => createIndex(scope, cursor, 'index'),
  'CREATE UNIQUE INDEX': (scope, cursor) => createIndex(scope, cursor, 'unique'),
  'DROP INDEX': dropIndex,
  TRUNCATE: truncate,
  'RENAME TABLE': (scope, cursor) =>
    cursor.list(() => {
      const from = cursor.tableName();
      cursor.expect('TO');
      renameTable(scope, from, cursor.tableName());
    }),
};

/** Runs a statement that makes, changes or drops tables. It is tried last: whatever else comes here is refused. */
export function changeSchema(scope: Scope, cursor: Cursor): Result {
  const verb = cursor.take(Object.keys(STATEMENTS).join('|'));
  if (!verb) {
    const first = cursor.take('CREATE OR REPLACE|CREATE|DROP|ALTER');
    const known = cursor.take(
      first
        ? 'VIEW|TRIGGER|FUNCTION|PROCEDURE|EVENT|SEQUENCE|SCHEMA|EXTENSION|TYPE|ROLE|TEMPORARY|TEMP|UNLOGGED|TABLE|TABLESPACE|DATABASE|PUBLICATION|SUBSCRIPTION|DEFAULT PRIVILEGES'
        : 'EXPLAIN|CALL|DO|PREPARE|EXECUTE|SAVEPOINT|LOAD DATA|COPY|CHANGE MASTER|START SLAVE|STOP SLAVE|KILL|COMMENT|CHECK|OPTIMIZE|REPAIR|LOCK|RESET|PURGE|INSTALL|UNINSTALL|START REPLICA|STOP REPLICA|CHANGE REPLICATION',
    );
    return known ? fault('unsupported', `${first ?? ''} ${known}`.trim()) : cursor.fail();
  }
  entryOf(STATEMENTS, verb)?.(scope, cursor);
  cursor.end();
  return done(verb.replace('UNIQUE ', '').replace('TRUNCATE', 'TRUNCATE TABLE'));
}
