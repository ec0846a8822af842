import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { crc32 } from 'node:zlib';

/** What changes without a trigger: the tables' definitions, their counters and the format. */
const LAYOUT = `(SELECT sum(row_crc(name, sql)) FROM sqlite_schema)
  + (SELECT coalesce(sum(row_crc(name, seq)), 0) FROM sqlite_sequence)
  + (SELECT user_version FROM pragma_user_version)`;

const quoted = (name: unknown) => `"${String(name).replaceAll('"', '""')}"`;

/** Each value ends in a NUL, so that a byte can't pass from one to the next unnoticed. */
const rowCrc = (...values: SQLOutputValue[]) =>
  values.reduce<number>(
    (crc, value) => crc32('\0', crc32(value instanceof Uint8Array ? Buffer.from(value) : String(value), crc)),
    0,
  );

/**
 * SQLite checks a file's structure, but not what its rows say. The table `checksum` therefore has the sum of all rows' CRCs.
 * Triggers of this connection keep it current, so a write costs the same however large the file is.
 */
export class Checksum {
  readonly #database: DatabaseSync;

  constructor(database: DatabaseSync) {
    this.#database = database;
    database.function('row_crc', { varargs: true, deterministic: true }, rowCrc);
    // Otherwise REPLACE deletes a row without running its trigger.
    database.exec('PRAGMA recursive_triggers = ON; PRAGMA temp_store = MEMORY');
  }

  /** Reads the whole file. One that has no checksum yet passes. */
  matches(): boolean {
    if (!this.#hasTable()) return true;
    return !this.#database
      .prepare(`SELECT 1 FROM checksum WHERE (rows, layout) IS NOT (${this.#sum()}, ${LAYOUT})`)
      .get();
  }

  /** Call it before the first write. */
  follow(): void {
    if (!this.#hasTable()) return;

    for (const { table, crcOf } of this.#tables()) {
      const changes = { INSERT: crcOf('new'), DELETE: `-${crcOf('old')}`, UPDATE: `${crcOf('new')} - ${crcOf('old')}` };
      for (const [event, change] of Object.entries(changes)) {
        const trigger = `temp.${quoted(`${event} ${table}`)}`;
        this.#database.exec(`DROP TRIGGER IF EXISTS ${trigger};
          CREATE TRIGGER ${trigger} AFTER ${event} ON main.${table} BEGIN UPDATE checksum SET rows = rows + ${change}; END`);
      }
    }
  }

  /** Call it at the end of each transaction. After the table has been emptied, it sums up all rows again. */
  update(): void {
    if (!this.#hasTable()) return;
    if (this.#database.prepare(`UPDATE checksum SET layout = ${LAYOUT}`).run().changes) return;

    this.#database.exec(`INSERT INTO checksum VALUES (${this.#sum()}, ${LAYOUT})`);
    this.follow();
  }

  #hasTable(): boolean {
    return this.#database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'checksum'").get() !== undefined;
  }

  /** An expression in SQL. */
  #sum(): string {
    return this.#tables()
      .map(({ table, crcOf }) => `(SELECT coalesce(sum(${crcOf(table)}), 0) FROM ${table})`)
      .join(' + ');
  }

  #tables() {
    const names = this.#database.prepare(
      "SELECT name FROM sqlite_schema WHERE type = 'table' AND name != 'checksum' AND name NOT GLOB 'sqlite_*'",
    );
    const columnsOf = this.#database.prepare('SELECT name FROM pragma_table_info(?)');

    return names.all().map(({ name }) => {
      const columns = columnsOf.all(String(name)).map((column) => quoted(column.name));
      return { table: quoted(name), crcOf: (row: string) => `row_crc(${columns.map((each) => `${row}.${each}`)})` };
    });
  }
}
