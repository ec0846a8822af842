import { ClassError, type Member } from '../live/protocol';
import type { Exams } from './exams/exams';
import { readExamStart, readResultHeader } from './result-header';
import type { ClassStore } from './store';

/** Stores a result that a student's page has sent. One for an exam is no substitute for a sitting. Rejects with ClassError. */
export async function fileResult(store: ClassStore, exams: Exams, member: Member, text: string, rank: number | null) {
  const { name, sender: student, lab, revision, attempt } = readResultHeader(text);
  if (name !== member.name || student !== member.id) throw new ClassError('other-student');

  if (await exams.isExam(lab)) {
    const { seed, couldNotSit } = readExamStart(text);
    const isOfSitting = store.sittings.all().some((each) => each.student === student && each.seed === seed);
    if (isOfSitting) return;

    const isExempt = couldNotSit && store.examLog.begunEarlier(lab).includes(student);
    if (!isExempt) return store.heldResults.hold({ student, lab, text, at: store.sittings.now() });
  }

  // A result for a corrected lab counts even if the student got further in the earlier one.
  store.addResult(student, [lab, revision, attempt].filter(Boolean).join(' '), text, rank);
}
