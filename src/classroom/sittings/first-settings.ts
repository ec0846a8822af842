import { type Activity, activitiesOf, type Syllabus } from '../../course/syllabus/model';
import { Source } from '../../lab/format/reading/source';
import type { LabFile } from '../../lab/format/schema';
import { type Entries, firstSettingsKey } from '../gradebook/entries';
import { type LoggedChange, NEW_EXAM_SETTINGS } from './changes';

const BUILT_IN_EXAM = 'mock-exam';

function isExam(activity: Activity): boolean {
  if (activity.kind !== 'lab') return false;
  if (!activity.files) return activity.id === BUILT_IN_EXAM;

  const { minutes, gradeAfterRestart } = new Source(activity.files['lab.yaml'] ?? '').value as LabFile;
  return Boolean(minutes && gradeAfterRestart);
}

const examIdsIn = (course: Syllabus) =>
  activitiesOf(course)
    .filter(isExam)
    .map(({ id }) => id);

/**
 * The entries that give `settings` to the exams that a course gains. Those of its other exams are repeated, because the class file
 * may be an older copy, in which they would otherwise be open.
 */
export function firstSettingsEntries(
  entries: Entries,
  before: Syllabus | null,
  after: Syllabus,
  settings = NEW_EXAM_SETTINGS,
): [string, string][] {
  const earlier = before ? examIdsIn(before) : [];

  return examIdsIn(after).flatMap((lab): [string, string][] => {
    const key = firstSettingsKey(lab);
    const kept = entries.get(key);
    if (kept) return [[key, kept]];
    if (earlier.includes(lab)) return [];

    const change: LoggedChange = { id: 'first', lab, at: Date.now(), action: { kind: 'settings', settings } };
    return [[key, JSON.stringify(change)]];
  });
}
