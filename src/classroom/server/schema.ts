import { HELD_FOR } from '../grades/keys';
import { type Statement, StorageError } from './class-file';
import { ClassFileError } from './class-file-error';
import { newInvitation, newSecret } from './codes';
import type { ClassDatabase } from './tables';

/** "QRTC", which tells a class from other SQLite files. */
export const APPLICATION_ID = 0x51525443;
export const FORMAT = 5;

// Long values come last in each row, so that reading the other columns doesn't read them.
const SINCE_FORMAT_1 = `
  CREATE TABLE class (secret TEXT NOT NULL, invitation TEXT NOT NULL);
  CREATE TABLE students (id TEXT PRIMARY KEY, name TEXT NOT NULL, code TEXT NOT NULL, digest BLOB NOT NULL UNIQUE);
  CREATE TABLE results (
    number INTEGER PRIMARY KEY AUTOINCREMENT, student TEXT NOT NULL, lab TEXT NOT NULL, rank REAL,
    digest BLOB NOT NULL, size INTEGER NOT NULL, text TEXT NOT NULL, UNIQUE (student, digest));
  CREATE TABLE entries (version INTEGER PRIMARY KEY AUTOINCREMENT, key TEXT NOT NULL UNIQUE, value TEXT NOT NULL);
  PRAGMA application_id = ${APPLICATION_ID};`;

const SINCE_FORMAT_2 = `
  CREATE TABLE parts (
    student TEXT NOT NULL, kind TEXT NOT NULL, lab TEXT NOT NULL, device TEXT NOT NULL, sequence INTEGER NOT NULL,
    version INTEGER NOT NULL, summary TEXT, content BLOB NOT NULL, PRIMARY KEY (student, kind, lab, device));
  CREATE TABLE admissions (request TEXT PRIMARY KEY, student TEXT NOT NULL);
  PRAGMA user_version = 2;`;

const SINCE_FORMAT_3 = `
  CREATE TABLE sittings (id TEXT PRIMARY KEY, record TEXT NOT NULL);
  CREATE TABLE papers (digest TEXT PRIMARY KEY, paper TEXT NOT NULL);
  CREATE TABLE input (
    sitting TEXT NOT NULL, branch TEXT NOT NULL, first INTEGER NOT NULL, at INTEGER NOT NULL, entries TEXT NOT NULL,
    PRIMARY KEY (sitting, branch, first));
  CREATE TABLE exam_changes (id TEXT PRIMARY KEY, at INTEGER NOT NULL, change TEXT NOT NULL);
  CREATE TABLE held_results (
    student TEXT NOT NULL, lab TEXT NOT NULL, at INTEGER NOT NULL, digest BLOB NOT NULL, size INTEGER NOT NULL,
    text TEXT NOT NULL, UNIQUE (student, digest));
  CREATE TABLE earlier_work (lab TEXT NOT NULL, student TEXT NOT NULL, PRIMARY KEY (lab, student));
  PRAGMA user_version = 3;`;

// An earlier release would write without updating the checksum. A later format that adds a table must empty this one.
const SINCE_FORMAT_5 = `
  CREATE TABLE checksum (rows INTEGER NOT NULL, layout INTEGER NOT NULL);
  PRAGMA user_version = 5;`;

// Format 1 had one work file and one more recent run for each student. Its ranks counted the test, so they can't be compared.
const FROM_FORMAT_1 = `
  INSERT INTO parts SELECT student, 'work', '', 'format1', 1, 1, NULL, content FROM files WHERE kind = 'work';
  INSERT INTO parts SELECT student, 'run', '', 'format1', 2, 2, NULL, CAST('{"code":"' || content || '"}' AS BLOB)
    FROM files WHERE kind = 'cluster';
  DROP TABLE files;
  UPDATE results SET rank = -1 WHERE rank IS NOT NULL;`;

// An exam that is running in a browser goes on there. A part names its lab as ID@HASH, and a result as ID REVISION.
const FROM_FORMAT_2 = `
  INSERT INTO earlier_work
    SELECT substr(lab, 1, instr(lab || '@', '@') - 1), student FROM parts WHERE kind = 'run'
    UNION SELECT substr(lab, 1, instr(lab || ' ', ' ') - 1), student FROM results;`;

// The gradebook reads only entries, and those of format 3 don't name a held result's exam.
const FROM_FORMAT_3 = `
  REPLACE INTO entries (key, value) SELECT '${HELD_FOR}' || lower(hex(digest)), json_quote(lab) FROM held_results;`;

export function createClass(database: ClassDatabase): void {
  database.write([
    [SINCE_FORMAT_1],
    [SINCE_FORMAT_2],
    [SINCE_FORMAT_3],
    [SINCE_FORMAT_5],
    ['INSERT INTO class VALUES (?, ?)', newSecret(), newInvitation()],
  ]);
}

/** Only serving needs this. Grading reads every format, and leaves the file usable by the release that made it. Throws ClassFileError. */
export function upgradeClass(database: ClassDatabase): void {
  const format = Number(database.all('PRAGMA user_version')[0]?.user_version);
  if (format === FORMAT) return;

  const toFormat2: Statement[] = format === 1 ? [[SINCE_FORMAT_2], [FROM_FORMAT_1]] : [];
  const toFormat3: Statement[] = format <= 2 ? [[SINCE_FORMAT_3], [FROM_FORMAT_2]] : [];
  const toFormat4: Statement[] = format <= 3 ? [[FROM_FORMAT_3]] : [];
  try {
    database.write([...toFormat2, ...toFormat3, ...toFormat4, [SINCE_FORMAT_5]]);
  } catch (error) {
    throw error instanceof StorageError ? new ClassFileError(`can't upgrade the class file: ${error.message}`) : error;
  }
}
