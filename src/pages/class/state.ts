import { create } from 'zustand';
import type { CheckerRequests } from '../../engine/class/checker';
import { orRefused, type Refusal, RefusalError } from '../../engine/class/refusal';
import type { LabSummary } from '../../engine/ports';
import type { LabFiles } from '../../lab/format/files';
import { LabError, type Problem } from '../../lab/format/problem';
import { Checker, errand } from './checkers';
import type { Paper } from './papers';

export type ClassLab = NonNullable<Awaited<ReturnType<CheckerRequests['open']>>['lab']>;

interface ClassState {
  readonly course: readonly LabSummary[];
  readonly lab: ClassLab | null;
  readonly opening: boolean;
  /** Of the lab that couldn't be opened. */
  readonly problems: readonly Problem[];
  readonly failure: Refusal | null;
  readonly papers: readonly Paper[];
  /** Papers in work, and who has them. */
  readonly busy: ReadonlyMap<Paper, Checker>;
  readonly stopped: boolean;
  /** For each paper. */
  readonly seconds: number;
}

export const useClass = create<ClassState>()(() => ({
  course: [],
  lab: null,
  opening: false,
  problems: [],
  failure: null,
  papers: [],
  busy: new Map(),
  stopped: false,
  seconds: 60,
}));

const { getState: get, setState: set } = useClass;

/** Each holds worlds of its own. */
const WORKERS_MAX = 4;
const idle = Array.from({ length: Math.min(WORKERS_MAX, navigator.hardwareConcurrency || 1) }, () => new Checker());

export function showFailure(error: Error): void {
  if (error instanceof LabError) set({ problems: error.problems });
  else set({ failure: error instanceof RefusalError ? error.refused : { reason: 'crash', about: error.message } });
}

export const isChecked = ({ confirmed, refused }: Paper): boolean => Boolean(confirmed ?? refused);
const unchecked = ({ source, text, label }: Paper): Paper => ({ source, text, label });

let openings = 0;

/** Another lab: all papers are checked anew. One that can't be read changes nothing. */
export async function openLab(find: () => string | LabFiles | Promise<LabFiles>): Promise<void> {
  const mine = ++openings;
  set({ opening: true, problems: [], failure: null });
  const answer = await (async () => errand('open', await find()))().catch(showFailure);
  if (mine !== openings) return;
  set({ opening: false, ...answer });
  if (answer?.lab) setPapers(get().papers.map(unchecked));
}

export function addPapers(more: readonly Paper[]): void {
  const { papers } = get();
  const isNew = ({ source, text }: Paper) => !papers.some((known) => known.source === source && known.text === text);
  setPapers([...papers, ...more.filter(isNew)]);
}

/** Those that ran out of time get the new limit. */
export function allow(seconds: number): void {
  set({ seconds });
  setPapers(get().papers.map((paper) => (paper.refused?.reason === 'time' ? unchecked(paper) : paper)));
}

export function stop(): void {
  setPapers(
    get().papers.map((paper) => (isChecked(paper) ? paper : unchecked(paper))),
    true,
  );
}

/** Work on papers that aren't among these ends, and the others get their turns. */
export function setPapers(papers: readonly Paper[], stopped = false): void {
  set({ papers, stopped });
  for (const [paper, checker] of get().busy) if (!papers.includes(paper)) checker.end();
  const { lab } = get();
  if (stopped || !lab) return;
  for (const paper of papers) {
    const checker = isChecked(paper) || get().busy.has(paper) ? undefined : idle.pop();
    if (checker) void check(paper, lab, checker);
  }
}

async function check(paper: Paper, lab: ClassLab, checker: Checker): Promise<void> {
  const { seconds, busy } = get();
  set({ busy: new Map(busy).set(paper, checker) });
  // The name first: a run that never ends is somebody's too.
  const labelled = await orRefused(() => checker.ask(seconds, 'label', paper.text));
  const checked =
    'refused' in labelled ? {} : await orRefused(() => checker.ask(seconds, 'check', lab.files, paper.text));
  idle.push(checker);
  set({ busy: new Map([...get().busy].filter(([each]) => each !== paper)) });
  setPapers(
    get().papers.map((each) => (each === paper ? { ...paper, ...labelled, ...checked } : each)),
    get().stopped,
  );
}
