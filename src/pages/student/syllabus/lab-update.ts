import { activitiesOf, type Syllabus } from '../../../course/syllabus/model';
import { SET_FILE } from '../../../drills/lab-files';
import { labPrint } from '../../../lab/format/files';
import { sittingOf } from '../../../lab/format/sitting-key';
import { isLabOf } from './activity-status';

/** The course's files for a lab, if they are not its own: another version, or a set, from which it may have been drawn. */
export function possibleUpdateOf(syllabus?: Syllabus | null, lab?: string | null) {
  const activity = syllabus && lab ? activitiesOf(syllabus).find((each) => isLabOf(each, lab)) : undefined;
  if (activity?.kind !== 'lab' || !activity.files || sittingOf(lab)) return null;

  const key = `${activity.id}@${labPrint(activity.files)}`;
  return key === lab ? null : { activity, key, files: activity.files };
}

/** The course's version of a lab, if that is certainly another. Of a set, only the engine can tell. */
export function updateOf(syllabus?: Syllabus | null, lab?: string | null) {
  const update = possibleUpdateOf(syllabus, lab);
  return update && SET_FILE in update.files ? null : update;
}
