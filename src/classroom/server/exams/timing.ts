import { ClassError } from '../../live/protocol';
import { type ExamRules, type LoggedChange, rulesOf } from '../../sittings/changes';
import type { StartRefusal } from '../../sittings/protocol';
import { countedVersion, endOf, isFinishedLate, isSameVersion, type Sitting, versionsOf } from '../../sittings/sitting';

/** When a sitting may begin and when it ends, and how the instructor's changes bear on it. */

const MINUTE_MS = 60_000;

export function startRefusal({ settings, granted }: ExamRules, number: number, now: number): StartRefusal | undefined {
  if (settings.isHeld || now < (settings.opensAt ?? 0)) return 'not-open';
  if (number <= granted) return undefined;
  if (number > settings.sittings) return 'no-sittings';
  return now >= (settings.closesAt ?? Infinity) ? 'closed' : undefined;
}

/** Extra time runs past the closing time, or a student who is entitled to it would lose it in a class that begins together. */
export function deadlineOf(
  { startedAt, number }: Pick<Sitting, 'startedAt' | 'number'>,
  { settings, granted, extraMinutes }: ExamRules,
  ownMinutes = 0,
): number {
  const limit = startedAt + Math.round((settings.minutes ?? ownMinutes) * MINUTE_MS);
  const closesAt = number <= granted ? Infinity : (settings.closesAt ?? Infinity);
  return Math.min(limit, closesAt) + extraMinutes * MINUTE_MS;
}

interface Circumstances {
  readonly earlierChanges: readonly LoggedChange[];
  readonly ownMinutes?: number;
  /** The student has begun no later sitting. */
  readonly isLatest: boolean;
}

/** The same object if the change leaves it alone. Throws ClassError if a change to this sitting doesn't fit its state. */
export function afterChange(sitting: Sitting, change: LoggedChange, circumstances: Circumstances): Sitting {
  const { action, at } = change;
  if ('student' in action && action.student !== undefined && action.student !== sitting.student) return sitting;
  if ('number' in action && action.number !== sitting.number) return sitting;

  const end = endOf(sitting, at);
  switch (action.kind) {
    case 'settings':
      return sitting.isReopened ? sitting : rescheduled(sitting, change, circumstances);

    case 'extra-time':
      return rescheduled(sitting, change, circumstances);

    case 'collect':
      return end ? sitting : { ...sitting, stopped: { at, by: 'instructor' } };

    case 'reopen':
      if (!end || end.by === 'student' || !circumstances.isLatest) throw new ClassError('outdated');
      return { ...reopened(sitting, at, at + action.minutes * MINUTE_MS), isReopened: true };

    case 'count':
      if (!end || !versionsOf(sitting).some((version) => isSameVersion(version, action)))
        throw new ClassError('outdated');
      return { ...sitting, chosen: { branch: action.branch, length: action.length } };

    default:
      return sitting;
  }
}

function rescheduled(sitting: Sitting, change: LoggedChange, circumstances: Circumstances): Sitting {
  const { earlierChanges, ownMinutes, isLatest } = circumstances;
  const deadlineBy = (changes: readonly LoggedChange[]) =>
    deadlineOf(sitting, rulesOf(changes, sitting.student), ownMinutes);
  // A shift keeps the time that a reopening gave.
  const shift = deadlineBy([...earlierChanges, change]) - deadlineBy(earlierChanges);
  const deadline = Math.max(change.at, sitting.deadline + shift);

  const end = endOf(sitting, change.at);
  if (!end) return { ...sitting, deadline };

  // After an outage, extra time may come just too late for those who began first.
  const isRevived = change.action.kind === 'extra-time' && end.by === 'deadline' && isLatest && deadline > change.at;
  return isRevived && !isConcluded(sitting, earlierChanges) ? reopened(sitting, change.at, deadline) : sitting;
}

/** The exam has been collected, or the student may have read the review. Only `reopen` then lets them go on. */
function isConcluded({ deadline }: Sitting, changes: readonly LoggedChange[]): boolean {
  const sinceEnd = changes.filter(({ at }) => at >= deadline).map(({ action }) => action);
  const wasCollected = sinceEnd.some((action) => action.kind === 'collect' && action.student === undefined);
  return wasCollected || rulesOf(changes).areReviewsReleased || sinceEnd.some(({ kind }) => kind === 'reviews');
}

/** All input so far has arrived before the new deadline. So has a finish, after which no page can go on. */
function reopened(sitting: Sitting, now: number, deadline: number): Sitting {
  const stopped: Sitting['stopped'] = isFinishedLate(sitting) ? { at: now, by: 'student' } : undefined;
  const branches = sitting.branches.map((branch) => ({ ...branch, onTime: branch.length }));
  const after = { ...sitting, deadline, branches, stopped, chosen: undefined };

  const { branch, length } = countedVersion(after);
  const wasLate = sitting.branches.some(({ id, onTime }) => id === branch && length > onTime);
  return wasLate ? { ...after, continuesLateInput: true } : after;
}
