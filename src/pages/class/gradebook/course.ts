import { courseChanges } from '../../../classroom/gradebook/course-changes';
import { COURSE } from '../../../classroom/gradebook/entries';
import type { ExamSettings } from '../../../classroom/sittings/changes';
import { firstSettingsEntries } from '../../../classroom/sittings/first-settings';
import type { Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { LabError } from '../../../lab/format/problem';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { showFailure } from '../state';
import { entriesIn, storedEntry, storeEntries } from './entry-store';
import { useRecords } from './records';

let parsed: { text: string; course: Syllabus | null } = { text: '', course: null };

/** The same object for as long as the course is unchanged. */
export function storedCourse(): Syllabus | null {
  const text = storedEntry(COURSE)?.value ?? '';
  if (text === parsed.text) return parsed.course;
  parsed = { text, course: null };
  try {
    if (text) parsed.course = readSyllabus(JSON.parse(text), ASSIGNABLE_LABS);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // This may run during rendering.
    queueMicrotask(() => showFailure(error));
  }
  return parsed.course;
}

export const useCourse = (): Syllabus | null => useRecords(storedCourse);

/** `settings` are for the exams that it adds. */
export function storeCourse(course: Syllabus, settings?: ExamSettings): void {
  const entries = entriesIn();
  const before = storedCourse();
  storeEntries([...firstSettingsEntries(entries, before, course, settings), ...courseChanges(entries, before, course)]);
}
