import type { ExamState } from '../../../src/engine/class/hand-in';
import type { Score } from '../../../src/lab/grading/score';
import type { LmsPage } from '../../../src/pages/student/classroom/lms-link';

/** Long enough to need several of SCORM's interactions. */
export const codeFor = ({ points }: Score): string => `QR1.${String(points).repeat(600)}.Q`;

/** A student's page whose work has this score. */
export const pageWith = (score: Score, exam?: ExamState): LmsPage => ({
  handIn: async () => ({ lab: 'files', file: '', code: codeFor(score), score, exam, refused: null }),
});
