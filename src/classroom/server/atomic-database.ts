import {
  closeSync,
  constants,
  copyFileSync,
  existsSync,
  fsyncSync,
  linkSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { dirname } from 'node:path';
import type { Database, JSValue } from 'node-sqlite3-wasm';
import { suppress } from '../../kernel/expected-errors';
import type { FileLock } from './file-lock';

export type Statement = readonly [sql: string, ...values: JSValue[]];

/** The disk is full or not writable. */
export class StorageError extends Error {}

const isSystemError = (error: unknown): error is Error => error instanceof Error && 'syscall' in error;

/**
 * An SQLite file that is complete at every instant, with no journal beside it.
 *
 * No journal mode gives that: each leaves a torn file if the process dies among its page writes. Native SQLite also can't see the
 * locks of the WebAssembly build, so a mere reader would roll back or delete a journal that is in use.
 *
 * A transaction therefore goes to a spare copy, which then replaces the file by a rename. The replaced file is the next spare, and
 * catches up by repeating that one transaction. So a write costs the same however large the file is.
 */
export class AtomicDatabase {
  readonly #path: string;
  readonly #spare: string;
  /** The replaced file's name during the exchange. */
  readonly #previous: string;
  /** The spare's name while the file is written in place. */
  readonly #recovery: string;
  readonly #open: (path: string) => Database;
  readonly #lock: FileLock;
  #reader: Database | undefined;
  /** What the spare lacks, as long as both files have this stamp. */
  #lag: { readonly statements: readonly Statement[]; readonly stamp: string } | undefined;

  /** The caller has locked the file, and `close` releases it. */
  constructor(path: string, open: (path: string) => Database, lock: FileLock) {
    this.#path = path;
    this.#spare = `${path}-spare`;
    this.#previous = `${path}-previous`;
    this.#recovery = `${path}-recovery`;
    this.#open = open;
    this.#lock = lock;
    this.#recover();
  }

  all(sql: string, values: JSValue[] = []): Record<string, unknown>[] {
    this.#reader ??= this.#connect(this.#path);
    return this.#reader.all(sql, values);
  }

  /** Returns once the transaction is on the disk. Its statements run twice, so they must be deterministic. Throws StorageError. */
  write(statements: readonly Statement[]): void {
    // Windows can't replace a file that is open.
    this.#closeReader();
    const lag = this.#lag;
    this.#lag = undefined;

    try {
      if (!this.#lock.isHeld()) throw new StorageError('this server has lost its lock, and must be stopped');

      this.#recover();
      const isInStep = lag?.stamp === this.#stamp();
      if (!isInStep) this.#renewSpare();
      this.#commit(this.#spare, [...(isInStep ? lag.statements : []), ...statements]);

      const isExchanged = this.#exchange();
      if (!isExchanged) this.#commitInPlace(statements);
      syncFolder(dirname(this.#path));
      this.#lag = { statements: isExchanged ? statements : [], stamp: this.#stamp() };
    } catch (error) {
      // The library gives SQLite's message, but not its code.
      if (isSystemError(error) || (error instanceof Error && /disk|readonly|(unable to|not) open/.test(error.message)))
        throw new StorageError(error.message);
      throw error;
    }
  }

  close(): void {
    try {
      this.#closeReader();
      if (this.#lock.isHeld()) for (const path of [this.#spare, this.#previous]) rmSync(path, { force: true });
    } finally {
      this.#lock.release();
    }
  }

  #connect(path: string): Database {
    // The library locks by making this folder, which outlives a crash.
    rmSync(`${path}.lock`, { recursive: true, force: true });
    const database = this.#open(path);
    // Without shared memory, only this mode can read a write-ahead log.
    database.exec('PRAGMA locking_mode = EXCLUSIVE');
    return database;
  }

  #closeReader(): void {
    this.#reader?.close();
    this.#reader = undefined;
  }

  #commit(path: string, statements: readonly Statement[]): void {
    const database = this.#connect(path);
    try {
      database.exec('PRAGMA journal_mode = MEMORY; PRAGMA synchronous = FULL; BEGIN');
      runAll(database, statements);
      database.exec('COMMIT');
    } finally {
      database.close();
    }
  }

  /** Changes when another program writes to either file, or deletes the spare. */
  #stamp(): string {
    return [this.#path, this.#spare]
      .map((path) => statSync(path, { throwIfNoEntry: false }))
      .map((stats) => `${stats?.size} ${stats?.mtimeMs}`)
      .join();
  }

  #renewSpare(): void {
    rmSync(this.#spare, { force: true });
    copyDurably(this.#path, this.#spare);
  }

  /** Returns false on a file system without hard links, for a file that is a mount point, and while Windows has a reader. */
  #exchange(): boolean {
    try {
      rmSync(this.#previous, { force: true });
      linkSync(this.#path, this.#previous);
      renameSync(this.#spare, this.#path);
    } catch (error) {
      if (isSystemError(error)) return false;
      throw error;
    }
    renameSync(this.#previous, this.#spare);
    return true;
  }

  #commitInPlace(statements: readonly Statement[]): void {
    renameSync(this.#spare, this.#recovery);
    syncFolder(dirname(this.#path));
    this.#commit(this.#path, statements);
    renameSync(this.#recovery, this.#spare);
  }

  /** Completes a write in place that was interrupted. */
  #recover(): void {
    if (!existsSync(this.#recovery)) return;
    copyDurably(this.#recovery, this.#path);
    rmSync(this.#recovery);
  }
}

/** A typing class repeats two statements hundreds of times in one transaction, so each is compiled only once. */
function runAll(database: Database, statements: readonly Statement[]): void {
  const compiled = new Map<string, ReturnType<Database['prepare']>>();
  try {
    for (const [sql, ...values] of statements) {
      if (values.length === 0) {
        database.exec(sql);
        continue;
      }

      const statement = compiled.get(sql) ?? database.prepare(sql);
      compiled.set(sql, statement);
      statement.run(values);
    }
  } finally {
    // Finalizing a statement that has failed throws its error again.
    for (const statement of compiled.values()) suppress(Error, () => statement.finalize());
  }
}

function copyDurably(from: string, to: string): void {
  copyFileSync(from, to, constants.COPYFILE_FICLONE);
  sync(to, 'r+');
}

/** Makes a rename outlast a power cut. Windows and some shared folders can't sync a folder. */
function syncFolder(path: string): void {
  try {
    sync(path, 'r');
  } catch (error) {
    if (!['EPERM', 'EISDIR', 'EINVAL', 'ENOTSUP'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

function sync(path: string, flags: string): void {
  const file = openSync(path, flags);
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
