import { ENTRIES } from '../../../course/contents';
import { type Activity, activitiesOf, type Syllabus } from '../../../course/syllabus/model';
import { entryOf } from '../../../kernel/records';
import { inBoth } from '../../../text/translated';
import { activityMessages } from '../../shared/activity-messages';
import { keyOf } from '../path/items';
import { isLabOf, statusOf } from '../syllabus/activity-status';
import type { Learner } from './learner';
import type { Situation, Step } from './step';

function isBehind(activity: Activity, { record, hasRead, isSkipped }: Learner): boolean {
  if (activity.kind === 'chapter') return ENTRIES.some((entry) => entry.id === activity.id && hasRead(entry));

  const hasFailed = [...record.attempts, ...(record.tasks ?? [])].some(
    ({ lab, outcome }) => (outcome === 'gave-up' || outcome === 'failed') && isLabOf(activity, lab),
  );
  return statusOf(activity, record).done || hasFailed || isSkipped(keyOf(activity.kind, activity.id));
}

function isUnderWay(activity: Activity, learner: Learner, { open }: Situation): boolean {
  if (!open || open.isOver || !isLabOf(activity, open.id)) return false;

  const mark = entryOf(learner.record.marks, open.id);
  const isChallengeOpen = mark?.attempt === 'challenge' && !mark.challenge;
  const isUnfinished = isChallengeOpen
    ? !learner.isSkipped(keyOf(activity.kind, activity.id))
    : !isBehind(activity, learner);
  return isUnfinished && (open.hasWork || Boolean(mark?.met));
}

/** The next activity of an instructor's course. A class moves on by the day, so what was left unfinished comes last. */
export function classStep(syllabus: Syllabus, learner: Learner, situation: Situation): Step | undefined {
  const { closedExams = [], open } = situation;
  const all = activitiesOf(syllabus);
  const isAvailable = (activity: Activity) =>
    activity.kind === 'chapter' || !(closedExams.includes(activity.id) || (open?.isOver && isLabOf(activity, open.id)));

  const underWay = all.find((each) => isAvailable(each) && isUnderWay(each, learner, situation));
  const position = all.findLastIndex((each) => isBehind(each, learner)) + 1;
  const activity =
    underWay ?? [...all.slice(position), ...all].find((each) => isAvailable(each) && !isBehind(each, learner));
  if (!activity) return undefined;

  const { kind, id, title, duration = 0 } = activity;
  const isStarted = activity === underWay || statusOf(activity, learner.record).met > 0;
  const day = syllabus.days.findIndex(({ activities }) => activities.includes(activity)) + 1;

  return {
    target: { kind: 'activity', key: keyOf(kind, id), activity, title, minutes: duration, isStarted },
    reason: isStarted ? 'unfinished' : 'scheduled',
    subject: inBoth((language) => activityMessages[language].day(day)),
  };
}
