import { fault } from '../sql/errors';
import { isLike } from '../sql/functions';
import { openTable } from '../sql/scope';
import { type Column, type Key, listing, type Result, type Table } from '../sql/table';
import type { Cursor } from '../sql/tokens';
import { identifier } from '../sql/translation';
import { showGrants } from './grants';
import type { Session } from './session';

const KEYS = { primary: 'PRI', unique: 'UNI', index: 'MUL', foreign: 'MUL', check: '' };
const NOW = 'current_timestamp()';

const defaultOf = (column: Column) => column.default?.replace(/^(now|current_timestamp)(\(\))?$/i, NOW);

function keyText({ name, kind, columns, parent, clause }: Key): string {
  const list = `(${columns.map(identifier)})`;
  if (parent)
    return `CONSTRAINT ${identifier(name)} FOREIGN KEY ${list} REFERENCES ${identifier(parent.name)} (${parent.columns.map(identifier)})${clause}`;
  if (kind === 'check') return `CONSTRAINT ${identifier(name)} CHECK ${clause}`;
  return kind === 'primary'
    ? `PRIMARY KEY ${list}`
    : `${kind === 'unique' ? 'UNIQUE ' : ''}KEY ${identifier(name)} ${list}`;
}

function createText({ name, columns, keys, next }: Table): string {
  const lines = columns.map((column) => {
    const { type, isRequired, isCounted, isStamped } = column;
    const usual = defaultOf(column) ?? (isRequired ? '' : 'NULL');
    return [
      identifier(column.name),
      type.name,
      isRequired && 'NOT NULL',
      usual && `DEFAULT ${usual}`,
      isStamped && `ON UPDATE ${NOW}`,
      isCounted && 'AUTO_INCREMENT',
    ]
      .filter(Boolean)
      .join(' ');
  });
  const body = [...lines, ...keys.map(keyText)].join(',\n  ');
  return `CREATE TABLE ${identifier(name)} (\n  ${body}\n) ENGINE=InnoDB${next > 1 ? ` AUTO_INCREMENT=${next}` : ''} DEFAULT CHARSET=utf8mb4`;
}

export function describe(session: Session, cursor: Cursor): Result {
  const { columns, keys } = openTable(session, cursor.tableName(), 'SELECT').table;
  const rows = columns.map((column) => {
    const { name, type, isRequired, isCounted, isStamped } = column;
    const key = keys.find((each) => (each.kind === 'primary' ? each.columns.includes(name) : each.columns[0] === name));
    const extra = isCounted ? 'auto_increment' : isStamped ? `on update ${NOW}` : '';
    return [
      name,
      type.name,
      isRequired ? 'NO' : 'YES',
      key ? KEYS[key.kind] : '',
      defaultOf(column)?.replace(/^'(.*)'$/s, '$1') ?? null,
      extra,
    ];
  });
  return listing(['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'], rows);
}

/** A list that LIKE may narrow. */
function narrowed(cursor: Cursor, headings: string[], rows: string[][]): Result {
  if (cursor.sees('WHERE')) fault('unsupported', 'SHOW ... WHERE');
  if (!cursor.take('LIKE')) return listing(headings, rows);
  const { text } = cursor.next('string');
  return listing(
    headings.length === 1 ? [`${headings} (${text})`] : headings,
    rows.filter(([name = '']) => isLike(name.toLowerCase(), text.toLowerCase())),
  );
}

function statusOf({ store: { world, machine }, server }: Session): string[][] {
  const uptime = Math.floor((world.now - (machine.processes[server.pid]?.startedAt ?? 0)) / 1000);
  return Object.entries({ Connections: server.connections, Questions: server.questions, Uptime: uptime }).map((row) =>
    row.map(String),
  );
}

export function show(session: Session, cursor: Cursor): Result {
  cursor.take('GLOBAL|SESSION');
  if (cursor.take('DATABASES|SCHEMAS'))
    return narrowed(
      cursor,
      ['Database'],
      session.databases().map((name) => [name]),
    );
  if (cursor.take('TABLES')) {
    const database = session.database(cursor.take('FROM|IN') && cursor.name());
    return narrowed(
      cursor,
      [`Tables_in_${database}`],
      session.tables(database).map((name) => [name]),
    );
  }
  if (cursor.take('COLUMNS FROM|COLUMNS IN|FIELDS FROM')) return describe(session, cursor);
  if (cursor.take('CREATE TABLE')) {
    const { table } = openTable(session, cursor.tableName(), 'SELECT');
    return listing(['Table', 'Create Table'], [[table.name, createText(table)]]);
  }
  if (cursor.take('CREATE DATABASE')) {
    const name = session.database(cursor.name());
    return listing(
      ['Database', 'Create Database'],
      [[name, `CREATE DATABASE ${identifier(name)} /*!40100 DEFAULT CHARACTER SET utf8mb4 */`]],
    );
  }
  if (cursor.take('GRANTS')) return showGrants(session, cursor);
  if (cursor.take('VARIABLES'))
    return narrowed(cursor, ['Variable_name', 'Value'], Object.entries(session.settings).sort());
  if (cursor.take('STATUS')) return narrowed(cursor, ['Variable_name', 'Value'], statusOf(session));
  if (cursor.take('PROCESSLIST|FULL PROCESSLIST')) {
    const { id, client, database } = session.state;
    return listing(
      ['Id', 'User', 'Host', 'db', 'Command', 'Time', 'State', 'Info'],
      [[String(id), client.User, client.Host, database, 'Query', '0', 'starting', cursor.sql]],
    );
  }
  // Nothing is replicated, and what would be a warning is an error or nothing.
  if (cursor.take('WARNINGS|MASTER STATUS|SLAVE STATUS|REPLICA STATUS')) return listing(['Message'], []);
  return fault(
    'unsupported',
    `SHOW ${cursor.expect('ENGINES|ENGINE|INDEX|INDEXES|KEYS|TABLE STATUS|FULL|PLUGINS|TRIGGERS|BINARY LOGS|PRIVILEGES|COLLATION')}`,
  );
}
