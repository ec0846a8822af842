import { fault, SqlError } from './errors';
import { functionsOf } from './functions';
import { type Opened, openTable, type Scope } from './scope';
import { type Rows, Scratch, SqliteError, type Value } from './sqlite';
import { type Column, isUnique, type Key, type Table } from './table';
import { type Cursor, flattened, syntaxFault, type TableName } from './tokens';
import { identifier, originOf, Translator } from './translation';
import { converted, isNumeric, shown } from './types';

const names = (columns: readonly string[]) => columns.map(identifier).join(', ');

/** SQLite's complaints that the servers have words for. */
const COMPLAINTS = [
  [/^no such column: (?:excluded\.)?(.*)|has no column named (.*)/s, 'no-column'],
  [/^ambiguous column name: (.*)/s, 'ambiguous'],
  [/^no such function: (.*)|^wrong number of arguments to function (.*)\(/s, 'no-function'],
  [/values were supplied|values for \d+ columns|same number of terms/, 'value-count'],
  [/^CHECK constraint failed: (.*)/s, 'check'],
  [/^foreign key mismatch.* referencing "(.*)"/s, 'bad-reference'],
] as const;

/** A table, and the name by which a statement asked for it. */
export interface TableRead {
  readonly name: TableName;
  readonly table: Table;
}

/**
 * Where one statement is worked out: the tables that it names are read from their files into an empty SQLite, and those that it
 * changes are written back. Nothing stays behind, so a fork of the world has all there is.
 */
export class Workspace {
  /** By their names in SQLite. */
  readonly tables = new Map<string, Opened>();
  /** Row ids of what was written; `changed`: with another value than before. */
  readonly written = new Set<Value>();
  readonly changed = new Set<Value>();
  /** Rows that an INSERT has tried, and the first number that it has counted out. */
  tried = 0;
  insertId = 0;
  firstRead: TableRead | undefined;
  readonly #scratch: Scratch;
  readonly #schemas = new Set(['main']);
  #target: Table | undefined;
  #row: Value[] = [];

  private constructor(
    readonly scope: Scope,
    readonly statement: Cursor,
  ) {
    const { world } = scope.store;
    this.#scratch = new Scratch(world.epoch + world.now);
    for (const [name, work] of Object.entries(functionsOf(scope))) this.#scratch.define(name, work);
  }

  static use<T>(scope: Scope, statement: Cursor, work: (workspace: Workspace) => T): T {
    const workspace = new Workspace(scope, statement);
    try {
      return work(workspace);
    } finally {
      workspace.#scratch.close();
    }
  }

  /** Runs a translation. SQLite itself says which tables it misses. */
  run(sql: string, parameter?: string): Rows {
    for (;;) {
      try {
        return this.#scratch.run(sql, parameter);
      } catch (error) {
        if (!(error instanceof SqliteError)) throw error;
        const [, schema, name] = /^no such table: (?:(.+?)\.)?(.*)/s.exec(error.message) ?? [];
        if (name === undefined) this.#explain(error, sql);
        if (this.tables.has(this.#nameOf(schema, name))) fault('no-table', name);
        const at = flattened(this.statement.tokens).find(({ text }) => text === (schema ?? name))?.at;
        const opened = openTable(this.scope, { schema, name, at }, 'SELECT');
        this.firstRead ??= { name: { schema, name, at }, table: opened.table };
        this.load(opened, schema);
      }
    }
  }

  #nameOf(schema: string | undefined, name: string): string {
    return `${identifier(schema ?? 'main')}.${identifier(name)}`;
  }

  /** Gives the table's name in SQLite. */
  load(opened: Opened, schema?: string): string {
    const { table } = opened;
    const name = this.#nameOf(schema, table.name);
    if (this.tables.has(name)) return name;
    this.tables.set(name, opened);
    if (schema !== undefined && !this.#schemas.has(schema)) this.run("ATTACH ':memory:' AS ?", schema);
    this.#schemas.add(schema ?? 'main');
    const parts = [
      ...table.columns.map((column) => this.#column(column)),
      ...table.keys.flatMap((key) => this.#key(key)),
    ];
    this.run(`CREATE TABLE ${name} (${parts})`);
    this.fill(
      name,
      table.columns.map((column) => column.name),
      table.rows,
    );
    if (schema !== undefined) this.#loadNamesake(table.name);
    return name;
  }

  /** SQLite would take `other.t` for a plain `t` too. */
  #loadNamesake(name: string): void {
    const tokens = flattened(this.statement.tokens);
    const isNamed = tokens.some(({ key }, at) => {
      const first = tokens[at + 1]?.text === this.scope.schema && tokens[at + 2]?.key === '.' ? at + 3 : at + 1;
      return (key === 'FROM' || key === 'JOIN') && tokens[first]?.text === name && tokens[first + 1]?.key !== '.';
    });
    if (isNamed) this.load(openTable(this.scope, { name }, 'SELECT'));
  }

  /** `columns`: where each value of the rows goes; undefined: nowhere. */
  fill(name: string, columns: readonly (string | undefined)[], rows: string): void {
    const values = columns.flatMap((column, at) => (column === undefined ? [] : `value->>${at}`));
    if (rows !== '[]')
      this.run(
        `INSERT INTO ${name} (${names(columns.flatMap((column) => column ?? []))}) SELECT ${values} FROM json_each(?)`,
        rows,
      );
  }

  #column({ name, type, default: usual }: Column): string {
    const text = this.scope.dialect === 'mysql' ? 'TEXT COLLATE NOCASE' : 'TEXT';
    const affinity = type.kind === 'integer' || type.kind === 'boolean' ? 'INT' : isNumeric(type) ? 'REAL' : text;
    return `${identifier(name)} ${affinity}${usual === undefined ? '' : ` DEFAULT (${Translator.text(this.scope, usual)})`}`;
  }

  #key(key: Key): string[] {
    const { name, kind, columns, parent, clause = '' } = key;
    if (parent)
      return [
        `FOREIGN KEY (${names(columns)}) REFERENCES ${identifier(parent.name)} (${names(parent.columns)})${clause}`,
      ];
    if (kind === 'check') return [`CONSTRAINT ${identifier(name)} CHECK ${Translator.text(this.scope, clause)}`];
    return isUnique(key) ? [`UNIQUE (${names(columns)})`] : [];
  }

  /** Loads the table that is to be written, with triggers that hold each row to its types. */
  loadTarget(opened: Opened, schema?: string): string {
    const { table } = opened;
    const name = this.load(opened, schema);
    this.#target = table;
    this.#scratch.define('as tried', (isNew, ...row) => {
      this.#row = row;
      this.tried += Number(isNew);
      return null;
    });
    this.#scratch.define('as written', (id = null, isChanged) => {
      this.written.add(id);
      if (isChanged) this.changed.add(id);
      return null;
    });
    this.#scratch.define('as stored', (at, value = null, isNew) =>
      this.#stored(table, table.columns[Number(at)] as Column, value, !!isNew),
    );
    const columns = table.columns.map((column) => identifier(column.name));
    const differs = columns.map((column) => `new.${column} IS NOT old.${column} COLLATE BINARY`).join(' OR ');
    const own = identifier(table.name);
    // What a trigger writes itself is no news to the other one.
    let isSettling: Value = 0;
    this.#scratch.define('as settling', (now = isSettling) => {
      isSettling = now;
      return now;
    });
    for (const [isNew, verb] of ['UPDATE', 'INSERT'].entries()) {
      const settings = columns.map((column, at) => {
        const isStamped = !isNew && table.columns[at]?.isStamped;
        const value = isStamped ? `iif((${differs}) AND new.${column} IS old.${column}, now(), ${column})` : column;
        return `${column} = \`as stored\`(${at}, ${value}, ${isNew})`;
      });
      const trigger = (when: string, body: string) =>
        this.run(
          `CREATE TRIGGER ${this.#nameOf(schema, `${when} ${verb}`)} ${when} ${verb} ON ${own} WHEN NOT \`as settling\`() BEGIN ${body}; END`,
        );
      trigger('BEFORE', `SELECT \`as tried\`(${isNew}, ${columns.map((column) => `new.${column}`)})`);
      trigger(
        'AFTER',
        `SELECT \`as written\`(new._rowid_, ${isNew ? 0 : differs}), \`as settling\`(1); UPDATE ${own} SET ${settings} WHERE _rowid_ = new._rowid_; SELECT \`as settling\`(0)`,
      );
    }
    return name;
  }

  #stored(table: Table, column: Column, value: Value, isNew: boolean): Value {
    const isMysql = this.scope.dialect === 'mysql';
    if (column.isCounted && isNew && (value === null || (isMysql && value === 0n))) {
      this.insertId ||= table.next;
      this.#row[table.columns.indexOf(column)] = table.next;
      return converted(table.next++, column.type, column.name);
    }
    if (value === null && column.isRequired) fault('null', column.name, this.#failingRow());
    const kept = converted(value, column.type, column.name, { table: table.name, row: this.written.size });
    if (column.isCounted && isMysql) table.next = Math.max(table.next, Number(kept) + 1);
    return kept;
  }

  #failingRow() {
    const values = this.#row.map((value, at) => shown(value, this.#target?.columns[at]?.type) ?? 'null');
    return { table: this.#target?.name ?? '', values };
  }

  /** Loads the tables that foreign keys tie together, where the target is one of them, and has SQLite watch the keys. */
  loadRelatives({ folder, table }: Opened, schema?: string): string[] {
    const { store, checksForeignKeys } = this.scope;
    const ties = [table, ...store.children(folder)].flatMap(({ name, keys }) =>
      keys.flatMap(({ parent }) => (parent ? [name, parent.name] : [])),
    );
    if (!checksForeignKeys || !ties.includes(table.name)) return [];
    const others = [...new Set(ties)].filter((name) => name !== table.name);
    // To be loaded for a key's sake doesn't make a table readable.
    const words = flattened(this.statement.tokens);
    const reads = words.some(
      ({ key }, at) => key === 'SELECT' || (key === 'FROM' && at > 1) || (key === 'IN' && words[at + 1]?.key !== '('),
    );
    for (const name of others)
      if (reads && words.some(({ text }) => text.toLowerCase() === name.toLowerCase()))
        this.scope.folder({ schema, name }, 'SELECT');
    const loaded = others.map((name) =>
      this.load({ folder, table: store.table(folder, name) ?? fault('bad-reference', name) }, schema),
    );
    this.run('PRAGMA foreign_keys = ON');
    return loaded;
  }

  /** InnoDB keeps rows in the order of their primary key. */
  save(name: string): void {
    const { folder, table } = this.tables.get(name) as Opened;
    const primary = this.scope.dialect === 'mysql' && table.keys.find(({ kind }) => kind === 'primary');
    const row = `json_array(${names(table.columns.map((column) => column.name))})`;
    try {
      const { rows } = this.run(
        `SELECT json_group_array(${row}) FROM (SELECT * FROM ${name} ORDER BY ${primary ? names(primary.columns) : '_rowid_'})`,
      );
      this.scope.store.put(folder, { ...table, rows: String(rows[0]?.[0]) });
    } catch (error) {
      throw error instanceof SqlError && error.kind === 'full' ? new SqlError('full', table.name) : error;
    }
  }

  #explain({ message, offset }: SqliteError, translation: string): never {
    const { sql } = this.statement;
    const at = originOf(translation, offset);
    if (/syntax error$|^incomplete input|^unrecognized token/.test(message))
      syntaxFault(sql, at ?? sql.replace(/;$/, '').length);
    const row = this.#failingRow();
    const { keys = [], columns: all = [] } = this.#target ?? {};
    const about = ({ columns }: Key) => ({
      ...row,
      columns,
      values: columns.map((name) => row.values[all.findIndex((column) => column.name === name)] ?? ''),
    });
    for (const key of keys.filter(isUnique))
      if (message === `UNIQUE constraint failed: ${key.columns.map((name) => `${row.table}.${name}`).join(', ')}`)
        fault('duplicate', key.name, about(key));
    if (message.startsWith('FOREIGN KEY')) {
      const own = this.#row.length > 0 && keys.find(({ parent }) => parent);
      if (own) fault('no-parent', own.name, about(own));
      const other = [...this.tables.values()]
        .flatMap(({ table }) => table.keys)
        .find(({ parent }) => parent?.name === row.table);
      fault('has-children', other?.name, row);
    }
    for (const [pattern, kind] of COMPLAINTS) {
      const match = pattern.exec(message);
      if (match) fault(kind, match[1] ?? match[2], { ...row, at });
    }
    return fault('other', message);
  }
}
