import { basisPrint } from '../../../classroom/grades/basis';
import { replacedResults } from '../../../classroom/grades/sitting-results';
import { withoutTimeRefusal } from '../../../classroom/roster/pending';
import { isChecked, type Submission, unchecked } from '../../../classroom/roster/submissions';
import { fingerprint } from '../../../engine/replay/fingerprint';
import { RELEASE } from '../../../kernel/release';
import type { ClassLab } from '../checkers';
import { SECRET } from '../live/secret';
import type { StoredLab, StoredRecord, StoredRow } from './database';
import { entriesIn } from './entry-store';
import { forgetGrades, withRecords } from './recorded-grades';
import { changeRecords, useRecords } from './records';

/** Each lab has a table of its own, so that this week's results don't mix with last week's. */
interface Table extends Pick<StoredLab, 'seconds' | 'regrade' | 'history'> {
  readonly lab: ClassLab | null;
}

const labKey = (id: string) => `lab/${id}`;
export const rowKey = (table: string, { source, text }: Submission) => `row/${table}/${source}/${fingerprint(text)}`;
const idOf = ({ lab }: Table) => lab?.id ?? '';
/** Everything besides a result itself that decides its grade. */
export const basisOf = ({ lab, regrade, history }: Table) => `${RELEASE} ${basisPrint(lab, regrade, history)}`;
/** The same without the release. */
export const printIn = (basis: string) => basis.slice(basis.indexOf(' ') + 1);
const allRecords = () => [...useRecords.getState().records.values()];
export const allRows = () => allRecords().filter((record) => 'table' in record);
const rowsOf = (id: string) => allRows().filter(({ table }) => table === id);

/** An outdated row is hidden rather than deleted, because other goals may rank it higher. */
export const isOutdated = (row: StoredRow, table?: Table): boolean =>
  row.isOutdated === true && table !== undefined && printIn(row.basis) === printIn(basisOf(table));

/** The labs that have rows, the last used first. */
export const storedLabs = (records = allRecords()): (StoredLab & { readonly rows: number })[] =>
  records
    .filter((record) => 'lab' in record)
    .map((stored) => ({
      ...stored,
      rows: records.filter(
        (record) => 'table' in record && record.table === stored.lab.id && !isOutdated(record, stored),
      ).length,
    }))
    .sort((a, b) => b.usedAt - a.usedAt);

export const tableOf = ({ table }: StoredRow, tables: readonly StoredLab[]) =>
  tables.find(({ lab }) => lab.id === table);

/** The rows that count. */
export const currentRows = (tables: readonly StoredLab[]): StoredRow[] =>
  allRows().filter((row) => !isOutdated(row, tableOf(row, tables)));

/** How many results a lab has. A sitting that was graded again is still one. */
export function countResults(table: StoredLab): number {
  const replaced = replacedResults(entriesIn());
  return rowsOf(table.lab.id).filter(
    (row) => !isOutdated(row, table) && !replaced.has(row.submission.label?.digest ?? ''),
  ).length;
}

/** A row's result with the grade that it has in this table, if that is known. */
function submissionIn(table: Table, { submission, basis }: StoredRow): Submission {
  const own = basis === basisOf(table) ? withoutTimeRefusal(submission) : unchecked(submission);
  return table.lab ? withRecords(own, { ...table, lab: table.lab }) : own;
}

export function currentSubmission(row: StoredRow, tables: readonly StoredLab[]): Submission {
  if (!row.submission.label) return withoutTimeRefusal(row.submission);

  const table = tableOf(row, tables);
  return table ? submissionIn(table, row) : unchecked(row.submission);
}

/** A table's rows. Checks that crashed have to be made again. */
export const storedSubmissions = (table: Table): Submission[] =>
  rowsOf(idOf(table))
    .filter((row) => !isOutdated(row, table))
    .map((row) => submissionIn(table, row))
    .map((submission) => (submission.refused?.reason === 'crash' ? unchecked(submission) : submission));

export const storedLab = (id: string): StoredLab | undefined => {
  const record = useRecords.getState().records.get(labKey(id));
  return record && 'lab' in record ? record : undefined;
};

export const storeLab = (stored: StoredLab): void => changeRecords(new Map([[labKey(stored.lab.id), stored]]));

/** Stores a table's lab and settings, and the rows that differ from `before`. */
export function storeTable(table: Table, submissions: readonly Submission[], before: readonly Submission[]): void {
  const { lab, seconds, regrade, history } = table;
  const id = idOf(table);
  const changes = new Map<string, StoredRecord | null>();
  for (const gone of before.filter((each) => !submissions.includes(each))) changes.set(rowKey(id, gone), null);
  if (submissions.length === 0 && before.length > 0)
    for (const hidden of rowsOf(id).filter((row) => isOutdated(row, table)))
      changes.set(rowKey(id, hidden.submission), null);
  for (const submission of submissions.filter((each) => !before.includes(each)))
    changes.set(rowKey(id, submission), { table: id, submission, basis: basisOf(table) });
  const stored = storedLab(id);
  const isStored = stored?.lab === lab && stored.seconds === seconds && basisOf(stored) === basisOf(table);
  if (lab && submissions.length > 0 && !isStored)
    changes.set(labKey(id), { lab, seconds, regrade, history, usedAt: Date.now() });
  changeRecords(changes);
  if (!SECRET && submissions.length < before.length) forgetGrades(before, submissions);
  dropUnusedLabs();
}

/** Moves to a lab's table the results that were added before any lab was chosen, or while the wrong one was. */
export function collectRows(id: string, previous?: string): void {
  // Looking at another table in the middle of grading doesn't mean that the wrong lab was chosen.
  const mistaken = rowsOf(id).length === 0 ? previous : undefined;
  const belongs = ({ table, submission }: StoredRow) =>
    table === '' || (submission.label ? submission.label.lab === id : table === mistaken && !isChecked(submission));
  const changes = new Map<string, StoredRecord | null>();
  for (const { table, submission } of allRows().filter((row) => row.table !== id && belongs(row))) {
    changes.set(rowKey(table, submission), null);
    changes.set(rowKey(id, submission), { table: id, submission: unchecked(submission), basis: '' });
  }
  changeRecords(changes);
}

/** An instructor's lab has its solutions, so it isn't kept longer than its rows. */
function dropUnusedLabs(): void {
  changeRecords(new Map(storedLabs().flatMap(({ lab, rows }) => (rows === 0 ? [[labKey(lab.id), null]] : []))));
}

export function clearTables(): void {
  changeRecords(new Map([...useRecords.getState().records.keys()].map((key) => [key, null])));
}
