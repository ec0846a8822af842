import { activitiesOf, type Syllabus } from '../../course/syllabus/model';
import type { LabFiles } from '../../lab/format/files';

/** The lab that a course grades the results for `id` by: its files, or the id of a built-in one. Throws LabError. */
export async function labInCourse(course: Syllabus | null, id: string): Promise<LabFiles | string | undefined> {
  const activity = course && activitiesOf(course).find((each) => each.kind !== 'chapter' && each.id === id);
  if (activity?.kind === 'drills') return (await import('../../drills/link')).labOfCode(activity.code);
  return activity?.kind === 'lab' ? (activity.files ?? id) : undefined;
}
