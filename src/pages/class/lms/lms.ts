import type { ExamState } from '../../../engine/class/hand-in';
import { bestGrade, scaledTo } from '../../../lab/grading/grade';
import type { Score } from '../../../lab/grading/score';

export interface Report {
  readonly grade: Grade;
  readonly code: string;
  /** The code of an exam's latest sitting, if that is not the best one. */
  readonly latest?: string;
  readonly exam?: ExamState;
}

/** Where the LMS has put a code. */
export interface Receipt {
  /** It will be given back at the next launch. */
  readonly isResumable: boolean;
  /** The instructor's report has it. */
  readonly isReported: boolean;
  /** The LMS's server was seen to accept the report. */
  readonly isConfirmed: boolean;
  /** The LMS can take the pass only at the next launch. */
  readonly needsRelaunch?: boolean;
}

/** A session with a learning management system. Its methods reject with LmsError. */
export interface Lms {
  readonly learner: string;
  /** The result of an earlier session, where the LMS can give it back. */
  readonly code: string | null;
  /** As in the last report. */
  readonly latest?: string;
  /** The best grade reported so far. */
  readonly best: Grade | null;
  /** False when the learner only browses or reviews. */
  readonly counts: boolean;
  readonly returnTo: string | null;
  /** The learner's language tags, the preferred one first. */
  readonly languages: readonly string[];
  /** `final`: the learner hands in. */
  report(report: Report, final: boolean): Promise<Receipt>;
  /** Does the essential work before its first `await`, because the window may be closing. */
  end(): Promise<void>;
}

export class LmsError extends Error {}

export interface Grade {
  /** From 0 to 100. */
  readonly percent: number;
  readonly passed: boolean;
}

export const gradeOf = (score: Score): Grade => ({ percent: scaledTo(score, 100).points, passed: score.passed });

/** An LMS takes "passed" as final, and Moodle opens the lab only for review after it. So it waits while points can be gained. */
export const isSettled = ({ percent }: Grade, final: boolean): boolean => final || percent === 100;

/** The best grade is kept, so injecting a fault after the last goal costs no points. */
export function bestOf(grade: Grade, other: Grade | null): Grade {
  const best = bestGrade([grade, other ?? grade].map(({ percent, passed }) => ({ points: percent, of: 100, passed })));
  return best ? gradeOf(best) : grade;
}
