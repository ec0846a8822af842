import type { Member } from '../../../../classroom/live/protocol';
import type { StudentExam, StudentExams } from '../../../../classroom/sittings/protocol';
import type { Activity } from '../../../../course/syllabus/model';
import { changeMembership, type Membership, useLive } from '../live/membership';

/** The class's exams, as the server last listed them for this student. */

let listedAt = -Infinity;

/** Answers may overtake each other, so the one that was asked for last counts. */
export function noteExams(member: Member, { exams }: StudentExams, askedAt: number): void {
  if (askedAt < listedAt) return;

  listedAt = askedAt;
  if (JSON.stringify(exams) !== JSON.stringify(useLive.getState().member?.exams)) changeMembership(member, { exams });
}

export const examOf = (member: Membership | null, lab: string): StudentExam | undefined =>
  member?.exams?.find((exam) => exam.lab === lab);

/** A chapter may have the same id as a lab. */
export const examIn = (member: Membership | null, { kind, id }: Activity): StudentExam | undefined =>
  kind === 'chapter' ? undefined : examOf(member, id);

/** An attempt from before the server kept sittings goes on in the browser. */
export const isLocalAttempt = ({ isBegunEarlier, sittings }: StudentExam): boolean =>
  isBegunEarlier && sittings.length === 0;

export const examFragment = (lab: string): string => `#sitting=${encodeURIComponent(lab)}`;
