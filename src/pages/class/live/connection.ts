import { create } from 'zustand';
import { isAddedKey } from '../../../classroom/gradebook/added-results';
import { COURSE, HANDOUT } from '../../../classroom/gradebook/entries';
import type { Gap } from '../../../classroom/gradebook/gradebook';
import {
  ADMITTED,
  GRADED_THROUGH,
  INHERITED,
  OVERRIDE,
  RECEIVED as RECEIPT,
  RECORD,
  SITTING,
} from '../../../classroom/grades/keys';
import { classClient } from '../../../classroom/live/client';
import {
  ClassError,
  type ClassProblem,
  type ClassView,
  POLL_MS,
  type ReceivedResult,
} from '../../../classroom/live/protocol';
import { cursorAt, isCursorValid, type ResultCursor } from '../../../classroom/live/result-cursor';
import type { Submission } from '../../../classroom/roster/submissions';
import { noteInstructorBrowser } from '../../shared/state/instructor-browser';
import { storedEntries, storedEntry, storeEntries, useHasEntries } from '../gradebook/entry-store';
import { fileResults } from '../gradebook/filing';
import { AUTOMATIC, gradeInBackground } from '../gradebook/grading';
import { useServerGrades } from '../gradebook/recorded-grades';
import { changeRecords, useRecords } from '../gradebook/records';
import { allRows } from '../gradebook/tables';
import { showFailure, showStoredRows } from '../state';
import { dropWithdrawnRows, shareAddedResults } from './added-results';
import { receiveLabs } from './passed-lab';
import { FROM_SERVER, isFromServer, SECRET } from './secret';

interface Connection {
  readonly view: ClassView | null;
  readonly problem?: ClassProblem;
  /** Why the gradebook and the server's file differ. */
  readonly syncProblem?: ClassProblem;
}

export const useConnection = create<Connection>()(() => ({ view: null }));
export const server = classClient(location.href, SECRET ?? '');

const RECEIVED = 'received';
/** Keeps catching up within the server's limit on requests. */
const REQUESTS_PER_ROUND = 4;
/** A view is older than this after the computer has slept. */
const FRESH_MS = 4 * POLL_MS;
let entriesVersion = 0;
let checkedStartId = '';
let viewedAt = 0;

/** Follows the class, and keeps the gradebook and the server's file in step. */
export function connect(): void {
  useServerGrades.subscribe(showStoredRows);
  useConnection.subscribe(({ view, problem }) => useServerGrades.setState(!problem && !view?.isStorageFailing));
  receiveLabs(() => viewedAt > 0 && !useConnection.getState().problem);
  gradeInBackground();
  void repeat('problem', async () => {
    useConnection.setState({ view: await server.view() });
    if (viewedAt === 0) noteInstructorBrowser();
    viewedAt = Date.now();
  });
  void repeat('syncProblem', async () => {
    const { view, problem } = useConnection.getState();
    if (!view || problem) return;
    await checkCursor(view);
    if (view.entries !== entriesVersion) await fetchEntries(view.entries);
    useHasEntries.setState(true);
    await fetchResults(view.results);
    await shareAddedResults();
    await sendEntries();
  });
}

/** Why this browser may lack something that the server has. */
export function serverGap(): Gap | undefined {
  const { view, problem } = useConnection.getState();
  const isBehind =
    view && (!useHasEntries.getState() || view.startId !== checkedStartId || storedCursor().received < view.results);
  if (isBehind) return 'unread';
  if (problem) return view || storedCursor().received > 0 ? 'offline' : 'unread';
  return Date.now() > viewedAt + FRESH_MS ? 'unread' : undefined;
}

async function repeat(field: 'problem' | 'syncProblem', step: () => Promise<void>): Promise<void> {
  for (;;) {
    const problem = await step().catch((error) => (error instanceof ClassError ? error.problem : showFailure(error)));
    if (problem !== useConnection.getState()[field]) useConnection.setState({ [field]: problem });
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

async function fetchEntries(latest: number): Promise<void> {
  const entries = await server.entries(entriesVersion);
  // An edit that hasn't been sent yet is newer.
  const news = entries.filter(
    ({ key, value }) => storedEntry(key)?.isOnServer !== false && storedEntry(key)?.value !== value,
  );
  storeEntries(
    news.map(({ key, value }) => [key, value]),
    true,
  );
  await dropWithdrawnRows(news.flatMap(({ key, value }) => (value === '' ? key : [])));
  if (news.some(({ key }) => key.startsWith(RECORD) || key === GRADED_THROUGH)) showStoredRows();
  entriesVersion = latest;
}

async function sendEntries(): Promise<void> {
  // Small ones first, so that a course that is too large holds up no comment. The course follows the labs that it replaces.
  const turnOf = (key: string) => [COURSE, HANDOUT].indexOf(key);
  const unsent = storedEntries()
    .filter(({ isOnServer }) => !isOnServer)
    .sort((a, b) => turnOf(a.key) - turnOf(b.key) || a.value.length - b.value.length);
  // Added results and records wait in queues of their own, so that they and the course don't hold each other up.
  // Records go first, or the server would replay the results that they are about.
  const queueOf = (key: string) =>
    [key.startsWith(RECORD) || key.startsWith(RECEIPT), isAddedKey(key)].indexOf(true) + 1;
  const queues = [0, 1, 2].map((queue) => unsent.filter(({ key }) => queueOf(key) === queue));
  const errors: unknown[] = [];
  let requests = 0;
  for (const queue of queues) {
    try {
      for (const { key, value } of queue.slice(0, REQUESTS_PER_ROUND - requests)) {
        requests++;
        await server.saveEntry(key, value);
        if (storedEntry(key)?.value === value) storeEntries([[key, value]], true);
      }
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}

async function checkCursor({ startId }: ClassView): Promise<void> {
  if (startId === checkedStartId) return;
  if (!(await isCursorValid(storedCursor(), server))) changeRecords(new Map([[RECEIVED, cursorAt()]]));
  await resendEntries();
  checkedStartId = startId;
}

/** An older copy of the class file lacks the results that were added since, and the grades that were confirmed or changed. */
async function resendEntries(): Promise<void> {
  const isOfGrade = (key: string) =>
    [RECORD, OVERRIDE, INHERITED, SITTING, ADMITTED].some((prefix) => key.startsWith(prefix));
  const sent = storedEntries().filter(
    ({ key, value, isOnServer }) => (isAddedKey(key) || isOfGrade(key)) && value && isOnServer,
  );
  if (sent.length === 0) return;

  const kept = new Set((await server.entries(0)).map(({ key }) => key));
  storeEntries(sent.flatMap(({ key }) => (kept.has(key) ? [] : [[key, storedEntry(key)?.value ?? ''] as const])));
  // Its versions may be lower than those that were read.
  entriesVersion = 0;
}

async function fetchResults(latest: number): Promise<void> {
  for (let round = 0; round < REQUESTS_PER_ROUND; round++) {
    const { received } = storedCursor();
    if (received >= latest) return;
    const results = await server.results(received);
    await fileResults(results.map(submissionOf));
    changeRecords(new Map([[RECEIVED, cursorAt(results.at(-1))]]));
  }
}

function storedCursor(): ResultCursor {
  const record = useRecords.getState().records.get(RECEIVED);
  return record && 'received' in record ? record : cursorAt();
}

const submissionOf = ({ number, text, isAutomatic }: ReceivedResult): Submission => ({
  source: `${isAutomatic ? AUTOMATIC : FROM_SERVER}${number}`,
  text,
});

/** Updates the entries, and returns the server's results that the gradebook has yet to read. Null if the server doesn't answer. */
export async function unreadResults(cursor = storedCursor()): Promise<Submission[] | null> {
  const unread: Submission[] = [];
  try {
    const latest = await server.view();
    await fetchEntries(latest.entries);
    const received = (await isCursorValid(cursor, server)) ? cursor.received : 0;
    for (let after = received; after < latest.results;) {
      const results = await server.results(after);
      unread.push(...results.map(submissionOf));
      after = results.at(-1)?.number ?? latest.results;
    }
    return unread;
  } catch (error) {
    if (!(error instanceof ClassError)) throw error;
    return null;
  }
}

/** A backup may have results that another class file received. Renamed, they count as added by hand, and reach this one. */
export async function renameForeignResults(results: readonly Submission[]): Promise<Submission[]> {
  const own = (await unreadResults(cursorAt())) ?? allRows().map(({ submission }) => submission);
  const texts = new Set(own.flatMap(({ source, text }) => (isFromServer(source) ? text : [])));
  return results.map(({ source, text }) => ({
    source: isFromServer(source) && !texts.has(text) ? `backup/${source}` : source,
    text,
  }));
}
