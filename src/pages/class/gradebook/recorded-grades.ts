import { create } from 'zustand';
import { type Basis, basisFor, basisPrint } from '../../../classroom/grades/basis';
import { GradeRecords, isConclusive, recordEntry } from '../../../classroom/grades/grade-records';
import { GRADED_THROUGH } from '../../../classroom/grades/keys';
import type { Submission } from '../../../classroom/roster/submissions';
import type { Grading } from '../checkers';
import { isFromServer } from '../live/secret';
import type { StoredRecord } from './database';
import { entriesIn, recordKey, storedEntry, storeEntries } from './entry-store';
import { changeRecords, useRecords } from './records';

const index = new GradeRecords();
const bases = new Map<string, Basis>();
let indexed: ReadonlyMap<string, StoredRecord> = new Map();

/** The grade records among this browser's entries. */
export function gradeRecords(): GradeRecords {
  const { records } = useRecords.getState();
  if (records === indexed) return index;

  for (const [key, record] of indexed) if ('value' in record && !records.has(key)) index.set(record.key, '');
  for (const [key, record] of records)
    if ('value' in record && record !== indexed.get(key)) index.set(record.key, record.value);
  indexed = records;
  bases.clear();
  return index;
}

/** A row's result with the outcome that counts. Any outcome that it has must be of this release and this table. */
export function withRecords(submission: Submission, { lab, regrade, history }: Grading): Submission {
  if (submission.label?.lab !== lab.id) return submission;

  const records = gradeRecords();
  const print = basisPrint(lab, regrade, history);
  // A table follows a change of the entries only once its lab has been read again.
  const basis = bases.get(print) ?? { ...basisFor(entriesIn(), lab, regrade), print };
  bases.set(print, basis);
  return records.applyTo(submission, basis);
}

/** Keeps what a replay for the lab `id` has shown. */
export function recordGrade(replayed: Submission, id: string, basis: Basis): void {
  const { label } = replayed;
  if (!label?.digest || label.lab !== id || !isConclusive(replayed)) return;

  const entry = recordEntry(label.digest, replayed, basis);
  if (!storedEntry(entry[0])?.value) storeEntries([entry]);
}

/** A record has the student's commands, so it is deleted with its result. */
export function forgetGrades(removed: readonly Submission[], kept: readonly Submission[]): void {
  const digests = new Set(kept.map(({ label }) => label?.digest));
  const keys = removed.flatMap(({ label }) =>
    label?.digest && !digests.has(label.digest) ? gradeRecords().keysOf(label.digest) : [],
  );
  changeRecords(new Map(keys.map((key) => [recordKey(key), null])));
}

/** Whether a class server answers, and can store grades. */
export const useServerGrades = create<boolean>()(() => false);

/** The page doesn't repeat a replay that the server is about to make. */
export function isLeftToServer(submission: Submission, table: Grading): boolean {
  const { source, text, label, pending } = submission;
  if (!useServerGrades.getState() || !isFromServer(source)) return false;
  if (pending) return Boolean(withRecords({ source, text, label }, table).pending?.retries);
  return Number(source.replace(/\D/g, '')) > Number(storedEntry(GRADED_THROUGH)?.value ?? 0);
}
