import { labs } from 'virtual:labs';
import { labInCourse } from '../../../classroom/gradebook/course-labs';
import { isDue, needsRetry, retried, withoutTimeRefusal } from '../../../classroom/roster/pending';
import { type Submission, unchecked } from '../../../classroom/roster/submissions';
import { RefusalError } from '../../../engine/class/refusal';
import { labPrint } from '../../../lab/format/files';
import { LabError } from '../../../lab/format/problem';
import { rankOf } from '../../../lab/grading/score';
import { Checker } from '../checkers';
import { reopenLab, setSubmissions, showFailure, showStoredRows, useClass } from '../state';
import { storedCourse } from './course';
import type { StoredLab, StoredRow } from './database';
import { changeRecords, useRecords } from './records';
import { allRows, basisOf, rowKey, storedLabs, storeLab } from './tables';

/** The sources of results that a student's page sent by itself begin with this. */
export const AUTOMATIC = 'class/auto-';

const OPEN_SECONDS = 60;
const checker = new Checker();
/** Retries have their own worker, so that an endless run holds up no new result. */
const retryChecker = new Checker();
let isRetrying = false;
/** What each table's lab was last read from in this tab, and whether that failed. */
const opened = new Map<string, { course: unknown; hasFailed?: boolean }>();
/** A check that crashed is repeated once for each visit. */
const tried = new Set<string>();
let isRunning = false;
let isStale = false;

/** From now on, grades the results of every lab but the open one, which has its own workers. */
export function gradeInBackground(): void {
  useRecords.subscribe(wake);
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
    for (const id of new Set(allRows().map(({ table }) => table))) await readLabOf(id).catch(showFailure);
    await gradeNext().catch(showFailure);
  }
  isRunning = false;
}

const tableOf = (id: string) => storedLabs().find(({ lab }) => lab.id === id);

/** The course's lab comes before one that was opened by hand. A built-in lab is read again, since an update may change it. */
async function readLabOf(id: string): Promise<void> {
  const [course, stored, last] = [storedCourse(), tableOf(id), opened.get(id)];
  if (last?.course === course && (stored || last.hasFailed)) return;
  opened.set(id, { course, hasFailed: true });
  const isBuiltIn = stored?.lab.isCourse !== false && labs.some((lab) => lab.id === id);
  const source = (await labInCourse(course, id)) ?? (isBuiltIn ? id : undefined);
  if (source === undefined) return;
  const { lab, problems } = await checker.ask(OPEN_SECONDS, 'open', source).catch((error: unknown) => {
    // On a busy computer, the next round tries again.
    if (error instanceof RefusalError && error.refused.reason === 'time') opened.delete(id);
    throw error;
  });
  if (!lab) throw new LabError(problems);
  opened.set(id, { course });
  if (stored && labPrint(stored.lab.files) === labPrint(lab.files)) return;
  const { seconds = useClass.getState().seconds, regrade = false, usedAt = 0 } = stored ?? {};
  storeLab({ lab, seconds, regrade, usedAt });
  if (useClass.getState().lab?.id === id) await reopenLab(lab);
}

/** A row's result, without a grade that other goals gave it. */
export function currentSubmission({ table, submission, basis }: StoredRow, tables: readonly StoredLab[]): Submission {
  const stored = tables.find(({ lab }) => lab.id === table);
  return !submission.label || (stored && basis === basisOf(stored))
    ? withoutTimeRefusal(submission)
    : unchecked(submission);
}

/** The newest comes first, because it may make a student's earlier automatic results unnecessary. */
async function gradeNext(): Promise<void> {
  const tables = storedLabs();
  dropOutdated(tables);
  const isWaiting = (row: StoredRow) =>
    row.table !== useClass.getState().lab?.id &&
    tables.some(({ lab }) => lab.id === row.table) &&
    (isDue(currentSubmission(row, tables)) ||
      (row.submission.refused?.reason === 'crash' && !tried.has(rowKey(row.table, row.submission))));
  const waiting = allRows().filter(isWaiting);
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
  const rows = allRows().filter(({ submission }) => needsRetry(submission));
  changeRecords(
    new Map(rows.map((row) => [rowKey(row.table, row.submission), { ...row, submission: retried(row.submission) }])),
  );
}

async function gradeRow(row: StoredRow, worker: Checker): Promise<void> {
  const table = tableOf(row.table);
  if (!table) return;
  const key = rowKey(row.table, row.submission);
  tried.add(key);
  const submission = await worker.grade(currentSubmission(row, [table]), table);
  if (useRecords.getState().records.get(key) === row)
    changeRecords(new Map([[key, { ...row, submission, basis: basisOf(table) }]]));
}

/** Keeps a lab's table short. The server's file keeps every result. */
function dropOutdated(tables: readonly StoredLab[]): void {
  const numberOf = ({ submission }: StoredRow) => Number(submission.source.slice(AUTOMATIC.length));
  const automatic = allRows().filter(({ submission }) => submission.source.startsWith(AUTOMATIC));
  const laterRanks = new Map<string, number>();
  const outdated = new Map<string, null>();
  for (const row of automatic.sort((a, b) => numberOf(b) - numberOf(a))) {
    const { label, verified } = currentSubmission(row, tables);
    const [owner, rank] = [`${row.table} ${label?.sender}`, verified ? rankOf(verified.score) : 0];
    if (rank <= (laterRanks.get(owner) ?? -1)) outdated.set(rowKey(row.table, row.submission), null);
    else if (verified) laterRanks.set(owner, rank);
  }
  changeRecords(outdated);
  if (outdated.size > 0) showStoredRows();
}
