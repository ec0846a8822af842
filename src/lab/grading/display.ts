import type { Translated } from '../../text/translated';
import type { SearchKind } from '../format/search-kinds';
import type { Verdict } from './goals';
import type { Topic, WeightedTrial } from './score';

/** Guided mode shows a lab's commands; challenge mode only its task and goals. */
export type LabMode = 'guided' | 'challenge';

/** A goal as displayed in the lab panel and by the `lab` command. */
export interface DisplayedGoal {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly topic?: string;
  readonly text: Translated;
  /** Stays met once it has been met. */
  readonly latched: boolean;
  readonly weight?: number;
  readonly penalty?: number;
  readonly minimumLoss?: number;
  readonly partial?: boolean;
  readonly hidden?: boolean;
  /** Met from the start, and to be kept so. */
  readonly guard?: boolean;
  readonly latent?: boolean;
  /** Once it is broken, it stays so. */
  readonly isInvariant?: boolean;
  /** Of a goal that is met by breaking the cluster. The text explains the win. */
  readonly puzzle?: { readonly text?: Translated; readonly faults: readonly SearchKind[] };
  readonly question?: { readonly choices: readonly string[]; readonly tries?: number } | null;
}

/** How a goal is shown where that differs from its verdict. Results, marks and the test go by the verdict alone. */
export type Tick = { readonly goal: string } & (
  | /** It was met, and is only being checked again or interrupted by a fault. */
  { readonly kind: 'kept' }
  /** It has held since the start, or holds before the event that it should follow. It gets its tick when the goals before it are met. */
  | { readonly kind: 'early' }
  /** It was met until this command, or this command is why its data are gone. */
  | { readonly kind: 'undone'; readonly machine: string; readonly line: string; readonly losesData?: true }
);

/** The verdicts as they are ticked off on the page. */
export function shownVerdicts(lab: {
  readonly verdicts: readonly Verdict[];
  readonly ticks?: readonly Tick[];
}): Verdict[] {
  return lab.verdicts.map((each) => {
    const kind = lab.ticks?.find(({ goal }) => goal === each.goal)?.kind;
    return kind === 'kept' ? { ...each, verdict: 'met' } : kind === 'early' ? { ...each, verdict: 'unsettled' } : each;
  });
}

/** The displayed state of a lab in one student's world. */
export interface LabDisplay {
  readonly goals: readonly DisplayedGoal[];
  /** The trials of the exam that count towards points and passing. */
  readonly trials?: readonly (WeightedTrial & { readonly title: Translated })[];
  /** The percentage of the points that passes. */
  readonly passMark?: number;
  readonly topics?: readonly Topic[];
  /** Goals have no verdict until the student has finished or time is up. */
  readonly gradeAfterRestart?: boolean;
  readonly hasChallenge?: boolean;
  /** The seed of the student's variables, if the lab has any. */
  readonly seed?: number;
  readonly answers?: Readonly<Record<string, string>>;
  /** The answers so far to each question with limited tries. */
  readonly tries?: Readonly<Record<string, readonly string[]>>;
  /** Simulated time at which the time limit ends. */
  readonly deadline?: number;
  readonly isOver?: boolean;
  /** Paths of the files that can be downloaded. */
  readonly downloads?: readonly string[];
  readonly isDrill?: boolean;
  /** It is a drawn task or exam. */
  readonly hasTasks?: boolean;
  /** What its tasks ask for, in English. The topology keeps the resources that this names in sight. */
  readonly requests?: string;
  /** The cause of a failed test can be looked for. */
  readonly findsCauses?: boolean;
  readonly without?: { readonly hints: boolean; readonly exam: boolean };
}

export const HIDDEN: Translated = { ko: '숨겨진 목표', en: 'A hidden goal' };

/** Whether a goal's text and failure reason are still hidden from the student. */
export const isConcealed = (goal: DisplayedGoal, verdict: string, display: LabDisplay): boolean =>
  goal.hidden === true && verdict !== 'met' && !display.isOver;

export const awaitsGrading = ({ gradeAfterRestart, isOver }: LabDisplay): boolean =>
  gradeAfterRestart === true && !isOver;

/** Why an exam can't be finished or show grades here: the real one goes on, in another tab or behind this copy of it. */
export type Withheld = 'other-tab' | 'copy';

export const WITHHELD: Record<Withheld, Translated> = {
  'other-tab': {
    ko: '다른 탭에 Quorate가 열려 있어 이 탭에서는 시험을 채점할 수 없습니다. 그 탭에서 끝내거나 그 탭을 닫으십시오.',
    en: 'Quorate is open in another tab, so this one can’t grade the exam. Finish it there, or close that tab.',
  },
  copy: {
    ko: '이 브라우저에서 시작한 시험이 진행 중이므로 복사본은 채점할 수 없습니다. 실행 취소로 그 시험에 돌아갈 수 있습니다.',
    en: 'A copy can’t be graded while the exam that was started in this browser is running. Undo leads back to it.',
  },
};

/** Nothing leads back to before the finish of such a lab. */
export const isFinishedExam = (display: LabDisplay | null): boolean =>
  display?.gradeAfterRestart === true && display.deadline !== undefined && display.isOver === true;

/** Whether there is a score to show beyond the list of goals. */
export function hasScoreCard(display: LabDisplay): boolean {
  // A single task ends with its review instead.
  const endsWithScore = display.gradeAfterRestart === true && !display.hasTasks;
  const hasFigures = display.passMark !== undefined || Boolean(display.topics?.length);
  return (endsWithScore || hasFigures) && !awaitsGrading(display);
}

/** An exam ends by the simulated clock or by the real one, whichever runs out first. */
export const timeLeft = (deadline: number, now: number, realTimeLeft = Number.POSITIVE_INFINITY): number =>
  Math.min(deadline - now, realTimeLeft);

/** Formats milliseconds as `12:05`. */
export function countdown(ms: number): string {
  const seconds = Math.max(Math.ceil(ms / 1000), 0);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
