import { closeSync, openSync, readSync, realpathSync } from 'node:fs';
import type { Database } from 'node-sqlite3-wasm';
import { ClassFileError } from './class-file-error';
import { randomCode } from './codes';
import { lockFile } from './file-lock';

/** "QRTC", which tells a class from other SQLite files. */
const APPLICATION_ID = 0x51525443;
const FORMAT = 1;

// Long values come last in each row, so that reading the other columns doesn't read them.
const SCHEMA = `
  CREATE TABLE class (secret TEXT NOT NULL, invitation TEXT NOT NULL);
  CREATE TABLE students (id TEXT PRIMARY KEY, name TEXT NOT NULL, code TEXT NOT NULL, digest BLOB NOT NULL UNIQUE);
  CREATE TABLE results (
    number INTEGER PRIMARY KEY AUTOINCREMENT, student TEXT NOT NULL, lab TEXT NOT NULL, rank REAL,
    digest BLOB NOT NULL, size INTEGER NOT NULL, text TEXT NOT NULL, UNIQUE (student, digest));
  CREATE TABLE files (
    student TEXT NOT NULL, kind TEXT NOT NULL, version INTEGER NOT NULL, content BLOB NOT NULL, PRIMARY KEY (student, kind));
  CREATE TABLE entries (version INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL UNIQUE, value TEXT NOT NULL);
  PRAGMA application_id = ${APPLICATION_ID};
  PRAGMA user_version = ${FORMAT};`;

export const isSqlite = (head: Buffer): boolean => head.toString('latin1', 0, 16) === 'SQLite format 3\0';

export interface ClassFile {
  readonly database: Database;
  close(): void;
}

/** Opens a class file for this process alone, and creates it if there is none. Throws ClassFileError. */
export async function openClassFile(name: string): Promise<ClassFile> {
  const { default: sqlite } = await import('node-sqlite3-wasm');
  let database: Database | undefined;
  let unlock = () => {};
  const close = () => {
    database?.close();
    unlock();
  };
  try {
    if (!isSqliteOrNew(name)) throw notAClass(name);
    const path = realpathSync(name);
    unlock = lockFile(path);
    database = new sqlite.Database(path);
    prepare(database, name);
    return { database, close };
  } catch (error) {
    close();
    if (error instanceof sqlite.SQLite3Error || (error instanceof Error && 'syscall' in error))
      throw new ClassFileError(`can't open ${name}: ${error.message}`);
    throw error;
  }
}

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

function prepare(database: Database, name: string): void {
  // WebAssembly has no shared memory for a write-ahead log, and in this mode SQLite needs none.
  database.exec('PRAGMA locking_mode = EXCLUSIVE');
  const isNew = database.get('SELECT 1 FROM sqlite_schema') === null;
  if (!isNew && database.get('PRAGMA application_id')?.application_id !== APPLICATION_ID) throw notAClass(name);
  if (Number(database.get('PRAGMA user_version')?.user_version) > FORMAT)
    throw new ClassFileError(`${name} needs a newer release of Quorate`);
  // A student is told that a result has arrived only when it is on the disk.
  database.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL');
  if (!isNew) return;
  database.exec(`BEGIN; ${SCHEMA}`);
  database.run('INSERT INTO class VALUES (?, ?)', [randomCode(26), randomCode(8)]);
  database.exec('COMMIT');
}
