import { courseChanges } from '../../../classroom/gradebook/course-changes';
import { COURSE } from '../../../classroom/gradebook/entries';
import type { ExamSettings } from '../../../classroom/sittings/changes';
import { firstSettingsEntries } from '../../../classroom/sittings/first-settings';
import type { Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import type { LabFiles } from '../../../lab/format/files';
import { LabError } from '../../../lab/format/problem';
import { getMessages } from '../../messages';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { addOwnLab, edited, newCourse } from '../composer/draft';
import { composerMessages } from '../composer/messages';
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

/** The course with a lab at its end, or in the place of the lab `id`. A class without a course gets one. Throws LabError. */
export function courseWithLab(id: string, files: LabFiles): Syllabus {
  const before = storedCourse()?.files ?? newCourse(getMessages(composerMessages).untitled);
  const after = edited(before, (draft) => addOwnLab(draft, draft.file.days.length - 1, id, files));
  return readSyllabus(after, ASSIGNABLE_LABS);
}

/** `settings` are for the exams that it adds. */
export function storeCourse(course: Syllabus, settings?: ExamSettings): void {
  const entries = entriesIn();
  const before = storedCourse();
  storeEntries([...firstSettingsEntries(entries, before, course, settings), ...courseChanges(entries, before, course)]);
}
