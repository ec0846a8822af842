import { labs } from 'virtual:labs';
import { COURSE, HANDOUT } from '../../../classroom/gradebook/entries';
import type { Syllabus } from '../../../course/syllabus/model';
import { readSyllabus } from '../../../course/syllabus/read';
import { syllabusForStudents } from '../../../course/syllabus/student-edition';
import { LabError } from '../../../lab/format/problem';
import { showFailure } from '../state';
import { storedEntry, storeEntries } from './entry-store';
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

export function storeCourse({ files }: Syllabus): void {
  storeEntries([
    [COURSE, JSON.stringify(files)],
    [HANDOUT, JSON.stringify(syllabusForStudents(files))],
  ]);
}
