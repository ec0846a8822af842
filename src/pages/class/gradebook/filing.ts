import { type Submission, unchecked } from '../../../classroom/roster/submissions';
import { requestPersistence } from '../../shared/storage/eviction';
import { Checker } from '../checkers';
import { showStoredRows } from '../state';
import type { StoredRecord, StoredRow } from './database';
import { changeRecords, useRecords } from './records';
import { allRows, rowKey } from './tables';

/** The table of files that name no lab. No lab can have this id. */
const UNREADABLE = '?';

const READ_SECONDS = 60;
const reader = new Checker();
let reading: Promise<unknown> = Promise.resolve();
const unfiled = new Set<readonly Submission[]>();

/** The results that are still being read, and are in no table yet. */
export const unfiledResults = (): Submission[] => [...unfiled].flat();

/** The worker takes one request at a time. Rejects with RefusalError. */
function labelOf(text: string) {
  const answer = reading.then(() => reader.ask(READ_SECONDS, 'label', text));
  reading = answer.catch(() => {});
  return answer;
}

async function filed(submission: Submission): Promise<StoredRow> {
  const labelled = await labelOf(submission.text);
  return {
    table: ('label' in labelled && labelled.label.lab) || UNREADABLE,
    submission: { ...unchecked(submission), ...labelled },
    basis: '',
  };
}

/** Puts each result into the table of its own lab. They take the place of the `replaced` rows. */
export async function fileResults(
  submissions: readonly Submission[],
  replaced: readonly StoredRow[] = [],
): Promise<void> {
  const changes = new Map<string, StoredRecord | null>(
    replaced.map((row) => [rowKey(row.table, row.submission), null]),
  );
  unfiled.add(submissions);
  const rows = await Promise.all(submissions.map(filed)).finally(() => unfiled.delete(submissions));
  for (const row of rows) {
    const key = rowKey(row.table, row.submission);
    if (!useRecords.getState().records.has(key)) changes.set(key, row);
    else if (changes.get(key) === null) changes.delete(key);
  }
  changeRecords(changes);
  showStoredRows();
  if (submissions.length > 0) void requestPersistence();
}

/** The results that were added while no lab, or another one, was open. */
export const strayRows = (): StoredRow[] =>
  allRows().filter(
    ({ table, submission: { label } }) => table === '' || (label && (label.lab || UNREADABLE) !== table),
  );

export async function fileStrayResults(): Promise<void> {
  const stray = strayRows();
  if (stray.length > 0)
    await fileResults(
      stray.map(({ submission }) => submission),
      stray,
    );
}

export const removeRows = (rows: readonly StoredRow[]): Promise<void> => fileResults([], rows);
