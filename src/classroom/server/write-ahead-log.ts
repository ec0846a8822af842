/** While a class is served, its writes go through SQLite's write-ahead log, so that no reader can hold them up. */

import { rmSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { sqliteCode } from './class-file';
import { replaceFile } from './replace-file';

/** Changing to or from this mode writes no journal that a crash could leave behind. It changes only the file's header. */
const WITHOUT_LOG = 'PRAGMA journal_mode = MEMORY';

/** Each commit is then copied into the file itself, as far as no reader still needs the older pages. */
export function beginLog(database: DatabaseSync): void {
  if (database.prepare('PRAGMA journal_mode').get()?.journal_mode !== 'wal') database.exec(WITHOUT_LOG);
  database.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA wal_autocheckpoint = 1');
  // It takes in what a crash has left in the log.
  database.exec('PRAGMA wal_checkpoint(PASSIVE)');
}

/** Closes the database, and leaves the whole class in the one file. If it throws, the log is still needed. */
export function endLog(database: DatabaseSync, path: string): void {
  let whole: Uint8Array | undefined;
  try {
    const pages = database.prepare('PRAGMA wal_checkpoint(PASSIVE)').get();
    if (pages?.checkpointed === pages?.log) markAsStopped(database);
    else whole = database.serialize();
  } finally {
    database.close();
  }
  if (!whole) return;

  // A reader is in the middle of a query. It keeps the file that it has opened, and a new one takes the name.
  replaceFile(path, whole);
  for (const ending of ['-wal', '-shm']) rmSync(path + ending, { force: true });
}

/** A log that is later found beside this file, or beside a copy of it, is then known to be another file's. */
function markAsStopped(database: DatabaseSync): void {
  try {
    database.exec(WITHOUT_LOG);
  } catch (error) {
    // Another program has the file open. It is complete all the same.
    if (!sqliteCode(error)) throw error;
  }
}
