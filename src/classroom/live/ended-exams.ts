import type { ExamsOverview } from '../sittings/overview';
import { endOf } from '../sittings/sitting';
import type { LiveStudent } from './protocol';

/** The page that a student is left on when their sitting ends. */
const SITTING_PAGE = 'sitting';

/** Marks a student as finished who still has an exam open whose sitting has ended. Their page has no verdicts to tell that by. */
export function withEndedExam(student: LiveStudent, overview?: ExamsOverview): LiveStudent {
  const { id, status } = student;
  if (!overview || !status?.activity || status.goal) return student;

  const open = status.activity.id;
  const sittings = overview.exams
    .filter(({ lab }) => open === lab || open === SITTING_PAGE)
    .flatMap((exam) => exam.sittings.filter((sitting) => sitting.student === id));
  const hasEnded = sittings.length > 0 && sittings.every((sitting) => endOf(sitting, overview.now));
  return hasEnded ? { ...student, status: { ...status, isDone: true } } : student;
}
