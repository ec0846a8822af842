/** Opens, checks and creates class files. */

import { closeSync, copyFileSync, existsSync, openSync, readSync, rmSync, statSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import type { Language } from '../../text/translated';
import { Checksum } from './checksum';
import { ClassFile, SQLITE, sqliteCode } from './class-file';
import { ClassFileError } from './class-file-error';
import { classFileMessages } from './class-file-messages';
import { finalPath, replaceFile } from './replace-file';
import { APPLICATION_ID, createClass, FORMAT } from './schema';

const SQLITE_HEAD = 'SQLite format 3\0';
/** How long a write waits for a reader such as `sqlite3`. The server answers nobody meanwhile. */
const READER_WAIT_MS = 1_000;
/** It holds everybody's credentials, so only its owner may read it. */
const MODE = 0o600;

type Defect = 'empty' | 'damaged' | 'lacksLog' | 'notAClass' | 'newer';

/** Also true of a file that is empty, or ends within its first bytes. */
export const beginsAsSqlite = (bytes: Buffer): boolean =>
  SQLITE_HEAD.startsWith(bytes.toString('latin1', 0, SQLITE_HEAD.length));

/** Opens a class file for this process alone, and creates it if there is none. Throws ClassFileError. */
export function openClassFile(name: string, language: Language = 'en'): ClassFile {
  const words = classFileMessages[language];
  let lock: DatabaseSync | undefined;
  let database: DatabaseSync | undefined;
  try {
    const path = finalPath(name);
    lock = new DatabaseSync(`${path}-lock`);
    // The system releases this lock after a crash. It is on a file of its own, so that `sqlite3` can read the class.
    lock.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');

    completeInterruptedWrite(path);
    if (!existsSync(path)) replaceFile(path, newClass(), MODE);
    const defect = defectOf(path);
    if (defect) throw new ClassFileError(words[defect](name));

    database = new DatabaseSync(path, { timeout: READER_WAIT_MS });
    // Without a write-ahead log, the one file is complete after each write. This also takes in the log of a file from 0.12.
    database.exec('PRAGMA journal_mode = DELETE; PRAGMA synchronous = EXTRA');
    const checksum = new Checksum(database);
    checksum.follow();
    return new ClassFile(database, checksum, () => lock?.close());
  } catch (error) {
    database?.close();
    lock?.close();
    if (sqliteCode(error) === SQLITE.busy) throw new ClassFileError(words.inUse(name));
    if (error instanceof Error && (sqliteCode(error) || 'syscall' in error))
      throw new ClassFileError(words.cantOpen(name, error.message));
    throw error;
  }
}

/** It is made in memory, so that a crash or a full disk leaves no half-made file, which would then be refused. */
function newClass(): Uint8Array {
  const database = new DatabaseSync(':memory:');
  try {
    createClass(new ClassFile(database, new Checksum(database)));
    return database.serialize();
  } finally {
    database.close();
  }
}

/** A server of 1.4.0 or earlier that crashed may have left a torn file, and the whole class beside it. */
function completeInterruptedWrite(path: string): void {
  const whole = `${path}-recovery`;
  if (!existsSync(whole) || defectOf(whole)) return;

  copyFileSync(whole, path);
  rmSync(whole);
}

function defectOf(path: string): Defect | null {
  const head = headOf(path);
  if (head.length === 0) return 'empty';
  if (!beginsAsSqlite(head)) return 'notAClass';

  // Closing would move a write-ahead log into a damaged file. A crash's journal, however, must be rolled back.
  const database = new DatabaseSync(path, { readOnly: existsSync(`${path}-wal`), timeout: READER_WAIT_MS });
  const pragma = (setting: string) => Object.values(database.prepare(`PRAGMA ${setting}`).get() ?? {})[0];
  try {
    const hasTables = database.prepare('SELECT 1 FROM sqlite_schema').get() !== undefined;
    // SQLite fills a last page that was cut short with zeros.
    if (statSync(path).size % Number(pragma('page_size')) !== 0) return 'damaged';
    if (!hasTables && pragma('journal_mode') === 'wal') return 'lacksLog';
    if (pragma('application_id') !== APPLICATION_ID) return 'notAClass';
    if (Number(pragma('user_version')) > FORMAT) return 'newer';
    return pragma('integrity_check') === 'ok' && new Checksum(database).matches() ? null : 'damaged';
  } catch (error) {
    // A damaged definition makes a sound query fail, and a damaged number may be too large for JavaScript.
    const isDamage = [SQLITE.error, SQLITE.corrupt, SQLITE.notADatabase].includes(sqliteCode(error));
    if (isDamage || error instanceof RangeError) return 'damaged';
    throw error;
  } finally {
    database.close();
  }
}

function headOf(path: string): Buffer {
  const file = openSync(path, 'r');
  try {
    const head = Buffer.alloc(SQLITE_HEAD.length);
    return head.subarray(0, readSync(file, head));
  } finally {
    closeSync(file);
  }
}
