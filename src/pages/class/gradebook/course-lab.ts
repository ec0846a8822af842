import { revisionsIn } from '../../../classroom/gradebook/course-changes';
import { COURSE } from '../../../classroom/gradebook/entries';
import { currentLab, keepUnused } from '../../../classroom/gradebook/kept-labs';
import { readSyllabus } from '../../../course/syllabus/read';
import type { LabFiles } from '../../../lab/format/files';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import type { ClassLab } from '../checkers';
import { entriesIn, storeEntries } from './entry-store';
import { revisionOf } from './revisions';

/**
 * The course's revision of a lab that was opened by hand, if that is another. It grades in every view. The opened one is kept,
 * so that results made for it are recognised. Throws LabError.
 */
export async function deferToCourse(opened: ClassLab): Promise<LabFiles | string | undefined> {
  const entries = entriesIn();
  const course = readSyllabus(JSON.parse(entries.get(COURSE) ?? ''), ASSIGNABLE_LABS);
  const own = revisionsIn(course).find(({ id }) => id === opened.id);
  if (!own || own.code !== undefined || own.revision === revisionOf(opened).revision) return undefined;

  storeEntries(keepUnused(entries, revisionOf(opened)));
  return currentLab(entries, course, opened.id);
}
