import { ENTRIES } from '../../../course/contents';
import { type Activity, gradedIn } from '../../../course/syllabus/model';
import { entryOf } from '../../../kernel/records';
import { ownerOf } from '../../../lab/steps/outline';
import { completion } from '../course/statistics';
import type { LearnerRecord } from '../skills/record';

/** Whether a lab's key belongs to an activity. Each version of an instructor's lab has a key of its own. */
export function isLabOf(activity: Activity, key: string): boolean {
  if (activity.kind === 'chapter') return false;
  if (activity.exercises) return ownerOf(key) === activity.id;
  return activity.kind === 'lab' && !activity.files ? key === activity.id : key.startsWith(`${activity.id}@`);
}

/** `met` and `of` count a chapter's questions, a lab's goals, or the exercises of a lab with steps. */
export function statusOf(activity: Activity, record: LearnerRecord): { done: boolean; met: number; of: number } {
  const { progress, marks, grades } = record;
  if (activity.exercises) {
    const exercises = gradedIn(activity);
    const passed = exercises.filter((exercise) => statusOf(exercise, record).done);
    return { done: passed.length === exercises.length, met: passed.length, of: exercises.length };
  }
  if (activity.kind === 'chapter') {
    const chapter = ENTRIES.filter(({ id }) => id === activity.id).map((entry) => ({ ...entry, labs: [] }));
    const { done, of } = completion(chapter, progress, {});
    return { done: done === of, met: done, of };
  }
  const own = Object.entries(marks).flatMap(([key, mark]) => (isLabOf(activity, key) ? mark : []));
  const status = own.find(({ done }) => done) ?? own.at(-1) ?? { done: false, met: 0, of: 0 };
  return entryOf(grades, activity.id)?.passed ? { ...status, done: true } : status;
}
