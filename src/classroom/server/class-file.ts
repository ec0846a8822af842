import type { DatabaseSync, SQLInputValue, StatementSync } from 'node:sqlite';
import type { Checksum } from './checksum';

export type Statement = readonly [sql: string, ...values: SQLInputValue[]];

/** The disk is full or not writable, or another program keeps the file locked. */
export class StorageError extends Error {}

/** SQLite's primary result codes. */
export const SQLITE = { error: 1, busy: 5, readOnly: 8, io: 10, corrupt: 11, full: 13, cantOpen: 14, notADatabase: 26 };
const STORAGE_CODES = [SQLITE.busy, SQLITE.readOnly, SQLITE.io, SQLITE.full, SQLITE.cantOpen];

/** How long to wait for another program's lock. A reader holds none that a write needs. */
export const LOCK_WAIT_MS = 1_000;

/** 0 for an error that isn't SQLite's. */
export const sqliteCode = (error: unknown): number =>
  error instanceof Error && 'errcode' in error ? Number(error.errcode) & 0xff : 0;

/** A full disk gives either code, depending on which file can't grow. */
export const lacksRoom = (error: unknown): boolean => [SQLITE.io, SQLITE.full].includes(sqliteCode(error));

/** Node binds every number as a real, which SQLite would turn into the text "1.0". */
const bound = (values: readonly SQLInputValue[]) =>
  values.map((value) => (Number.isSafeInteger(value) ? BigInt(value as number) : value));

export interface Connection {
  readonly database: DatabaseSync;
  readonly checksum: Checksum;
  close(): void;
  /** Set while a full disk allows only reading. It closes this connection, and tries again for one that can write. */
  readonly reopen?: () => Connection;
}

/** An open class file. */
export class ClassFile {
  #connection: Connection;

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  get #database(): DatabaseSync {
    return this.#connection.database;
  }

  all(sql: string, values: SQLInputValue[] = []): Record<string, unknown>[] {
    return this.#database
      .prepare(sql)
      .all(...bound(values))
      .map((row) => ({ ...row }));
  }

  /** Returns once the transaction is on the disk. Throws StorageError. */
  write(statements: readonly Statement[]): void {
    try {
      this.#connection = this.#connection.reopen?.() ?? this.#connection;
      this.#database.exec('BEGIN IMMEDIATE');
      this.#run(statements);
      this.#connection.checksum.update();
      this.#database.exec('COMMIT');
    } catch (error) {
      if (this.#database.isOpen && this.#database.isTransaction) this.#database.exec('ROLLBACK');
      throw STORAGE_CODES.includes(sqliteCode(error)) ? new StorageError((error as Error).message) : error;
    }
  }

  close(): void {
    if (this.#database.isOpen) this.#connection.close();
  }

  /** A typing class repeats two statements hundreds of times in one transaction, so each is compiled only once. */
  #run(statements: readonly Statement[]): void {
    const compiled = new Map<string, StatementSync>();
    for (const [sql, ...values] of statements) {
      if (values.length === 0) {
        this.#database.exec(sql);
        continue;
      }

      const statement = compiled.get(sql) ?? this.#database.prepare(sql);
      compiled.set(sql, statement);
      statement.run(...bound(values));
    }
  }
}
