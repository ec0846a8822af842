import { basisFor } from '../../../classroom/grades/basis';
import { isDue, needsRetry, retried } from '../../../classroom/roster/pending';
import { unchecked } from '../../../classroom/roster/submissions';
import { improves, isFullMarks } from '../../../lab/grading/grade';
import type { Score } from '../../../lab/grading/score';
import { Checker } from '../checkers';
import { FROM_SERVER } from '../live/secret';
import { setSubmissions, showFailure, showStoredRows, useClass } from '../state';
import { useView } from '../view';
import type { StoredLab, StoredRow } from './database';
import { entriesIn } from './entry-store';
import { readLabOf, unreadLabs } from './lab-reading';
import { isLeftToServer, recordGrade, useServerGrades } from './recorded-grades';
import { changeRecords, useRecords } from './records';
import { basisOf, currentRows, currentSubmission, rowKey, storedLab, storedLabs, tableOf } from './tables';

/** The sources of results that a student's page sent by itself begin with this. */
export const AUTOMATIC = `${FROM_SERVER}auto-`;

const checker = new Checker();
/** Retries have their own worker, so that an endless run holds up no new result. */
const retryChecker = new Checker();
let isRetrying = false;
/** A check that crashed is repeated once for each visit. */
const tried = new Set<string>();
let isRunning = false;
let isStale = false;

/** From now on, grades the results of every lab but the open one, which has its own workers. */
export function gradeInBackground(): void {
  useRecords.subscribe(wake);
  useView.subscribe(wake);
  useServerGrades.subscribe(wake);
  useClass.subscribe(wake);
  void wake();
}

async function wake(): Promise<void> {
  isStale = true;
  if (isRunning) return;
  isRunning = true;
  while (isStale) {
    isStale = false;
    // Lets the change that woke us finish.
    await Promise.resolve();
    for (const id of unreadLabs()) await readLabOf(id, checker).catch(showFailure);
    await gradeNext().catch(showFailure);
  }
  isRunning = false;
}

/** The newest comes first, because it may make a student's earlier automatic results unnecessary. */
async function gradeNext(): Promise<void> {
  const tables = storedLabs();
  hideOutdated(tables);
  const isWaiting = (row: StoredRow) => {
    const table = tableOf(row, tables);
    if (!table || row.table === useClass.getState().lab?.id) return false;

    const submission = currentSubmission(row, tables);
    if (submission.refused?.reason === 'crash') return !tried.has(rowKey(row.table, submission));
    return isDue(submission) && !isLeftToServer(submission, table);
  };
  const waiting = currentRows(tables).filter(isWaiting);
  const firstTry = waiting.findLast((row) => !currentSubmission(row, tables).pending);
  if (firstTry) return gradeRow(firstTry, checker);

  const retry = waiting.at(-1);
  if (retry && !isRetrying) retryRow(retry).then(wake, showFailure);
}

async function retryRow(row: StoredRow): Promise<void> {
  isRetrying = true;
  try {
    await gradeRow(row, retryChecker);
  } finally {
    retryChecker.end();
    isRetrying = false;
  }
}

/** Gives each pending result of every lab another, longer try. */
export function retryPending(): void {
  setSubmissions(useClass.getState().submissions.map(retried));

  const tables = storedLabs();
  const changes = new Map<string, StoredRow>();
  for (const row of currentRows(tables)) {
    const table = tableOf(row, tables);
    const submission = currentSubmission(row, tables);
    if (table && needsRetry(submission))
      changes.set(rowKey(row.table, submission), {
        table: row.table,
        submission: retried(submission),
        basis: basisOf(table),
      });
  }
  changeRecords(changes);
}

async function gradeRow(row: StoredRow, worker: Checker): Promise<void> {
  const table = storedLab(row.table);
  if (!table) return;
  const key = rowKey(row.table, row.submission);
  tried.add(key);
  const entries = entriesIn();
  const submission = await worker.grade(currentSubmission(row, [table]), table, entries);
  if (useRecords.getState().records.get(key) !== row) return;

  recordGrade(submission, row.table, basisFor(entries, table.lab, table.regrade));
  changeRecords(new Map([[key, { table: row.table, submission, basis: basisOf(table) }]]));
}

/** Keeps a lab's table short, and spares the replay of what came before full marks. */
function hideOutdated(tables: readonly StoredLab[]): void {
  const numberOf = ({ submission }: StoredRow) => Number(submission.source.slice(AUTOMATIC.length));
  const automatic = currentRows(tables).filter(({ submission }) => submission.source.startsWith(AUTOMATIC));
  const laterScores = new Map<string, Score>();
  const outdated = new Map<string, StoredRow>();
  for (const row of automatic.sort((a, b) => numberOf(b) - numberOf(a))) {
    const { label, verified } = currentSubmission(row, tables);
    const owner = `${row.table} ${label?.sender}`;
    const [table, later] = [tableOf(row, tables), laterScores.get(owner)];
    if (table && later && (verified ? !improves(verified.score, later) : isFullMarks(later))) {
      const hidden = { ...row, submission: unchecked(row.submission), basis: basisOf(table), isOutdated: true };
      outdated.set(rowKey(row.table, row.submission), hidden);
    } else if (verified) laterScores.set(owner, verified.score);
  }
  changeRecords(outdated);
  if (outdated.size > 0) showStoredRows();
}
