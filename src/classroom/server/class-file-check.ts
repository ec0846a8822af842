/** Tells whether a class file is sound, without changing it or any file beside it. */

import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { Checksum } from './checksum';
import { LOCK_WAIT_MS, lacksRoom, SQLITE, sqliteCode } from './class-file';
import { APPLICATION_ID, FORMAT } from './schema';

const SQLITE_HEAD = 'SQLite format 3\0';
/** This byte of the header is 2 while the file uses a write-ahead log. */
const WRITE_VERSION_AT = 18;

export type Defect =
  'empty' | 'damaged' | 'lacksLog' | 'foreignLog' | 'foreignJournal' | 'twoVersions' | 'notAClass' | 'newer';

/** Also true of a file that is empty, or ends within its first bytes. */
export const beginsAsSqlite = (bytes: Buffer): boolean =>
  SQLITE_HEAD.startsWith(bytes.toString('latin1', 0, SQLITE_HEAD.length));

const hasContent = (path: string) => Boolean(statSync(path, { throwIfNoEntry: false })?.size);

const usesLog = (path: string) => headOf(path)[WRITE_VERSION_AT] === 2;

export function openToRead(path: string): DatabaseSync {
  const url = pathToFileURL(path);
  // No server has such a file open. SQLite would create a log for it, which fails in a read-only folder.
  if (usesLog(path) && !existsSync(`${path}-wal`)) url.search = 'immutable=1';

  const open = () => new DatabaseSync(url, { readOnly: true, timeout: LOCK_WAIT_MS });
  const database = open();
  if (!lacksRoomToRead(database)) return database;

  // SQLite then keeps the log's index in memory.
  database.close();
  url.search = 'readonly_shm=1';
  return open();
}

/** Reading a log needs an index of it on the disk. Any other error is left to the caller's queries. */
function lacksRoomToRead(database: DatabaseSync): boolean {
  try {
    database.exec('PRAGMA schema_version');
    return false;
  } catch (error) {
    if (!sqliteCode(error)) throw error;
    return lacksRoom(error);
  }
}

/** `source` has the class. A server of 1.4.0 or earlier that crashed may have left a torn file, and the whole class beside it. */
export function checkClassFile(path: string): { readonly source: string; readonly defect: Defect | null } {
  const defect = defectOf(path);
  const recovery = `${path}-recovery`;
  if (!existsSync(recovery) || defectOf(recovery)) return { source: path, defect };
  if (defect === 'damaged' || defect === 'empty') return { source: recovery, defect: null };

  // Without a checksum, a copy that was put back can't be told from a file that lacks part of a write.
  return { source: path, defect: defect ?? 'twoVersions' };
}

function defectOf(path: string): Defect | null {
  const head = headOf(path);
  if (head.length === 0) return 'empty';
  if (!beginsAsSqlite(head)) return 'notAClass';

  // SQLite applies a journal or log to whichever file has its name. Quorate writes no journal, and a stopped class uses no log.
  if (hasContent(`${path}-journal`)) return 'foreignJournal';
  if (hasContent(`${path}-wal`) && !usesLog(path)) return 'foreignLog';

  return defectOfContents(path);
}

function defectOfContents(path: string): Defect | null {
  const database = openToRead(path);
  const pragma = (setting: string) => Object.values(database.prepare(`PRAGMA ${setting}`).get() ?? {})[0];
  try {
    const hasTables = database.prepare('SELECT 1 FROM sqlite_schema').get() !== undefined;
    // SQLite fills a last page that was cut short with zeros.
    if (statSync(path).size % Number(pragma('page_size')) !== 0) return 'damaged';
    if (!hasTables && usesLog(path)) return 'lacksLog';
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
    const head = Buffer.alloc(WRITE_VERSION_AT + 1);
    return head.subarray(0, readSync(file, head));
  } finally {
    closeSync(file);
  }
}
