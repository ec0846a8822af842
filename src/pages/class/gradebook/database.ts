import type { DBSchema } from 'idb';
import type { ResultCursor } from '../../../classroom/live/result-cursor';
import type { Submission } from '../../../classroom/roster/submissions';
import { connectDatabase } from '../../../engine/persistence/connection';
import type { Grading } from '../checkers';
import { DATABASE } from '../live/secret';

/** A lab that has rows, and how they are graded. */
export interface StoredLab extends Grading {
  /** In ms since 1970. */
  readonly usedAt: number;
}

export interface StoredRow {
  /** The id of the lab under which it is listed; empty if none was chosen yet. */
  readonly table: string;
  readonly submission: Submission;
  /** Identifies the goals that it was graded by. */
  readonly basis: string;
  /** By those goals, a later automatic result of the student is at least as good. */
  readonly isOutdated?: boolean;
}

/** One of the gradebook's `Entries`. */
export interface StoredEntry {
  readonly key: string;
  readonly value: string;
  readonly isOnServer: boolean;
}

export type StoredRecord = StoredLab | StoredRow | StoredEntry | ResultCursor;

/** New records by key; null deletes one. Each row is a record, so that two tabs never overwrite each other's rows. */
export type Changes = ReadonlyMap<string, StoredRecord | null>;

interface Schema extends DBSchema {
  records: { key: string; value: StoredRecord };
}

const withDatabase = connectDatabase<Schema>(DATABASE, 'records');

export const readRecords = (): Promise<Changes> =>
  withDatabase(async (database) => {
    const { store, done } = database.transaction('records');
    const [keys, records] = await Promise.all([store.getAllKeys(), store.getAll(), done]);
    return new Map(keys.map((key, at) => [key, records[at] ?? null]));
  });

export const writeRecords = (changes: Changes): Promise<void> =>
  withDatabase(async (database) => {
    const { store, done } = database.transaction('records', 'readwrite');
    const write = async () => {
      // Deletions come last, so that a row that moves to another table isn't lost when its copy is refused.
      await Promise.all([...changes].map(async ([key, record]) => record && store.put(record, key)));
      await Promise.all([...changes].map(async ([key, record]) => record ?? store.delete(key)));
    };
    await Promise.all([write(), done]);
  });
