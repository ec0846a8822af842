import type { Score } from '../../../lab/grading/score';

export interface Report {
  readonly grade: Grade;
  readonly code: string;
}

/** A session with a learning management system. Its methods reject with LmsError. */
export interface Lms {
  readonly learner: string;
  /** The result of an earlier session, where the LMS can give it back. */
  readonly code: string | null;
  /** The best grade reported so far. */
  readonly best: Grade | null;
  /** False when the learner only browses or reviews. */
  readonly counts: boolean;
  readonly returnTo: string | null;
  /** `final`: the learner hands in. */
  report(report: Report, final: boolean): Promise<void>;
  /** Does the essential work before its first `await`, because the window may be closing. */
  end(): Promise<void>;
}

export class LmsError extends Error {}

export interface Grade {
  /** From 0 to 100. */
  readonly percent: number;
  readonly passed: boolean;
}

export const gradeOf = ({ points, of, passed }: Score): Grade => ({
  percent: of === 0 ? 100 * Number(passed) : Math.round((10_000 * points) / of) / 100,
  passed,
});

/** The best grade is kept, so injecting a fault after the last goal costs no points. */
export const isWorse = (grade: Grade, than: Grade | null): boolean =>
  than !== null && (grade.passed === than.passed ? grade.percent < than.percent : than.passed);
