import { readSyllabus } from '../../../course/syllabus/read';
import { getMessages } from '../../messages';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { addOwnLab, edited, newCourse } from '../composer/draft';
import { composerMessages } from '../composer/messages';
import { storeCourse, storedCourse } from '../gradebook/course';
import type { CreatedExam } from './NewExam';

/** Adds an exam at the end of the course. A class without a course gets one. Throws LabError. */
export function addExam({ id, files, settings }: CreatedExam): void {
  const before = storedCourse()?.files ?? newCourse(getMessages(composerMessages).untitled);
  const after = edited(before, (draft) => addOwnLab(draft, draft.file.days.length - 1, id, files));
  storeCourse(readSyllabus(after, ASSIGNABLE_LABS), settings);
}
