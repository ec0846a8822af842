import type { StudentExam } from '../../../classroom/sittings/protocol';
import type { Activity, Summary } from '../../../course/syllabus/model';
import { isLocalAttempt } from '../classroom/sittings/exams';
import { statusOf } from '../syllabus/activity-status';
import { type NextStep, nextStep, type OpenLab } from './next-step';
import type { LearnerRecord } from './record';

const isOver = (exam: StudentExam) =>
  (exam.refusal === 'closed' || exam.refusal === 'no-sittings') &&
  exam.sittings.every(({ end }) => end) &&
  !isLocalAttempt(exam);

/** The next step, skipping the exams that the student can no longer sit. */
export function nextStepInClass(
  record: LearnerRecord,
  labs: readonly Summary[],
  exams: readonly StudentExam[],
  open?: OpenLab,
): NextStep | null {
  const { syllabus } = record;
  const isEnded = ({ kind, id }: Activity) =>
    kind !== 'chapter' && exams.some((exam) => exam.lab === id && isOver(exam));
  const next = nextStep(record, labs, open);
  if (!syllabus || !next || !isEnded(next.activity)) return next;

  // A passed exam still marks how far the student has come.
  const isKept = (activity: Activity) => !isEnded(activity) || statusOf(activity, record).done;
  const days = syllabus.days.map((day) => ({ ...day, activities: day.activities.filter(isKept) }));
  return nextStep({ ...record, syllabus: { ...syllabus, days } }, labs);
}
