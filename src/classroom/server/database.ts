import { closeSync, openSync, readSync, realpathSync, statSync } from 'node:fs';
import { AtomicDatabase, StorageError } from './atomic-database';
import { ClassFileError } from './class-file-error';
import { lockFile } from './file-lock';
import { APPLICATION_ID, createClass, FORMAT } from './schema';

export const isSqlite = (head: Buffer): boolean => head.toString('latin1', 0, 16) === 'SQLite format 3\0';

/** Opens a class file for this process alone, and creates it if there is none. Throws ClassFileError. */
export async function openClassFile(name: string): Promise<AtomicDatabase> {
  const { default: sqlite } = await import('node-sqlite3-wasm');
  let database: AtomicDatabase | undefined;
  try {
    if (!isSqliteOrNew(name)) throw notAClass(name);
    const path = realpathSync(name);
    database = new AtomicDatabase(path, (file) => new sqlite.Database(file), await lockFile(path));
    if (statSync(path).size === 0) createClass(database);
    else validate(database, name);
    // This moves the write-ahead log of a file from 0.12 into it.
    database.all('PRAGMA journal_mode = MEMORY');
    return database;
  } catch (error) {
    database?.close();
    if (error instanceof sqlite.SQLite3Error && error.message.includes('malformed')) throw damaged(name);
    if (
      error instanceof sqlite.SQLite3Error ||
      error instanceof StorageError ||
      (error instanceof Error && 'syscall' in error)
    )
      throw new ClassFileError(`can't open ${name}: ${error.message}`);
    throw error;
  }
}

const damaged = (name: string) =>
  new ClassFileError(
    `${name} is damaged or incomplete. If it is a copy, stop the server and copy it again, with any file beside it that ends in -wal or -recovery`,
  );

const lacksLog = (name: string) =>
  new ClassFileError(
    `${name} lacks its log. Quorate 0.12 kept the class in a second file, ending in -wal, until the server was stopped. Copy that file to ${name}-wal`,
  );

const notAClass = (name: string) =>
  new ClassFileError(`${name} is not a class file. To start a class, name a new file, such as class.db`);

function isSqliteOrNew(path: string): boolean {
  // It holds everybody's credentials, so only its owner may read it.
  const file = openSync(path, 'a+', 0o600);
  try {
    const head = Buffer.alloc(16);
    return readSync(file, head, 0, head.length, 0) === 0 || isSqlite(head);
  } finally {
    closeSync(file);
  }
}

function validate(database: AtomicDatabase, name: string): void {
  const pragma = (setting: string) => Object.values(database.all(`PRAGMA ${setting}`)[0] ?? {})[0];
  const isEmpty = database.all('SELECT 1 FROM sqlite_schema').length === 0;

  if (isEmpty && pragma('journal_mode') === 'wal') throw lacksLog(name);
  if (pragma('application_id') !== APPLICATION_ID) throw notAClass(name);
  if (Number(pragma('user_version')) > FORMAT) throw new ClassFileError(`${name} needs a newer release of Quorate`);
  if (pragma('quick_check') !== 'ok') throw damaged(name);
}
