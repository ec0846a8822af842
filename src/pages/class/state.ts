import { create } from 'zustand';
import type { CheckerRequests } from '../../engine/class/checker';
import { orRefused, type Refusal, RefusalError } from '../../engine/class/refusal';
import type { Submission } from '../../engine/class/roster/submissions';
import type { LabSummary } from '../../engine/ports';
import type { LabFiles } from '../../lab/format/files';
import { LabError, type Problem } from '../../lab/format/problem';
import { askOnce, Checker } from './checkers';

export type ClassLab = NonNullable<Awaited<ReturnType<CheckerRequests['open']>>['lab']>;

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
  seconds: 60,
  regrade: false,
}));

const { getState: get, setState: set } = useClass;

/** Limited because each worker keeps its own worlds in memory. */
const WORKERS_MAX = 4;
const idle = Array.from({ length: Math.min(WORKERS_MAX, navigator.hardwareConcurrency || 1) }, () => new Checker());

export function showFailure(error: Error): void {
  if (error instanceof LabError) set({ problems: error.problems });
  else set({ failure: error instanceof RefusalError ? error.refused : { reason: 'crash', about: error.message } });
}

export const isChecked = ({ verified, refused }: Submission): boolean => Boolean(verified ?? refused);
const unchecked = ({ source, text, label }: Submission): Submission => ({ source, text, label });

let openings = 0;

/** Opens a lab and checks all submissions again. A lab that cannot be read changes nothing. */
export async function openLab(find: () => string | LabFiles | Promise<LabFiles>): Promise<void> {
  const mine = ++openings;
  set({ opening: true, problems: [], failure: null });
  const answer = await (async () => askOnce('open', await find()))().catch(showFailure);
  if (mine !== openings) return;
  set({ opening: false, ...answer });
  if (answer?.lab) setSubmissions(get().submissions.map(unchecked));
}

export function addSubmissions(more: readonly Submission[]): void {
  const { submissions } = get();
  const isNew = ({ source, text }: Submission) =>
    !submissions.some((known) => known.source === source && known.text === text);
  setSubmissions([...submissions, ...more.filter(isNew)]);
}

/** Submissions that ran out of time are tried again with the new limit. */
export function setTimeLimit(seconds: number): void {
  set({ seconds });
  setSubmissions(
    get().submissions.map((submission) => (submission.refused?.reason === 'time' ? unchecked(submission) : submission)),
  );
}

export function setRegrade(regrade: boolean): void {
  set({ regrade });
  setSubmissions(get().submissions.map(unchecked));
}

export function stop(): void {
  setSubmissions(
    get().submissions.map((submission) => (isChecked(submission) ? submission : unchecked(submission))),
    true,
  );
}

/** Cancels the checks of removed submissions and starts those that are waiting. */
export function setSubmissions(submissions: readonly Submission[], stopped = false): void {
  set({ submissions, stopped });
  for (const [submission, checker] of get().busy) if (!submissions.includes(submission)) checker.end();
  const { lab } = get();
  if (stopped || !lab) return;
  for (const submission of submissions) {
    const checker = isChecked(submission) || get().busy.has(submission) ? undefined : idle.pop();
    if (checker) void check(submission, lab, checker);
  }
}

async function check(submission: Submission, lab: ClassLab, checker: Checker): Promise<void> {
  const { seconds, regrade, busy } = get();
  set({ busy: new Map(busy).set(submission, checker) });
  // Read the name first, so that a run that times out still shows whose it is.
  const labelled = await orRefused(() => checker.ask(seconds, 'label', submission.text));
  const checked =
    'refused' in labelled
      ? {}
      : await orRefused(() => checker.ask(seconds, 'check', lab.files, submission.text, { regrade }));
  idle.push(checker);
  set({ busy: new Map([...get().busy].filter(([each]) => each !== submission)) });
  setSubmissions(
    get().submissions.map((each) => (each === submission ? { ...submission, ...labelled, ...checked } : each)),
    get().stopped,
  );
}
