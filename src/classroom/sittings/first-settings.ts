import { type Activity, activitiesOf, type Syllabus } from '../../course/syllabus/model';
import { Source } from '../../lab/format/reading/source';
import type { LabFile } from '../../lab/format/schema';
import { type Entries, firstSettingsKey } from '../gradebook/entries';
import { latestRevision } from '../gradebook/kept-labs';
import { type LoggedChange, NEW_EXAM_SETTINGS } from './changes';

const BUILT_IN_EXAM = 'mock-exam';

function isExam(activity: Activity): boolean {
  if (activity.kind !== 'lab') return false;
  if (!activity.files) return activity.id === BUILT_IN_EXAM;

  const { minutes, gradeAfterRestart } = new Source(activity.files['lab.yaml'] ?? '').value as LabFile;
  return Boolean(minutes && gradeAfterRestart);
}

/** The entries that give `settings` to the exams that a class has never had before. */
export function firstSettingsEntries(
  entries: Entries,
  before: Syllabus | null,
  after: Syllabus,
  settings = NEW_EXAM_SETTINGS,
): [string, string][] {
  const earlier = before ? activitiesOf(before) : [];
  const isNew = ({ kind, id }: Activity) =>
    !latestRevision(entries, id) && !earlier.some((each) => each.kind === kind && each.id === id);

  return activitiesOf(after)
    .filter((activity) => isNew(activity) && isExam(activity))
    .map(({ id: lab }) => {
      const change: LoggedChange = { id: 'first', lab, at: Date.now(), action: { kind: 'settings', settings } };
      return [firstSettingsKey(lab), JSON.stringify(change)];
    });
}
