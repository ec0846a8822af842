import { useEffect, useMemo } from 'react';
import { type Gap, gradebookOf } from '../../../classroom/gradebook/gradebook';
import { sittingsWithoutResult } from '../../../classroom/grades/sitting-results';
import { isDue, needsRetry } from '../../../classroom/roster/pending';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { SECRET } from '../live/secret';
import { showFailure } from '../state';
import { storedCourse } from './course';
import { entriesIn } from './entry-store';
import { loadPracticeLabs, usePracticeLabs } from './practice-labs';
import { useRecords } from './records';
import { currentRows, currentSubmission, storedLabs } from './tables';

/** The gradebook as this browser has it now, and what remains to be done for it. */
export function currentGradebook(gap?: Gap) {
  const [course, tables] = [storedCourse(), storedLabs()];
  const rows = currentRows(tables);
  const submissions = rows.map((row) => currentSubmission(row, tables));
  const known = [...tables.map(({ lab }) => lab), ...ASSIGNABLE_LABS];
  const gradebook = gradebookOf(submissions, entriesIn(), course, known, { gap, ...usePracticeLabs.getState() });
  const unknown = gradebook.columns.filter(({ isUnknown }) => isUnknown).map(({ id }) => id);
  const hasLab = (id: string) => gradebook.columns.some((column) => column.id === id && !column.isUnknown);
  const ended = SECRET ? sittingsWithoutResult(entriesIn()).filter(({ refused }) => !refused) : [];
  return {
    gradebook,
    known,
    unknown,
    title: course?.title,
    selfTimed: SECRET ? [] : tables.filter(({ lab, rows }) => lab.isTimed && rows > 0).map(({ lab }) => lab),
    unreadable: rows.filter(({ submission }) => !submission.label && submission.refused),
    canRetry: submissions.some(needsRetry),
    waiting: ended.length + submissions.filter((each) => isDue(each) && (!each.label || hasLab(each.label.lab))).length,
  };
}

export function useGradebook() {
  const records = useRecords((state) => state.records);
  const { isPracticeLab } = usePracticeLabs();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the gradebook is made from these
  const current = useMemo(() => currentGradebook(), [records, isPracticeLab]);

  const hasUnknownLab = current.unknown.length > 0;
  useEffect(() => {
    if (hasUnknownLab) loadPracticeLabs().catch(showFailure);
  }, [hasUnknownLab]);

  return current;
}
