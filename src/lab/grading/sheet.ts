import type { Translated } from '../format/schema';

/** A goal as students are shown it, in the panel and by the `lab` command. */
export interface ShownGoal {
  readonly id: string;
  readonly level: 'required' | 'extended';
  readonly text: Translated;
  /** Once met it stays met. */
  readonly latched: boolean;
  readonly weight?: number;
  readonly partial?: boolean;
  readonly hidden?: boolean;
  readonly question?: { readonly choices: readonly string[] } | null;
}

/** What is to be shown of a lab in one student's world. */
export interface Sheet {
  readonly goals: readonly ShownGoal[];
  /** What the student's values follow from, in a lab that has variables. */
  readonly seed?: number;
  readonly answers?: Readonly<Record<string, string>>;
  /** Simulated time at which the time limit ends. */
  readonly deadline?: number;
  readonly isOver?: boolean;
  /** Paths of the files that can be downloaded. */
  readonly downloads?: readonly string[];
  readonly without?: { readonly hints: boolean; readonly exam: boolean };
}

export const HIDDEN: Translated = { ko: '숨겨진 목표', en: 'A hidden goal' };

/** Whether a goal's words, and why it isn't met, are still kept from the student. */
export const isVeiled = (goal: ShownGoal, verdict: string, sheet: Sheet): boolean =>
  goal.hidden === true && verdict !== 'met' && !sheet.isOver;

/** Milliseconds as 12:05. */
export function countdown(ms: number): string {
  const seconds = Math.max(Math.ceil(ms / 1000), 0);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
