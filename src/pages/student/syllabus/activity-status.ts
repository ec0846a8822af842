import { ENTRIES } from '../../../course/contents';
import { type Activity, activitiesOf, type Syllabus } from '../../../course/syllabus/model';
import { SET_FILE } from '../../../drills/lab-files';
import { entryOf } from '../../../kernel/records';
import { labPrint } from '../../../lab/format/files';
import { sittingOf } from '../../../lab/format/sitting-key';
import { completion } from '../course/statistics';
import type { LearnerRecord } from '../skills/record';

/** Whether a lab's key belongs to an activity. Each version of an instructor's lab has a key of its own. */
export function isLabOf(activity: Activity, key: string): boolean {
  if (activity.kind === 'chapter') return false;
  return activity.kind === 'lab' && !activity.files ? key === activity.id : key.startsWith(`${activity.id}@`);
}

/** The course's files for a lab, if they are not its own: another version, or a set, from which it may have been drawn. */
export function possibleUpdateOf(syllabus?: Syllabus | null, lab?: string | null) {
  const activity = syllabus && lab ? activitiesOf(syllabus).find((each) => isLabOf(each, lab)) : undefined;
  if (activity?.kind !== 'lab' || !activity.files || sittingOf(lab)) return null;

  const key = `${activity.id}@${labPrint(activity.files)}`;
  return key === lab ? null : { activity, key, files: activity.files };
}

/** The course's version of a lab, if that is certainly another. Of a set, only the engine can tell. */
export function updateOf(syllabus?: Syllabus | null, lab?: string | null) {
  const update = possibleUpdateOf(syllabus, lab);
  return update && SET_FILE in update.files ? null : update;
}

/** `met` and `of` count a chapter's questions or a lab's goals. */
export function statusOf(
  activity: Activity,
  { progress, marks, grades }: LearnerRecord,
): { done: boolean; met: number; of: number } {
  if (activity.kind === 'chapter') {
    const chapter = ENTRIES.filter(({ id }) => id === activity.id).map((entry) => ({ ...entry, labs: [] }));
    const { done, of } = completion(chapter, progress, {});
    return { done: done === of, met: done, of };
  }
  const own = Object.entries(marks).flatMap(([key, mark]) => (isLabOf(activity, key) ? mark : []));
  const status = own.find(({ done }) => done) ?? own.at(-1) ?? { done: false, met: 0, of: 0 };
  return entryOf(grades, activity.id)?.passed ? { ...status, done: true } : status;
}
