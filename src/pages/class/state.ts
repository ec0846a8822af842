import { create } from 'zustand';
import { COURSE } from '../../classroom/gradebook/entries';
import { regradeEntry } from '../../classroom/gradebook/kept-labs';
import { basisFor } from '../../classroom/grades/basis';
import { DEFAULT_LIMIT_SECONDS, isDue, retried } from '../../classroom/roster/pending';
import { isChecked, type Submission } from '../../classroom/roster/submissions';
import { type Refusal, RefusalError } from '../../engine/class/refusal';
import type { LabSummary } from '../../engine/ports';
import type { LabFiles } from '../../lab/format/files';
import { LabError, type Problem } from '../../lab/format/problem';
import { errorText } from '../shared/error-text';
import { requestPersistence } from '../shared/storage/eviction';
import { askOnce, Checker, type ClassLab } from './checkers';
import { entriesIn, storeEntries } from './gradebook/entry-store';
import { isLeftToServer, recordGrade, withRecords } from './gradebook/recorded-grades';
import { noteOpened, noteUsed, tableFor } from './gradebook/revisions';
import { clearTables, collectRows, storedLab, storedSubmissions, storeTable } from './gradebook/tables';
import { useView } from './view';

interface ClassState {
  readonly course: readonly LabSummary[];
  readonly lab: ClassLab | null;
  readonly opening: boolean;
  /** Why the last lab could not be opened. */
  readonly problems: readonly Problem[];
  readonly failure: Refusal | null;
  readonly submissions: readonly Submission[];
  /** The submissions being checked, and their workers. */
  readonly busy: ReadonlyMap<Submission, Checker>;
  readonly stopped: boolean;
  /** Time limit for each submission. */
  readonly seconds: number;
  /** Results made for another revision of the lab are graded by the open one. */
  readonly regrade: boolean;
  readonly history?: string;
  /** Another revision was opened, and the course's is shown instead. */
  readonly isOverruled?: boolean;
}

export const useClass = create<ClassState>()(() => ({
  course: [],
  lab: null,
  opening: false,
  problems: [],
  failure: null,
  submissions: [],
  busy: new Map(),
  stopped: false,
  seconds: DEFAULT_LIMIT_SECONDS,
  regrade: false,
}));

const { getState: get, setState: set } = useClass;

/** Limited because each worker keeps its own worlds in memory. */
const WORKERS_MAX = 4;
/** One stays free for new results while another retries. */
const WORKERS_MIN = 2;
const idle = Array.from(
  { length: Math.min(WORKERS_MAX, Math.max(WORKERS_MIN, navigator.hardwareConcurrency || 1)) },
  () => new Checker(),
);

export function showFailure(error: Error): void {
  if (error instanceof LabError) set({ problems: error.problems });
  else set({ failure: error instanceof RefusalError ? error.refused : { reason: 'crash', about: errorText(error) } });
}

export const isSame = (a: Submission, b: Submission) => a.source === b.source && a.text === b.text;

let openings = 0;

async function readForGrading(source: string | LabFiles) {
  const answer = await askOnce('open', source);
  const own =
    answer.lab && entriesIn().get(COURSE) && (await (await import('./gradebook/course-lab')).deferToCourse(answer.lab));
  return { ...(own ? await askOnce('open', own) : answer), isOverruled: Boolean(own) };
}

/** Opens a lab with its table. A lab that cannot be read changes nothing. */
export async function openLab(find: () => string | LabFiles | Promise<LabFiles>, hash = ''): Promise<void> {
  const mine = ++openings;
  set({ opening: true, problems: [], failure: null });
  const answer = await (async () => readForGrading(await find()))().catch((error: Error) => {
    if (mine === openings) showFailure(error);
  });
  if (mine !== openings) return;
  set({ opening: false, isOverruled: answer?.isOverruled, ...(answer?.problems && { problems: answer.problems }) });
  if (!answer?.lab) return;
  // A reload returns to this tab's lab, and not to one that the address named earlier.
  history.replaceState(
    { lab: answer.lab.id },
    '',
    location.pathname + location.search + (useView.getState() === 'lab' ? hash : location.hash),
  );
  showTable(answer.lab);
}

/** Shows a stored lab at once, then reads it again, because an update may have changed it. */
export function reopenLab(lab: ClassLab): Promise<void> {
  showTable(lab);
  return openLab(() => (lab.isCourse ? lab.id : lab.files));
}

export function showTable(lab: ClassLab): void {
  collectRows(lab.id, get().lab?.id);
  const stored = storedLab(lab.id);
  noteOpened(lab, stored?.lab);
  const table = tableFor(lab, stored ?? { seconds: get().seconds, regrade: false });
  const submissions = storedSubmissions(table);
  set({ ...table, submissions });
  setSubmissions(submissions);
}

export function addSubmissions(more: readonly Submission[]): void {
  const { submissions } = get();
  const isNew = (submission: Submission) => !submissions.some((known) => isSame(known, submission));
  setSubmissions([...submissions, ...more.filter(isNew)]);
}

/** Submissions that ran out of time are tried again. */
export function setTimeLimit(seconds: number): void {
  set({ seconds });
  setSubmissions(get().submissions.map(retried));
}

export function setRegrade(lab: ClassLab, regrade: boolean): void {
  storeEntries([regradeEntry(lab.id, regrade)]);
  showTable(lab);
}

/** A check ends when its submission is replaced, even by a copy. */
export function stop(): void {
  setSubmissions(
    get().submissions.map((submission) => (isChecked(submission) ? submission : { ...submission })),
    true,
  );
}

export function clearAll(): void {
  clearTables();
  showSubmissions([], false);
}

export function setSubmissions(submissions: readonly Submission[], stopped = false): void {
  storeTable(get(), submissions, get().submissions);
  const { lab, regrade } = get();
  if (lab && submissions.length > 0) noteUsed(lab, regrade);
  if (submissions.length > 0) void requestPersistence();
  showSubmissions(submissions, stopped);
}

/** Shows the rows that are stored now. This tab keeps its own grades, since another may grade by another revision. */
export function showStoredRows(): void {
  const { lab, submissions, stopped } = get();
  const rows = storedSubmissions(get()).map((stored) => {
    const own = submissions.find((each) => isSame(each, stored));
    if (!own || (isChecked(stored) && !isChecked(own))) return stored;
    if (!lab || get().busy.has(own)) return own;

    // The server or a backup may have brought a record since.
    return isChecked(own) ? withRecords(own, { ...get(), lab }) : stored;
  });
  showSubmissions(rows, stopped);
}

/** Cancels the checks of removed submissions and starts those that are waiting. */
function showSubmissions(submissions: readonly Submission[], stopped: boolean): void {
  set({ submissions, stopped });
  for (const [submission, checker] of get().busy) if (!submissions.includes(submission)) checker.end();
  const { lab } = get();
  if (stopped || !lab) return;
  const due = submissions.filter((each) => isDue(each) && !isLeftToServer(each, { ...get(), lab }));
  for (const submission of due) {
    const busy = [...get().busy.keys()];
    // A retry may take minutes, so they run one at a time, after the first tries.
    const mustWait = submission.pending && (busy.length > 0 || due.some((each) => !each.pending));
    const checker = mustWait || busy.includes(submission) ? undefined : idle.pop();
    if (checker) void check(submission, lab, checker);
  }
}

async function check(submission: Submission, lab: ClassLab, checker: Checker): Promise<void> {
  const { seconds, regrade, busy } = get();
  set({ busy: new Map(busy).set(submission, checker) });
  const entries = entriesIn();
  const replayed = await checker.grade(submission, { lab, seconds, regrade }, entries);
  if (get().submissions.includes(submission)) recordGrade(replayed, lab.id, basisFor(entries, lab, regrade));

  const graded = withRecords(replayed, { ...get(), lab });
  idle.push(checker);
  set({ busy: new Map([...get().busy].filter(([each]) => each !== submission)) });
  setSubmissions(
    get().submissions.map((each) => (each === submission ? graded : each)),
    get().stopped,
  );
}
