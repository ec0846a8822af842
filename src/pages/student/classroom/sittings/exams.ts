import { deepEqual } from 'fast-equals';
import type { Member } from '../../../../classroom/live/protocol';
import type { StudentExam, StudentExams } from '../../../../classroom/sittings/protocol';
import type { Activity } from '../../../../course/syllabus/model';
import { noteNoRunningExam, noteRunningExam } from '../../../shared/state/running-exam';
import { changeMembership, type Membership, useLive } from '../live/membership';
import { useSitting } from './state';

/** The class's exams, as the server last listed them for this student. */

let listedAt = -Infinity;

/** Answers may overtake each other, so the one that was asked for last counts. */
export function noteExams(member: Member, { now, exams }: StudentExams, askedAt: number): void {
  if (askedAt < listedAt) return;

  listedAt = askedAt;
  if (!deepEqual(exams, useLive.getState().member?.exams)) changeMembership(member, { exams });
  if (member.id === useLive.getState().member?.id) noteListedSitting({ now, exams });
}

/** Closes practice at the student's other computers too. A sitting that is open here knows more than the list. */
function noteListedSitting({ now, exams }: StudentExams): void {
  const { open } = useSitting.getState();
  const running = exams.flatMap(({ sittings }) => sittings).find(({ id, end }) => !end && id !== open?.sitting.id);
  if (open && open.secondsLeft > 0) return;

  if (running) noteRunningExam(running.lab, running.deadline - now);
  else noteNoRunningExam();
}

export function lastSatExam(member: Membership | null): string | undefined {
  const sittings = member?.exams?.flatMap((exam) => exam.sittings);
  return sittings?.sort((a, b) => b.startedAt - a.startedAt)[0]?.lab;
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
