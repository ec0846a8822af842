/** Opens and creates class files. */

import { copyFileSync, existsSync, rmSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import type { Language } from '../../text/translated';
import { Checksum } from './checksum';
import { ClassFile, type Connection, LOCK_WAIT_MS, lacksRoom, SQLITE, sqliteCode } from './class-file';
import { checkClassFile, openToRead } from './class-file-check';
import { ClassFileError } from './class-file-error';
import { classFileMessages } from './class-file-messages';
import { finalPath, replaceFile } from './replace-file';
import { createClass } from './schema';
import { beginLog, endLog } from './write-ahead-log';

/** It holds everybody's credentials, so only its owner may read it. */
const MODE = 0o600;

/**
 * Opens a class file for this process alone to write, and creates it if there is none. On a full disk it can be read, and
 * written once there is room. It and `close` throw ClassFileError.
 */
export function openClassFile(name: string, language: Language = 'en'): ClassFile {
  let lock: DatabaseSync | undefined;
  try {
    const path = finalPath(name);
    lock = new DatabaseSync(`${path}-lock`);
    // The system releases this lock after a crash. It is on a file of its own, so that `sqlite3` can read the class.
    lock.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');

    if (!existsSync(path)) replaceFile(path, newClass(), MODE);
    const source = soundSource(path, name, language);
    if (source !== path) {
      copyFileSync(source, path);
      rmSync(source);
    }

    const release = (end: () => void) => {
      try {
        end();
      } catch (error) {
        throw isOfStorage(error) ? new ClassFileError(classFileMessages[language].keptLog(name, error.message)) : error;
      } finally {
        lock?.close();
      }
    };
    return new ClassFile(connect(path, release));
  } catch (error) {
    lock?.close();
    throw explained(error, name, language);
  }
}

/** `release` runs the last work on the file, and gives up the lock. */
type Release = (end: () => void) => void;

function connect(path: string, release: Release): Connection {
  try {
    return connectToWrite(path, release);
  } catch (error) {
    if (!lacksRoom(error)) throw error;
    return connectToRead(path, release);
  }
}

function connectToWrite(path: string, release: Release): Connection {
  const writer = new DatabaseSync(path, { timeout: LOCK_WAIT_MS });
  try {
    beginLog(writer);
    const checksum = new Checksum(writer);
    checksum.follow();
    return { database: writer, checksum, close: () => release(() => endLog(writer, path)) };
  } catch (error) {
    writer.close();
    throw error;
  }
}

function connectToRead(path: string, release: Release): Connection {
  const reader = plainConnection(openToRead(path));
  const reopen = () => {
    // It is closed already if the last try could open nothing.
    if (reader.database.isOpen) reader.close();
    try {
      return connectToWrite(path, release);
    } catch (error) {
      // Another program's lock, for one, must not end the reading too.
      if (!isOfStorage(error)) throw error;
      return connectToRead(path, release);
    }
  };
  return { ...reader, close: () => release(reader.close), reopen };
}

const plainConnection = (database: DatabaseSync): Connection => ({
  database,
  checksum: new Checksum(database),
  close: () => database.close(),
});

/** Opens a class file as it is at this moment, and changes nothing. Throws ClassFileError. */
export function readClassFile(name: string, language: Language = 'en'): ClassFile {
  try {
    const database = openToRead(soundSource(finalPath(name), name, language));
    const file = new ClassFile(plainConnection(database));
    database.exec('BEGIN; SELECT 1 FROM class');
    return file;
  } catch (error) {
    throw explained(error, name, language);
  }
}

function soundSource(path: string, name: string, language: Language): string {
  const { source, defect } = checkClassFile(path);
  if (defect) throw new ClassFileError(classFileMessages[language][defect](name));
  return source;
}

const isOfStorage = (error: unknown): error is Error =>
  error instanceof Error && (sqliteCode(error) !== 0 || 'syscall' in error);

function explained(error: unknown, name: string, language: Language): unknown {
  const words = classFileMessages[language];
  if (sqliteCode(error) === SQLITE.busy) return new ClassFileError(words.inUse(name));
  return isOfStorage(error) ? new ClassFileError(words.cantOpen(name, error.message)) : error;
}

/** It is made in memory, so that a crash or a full disk leaves no half-made file, which would then be refused. */
function newClass(): Uint8Array {
  const database = new DatabaseSync(':memory:');
  try {
    createClass(new ClassFile(plainConnection(database)));
    return database.serialize();
  } finally {
    database.close();
  }
}
