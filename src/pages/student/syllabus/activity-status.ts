import { ENTRIES } from '../../../course/contents';
import type { Activity } from '../../../course/syllabus/model';
import { entryOf } from '../../../kernel/records';
import { completion } from '../course/statistics';
import type { LearnerRecord } from '../skills/record';

/** Whether a lab's key belongs to an activity. Each version of an instructor's lab has a key of its own. */
export function isLabOf(activity: Activity, key: string): boolean {
  if (activity.kind === 'chapter') return false;
  return activity.kind === 'lab' && !activity.files ? key === activity.id : key.startsWith(`${activity.id}@`);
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
