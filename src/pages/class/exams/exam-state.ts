import { rulesOf } from '../../../classroom/sittings/changes';
import { phaseOf } from '../../../classroom/sittings/examinees';
import type { ExamOverview } from '../../../classroom/sittings/overview';

export const isTimed = ({ ownMinutes, changes, sittings }: ExamOverview): boolean =>
  Boolean(ownMinutes ?? rulesOf(changes).settings.minutes) || sittings.length > 0;

export const runningIn = ({ sittings }: ExamOverview, now: number): number =>
  sittings.filter((sitting) => phaseOf(sitting, now) === 'running').length;

export function availabilityOf(exam: ExamOverview, now: number) {
  const { isHeld, opensAt = 0, closesAt = Infinity } = rulesOf(exam.changes).settings;
  if (!exam.isInCourse) return 'removed';
  if (now >= closesAt) return 'closed';
  return isHeld || now < opensAt ? 'upcoming' : 'open';
}
