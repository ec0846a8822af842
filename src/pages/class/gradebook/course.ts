import { labs } from 'virtual:labs';
import { courseChanges } from '../../../classroom/gradebook/course-changes';
import { COURSE } from '../../../classroom/gradebook/entries';
import type { Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { LabError } from '../../../lab/format/problem';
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
    if (text) parsed.course = readSyllabus(JSON.parse(text), labs);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    // This may run during rendering.
    queueMicrotask(() => showFailure(error));
  }
  return parsed.course;
}

export const useCourse = (): Syllabus | null => useRecords(storedCourse);

export const storeCourse = (course: Syllabus): void => storeEntries(courseChanges(entriesIn(), storedCourse(), course));
