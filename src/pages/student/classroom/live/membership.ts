import { create } from 'zustand';
import { classClient } from '../../../../classroom/live/client';
import type { Announcement, ClassProblem, Grades, Member } from '../../../../classroom/live/protocol';
import type { StudentExam } from '../../../../classroom/sittings/protocol';
import { browserStorage } from '../../../shared/state/browser-storage';
import { MEMBERSHIP_KEY } from '../classroom';
import { useGrades } from '../grades';

export interface Membership extends Member {
  readonly invitation: string;
  readonly isPaused?: boolean;
  /** When the hand was raised, in ms since 1970. */
  readonly handSince?: number;
  /** The version of the server's course that this browser has. */
  readonly course: number;
  /** The id of the announcement that the student has followed or dismissed. */
  readonly answered?: string;
  readonly grades?: Grades;
  readonly exams?: readonly StudentExam[];
  /** The notices of lowered grades that the student has closed. */
  readonly seenRegrades?: readonly string[];
}

interface Live {
  readonly member: Membership | null;
  /** The invitation that the student is being asked about. */
  readonly invitation: string | null;
  /** What keeps each kind of data from the server. */
  readonly problems: Partial<Record<'status' | 'capture' | 'send' | 'backlog' | 'receive', ClassProblem>>;
  /** Since when the server has lacked some work in labs, in ms since 1970. */
  readonly unsentSince?: number;
  /** The latest work file has everything that was done in this tab. */
  readonly isWorkPacked: boolean;
  /** Work from another computer was not merged whole. */
  readonly needsReview: boolean;
  readonly announcement?: Announcement;
}

const stored = (): Membership | null => JSON.parse(browserStorage.read(MEMBERSHIP_KEY) || 'null');

export const useLive = create<Live>()(() => ({
  member: stored(),
  invitation: null,
  problems: {},
  isWorkPacked: false,
  needsReview: false,
}));

const showGrades = ({ member }: Live) => useGrades.setState({ grades: member?.grades });
showGrades(useLive.getState());
useLive.subscribe((live, before) => live.member !== before.member && showGrades(live));

// Pausing or leaving in one tab applies to all.
addEventListener('storage', ({ key }) => key === MEMBERSHIP_KEY && useLive.setState({ member: stored() }));

export function setMembership(member: Membership | null): void {
  browserStorage.write(MEMBERSHIP_KEY, member ? JSON.stringify(member) : '');
  useLive.setState({ member });
}

/** Does nothing if that student has left meanwhile. */
export function changeMembership({ id }: Member, change: Partial<Membership>): void {
  const { member } = useLive.getState();
  if (member?.id === id) setMembership({ ...member, ...change });
}

export const serverFor = ({ code }: Pick<Member, 'code'>) => classClient(location.href, code);

/** A server that no longer knows the student has none of their work, whatever it confirmed earlier. */
export const isLabWorkSent = ({ unsentSince, problems }: Live): boolean =>
  unsentSince === undefined && problems.status !== 'credential';
