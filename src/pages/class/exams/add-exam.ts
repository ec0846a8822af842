import { labs } from 'virtual:labs';
import { readSyllabus } from '../../../course/syllabus/read';
import { addOwnLab, edited, newCourse } from '../composer/draft';
import { storeCourse, storedCourse } from '../gradebook/course';
import type { CreatedExam } from './NewExam';

/** Adds an exam at the end of the course. A class without a course gets one. Throws LabError. */
export function addExam({ id, title, files, settings }: CreatedExam): void {
  const before = storedCourse()?.files ?? newCourse(title);
  const after = edited(before, (draft) => addOwnLab(draft, draft.file.days.length - 1, id, files));
  storeCourse(readSyllabus(after, labs), settings);
}
