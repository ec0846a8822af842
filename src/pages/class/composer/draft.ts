import { stringify } from 'yaml';
import { textAt } from '../../../authoring/lab-yaml';
import { ownLabsOf, syllabusFiles } from '../../../course/syllabus/files';
import { activitiesOf, type Summary, type Syllabus } from '../../../course/syllabus/model';
import { parseSyllabus } from '../../../course/syllabus/read';
import type { ActivityEntry, SyllabusFile } from '../../../course/syllabus/schema';
import { isSecretExam } from '../../../course/syllabus/secret-exam';
import { EDITION } from '../../../drills/edition';
import type { LabFiles } from '../../../lab/format/files';
import { separateId, withLabId } from './lab-identity';
import { composerMessages } from './messages';

export const SCHEMA_FILE = '.course.schema.json';

/** Makes release 1.2.0 refuse the course. Its message advises writing 1, so the line carries a warning. */
const SECRET_FORMAT = `# ${composerMessages.en.keepFormat}
# ${composerMessages.ko.keepFormat}
format: 2
`;

/** A copy of a course that an edit may change. */
export interface Draft {
  readonly file: SyllabusFile;
  readonly labs: Map<string, LabFiles>;
}

export type Edit = (change: (draft: Draft) => unknown) => void;

const entriesOf = ({ days }: SyllabusFile) => days.flatMap(({ activities }) => activities);
const lists = (file: SyllabusFile, lab: string) => entriesOf(file).some((entry) => 'lab' in entry && entry.lab === lab);

function filesOf({ file, labs }: Draft): LabFiles {
  const listed = new Map([...labs].filter(([name]) => lists(file, name)));

  const format = [...listed.values()].some(isSecretExam) ? SECRET_FORMAT : '';
  const text = format + stringify({ ...file, format: undefined });

  return syllabusFiles(`# yaml-language-server: $schema=${SCHEMA_FILE}\n${text}`, listed);
}

export const newCourse = (title: string): LabFiles =>
  filesOf({ file: { title, days: [{ activities: [] }] }, labs: new Map() });

export function edited(files: LabFiles, change: (draft: Draft) => unknown): LabFiles {
  const draft = { file: parseSyllabus(files).file, labs: new Map(ownLabsOf(files)) };
  change(draft);
  return filesOf(draft);
}

/** A new drill set draws from the newest causes. A further set on one topic gets another seed, so that its drills differ. */
export function addActivity({ file }: Draft, day: number, entry: ActivityEntry): void {
  const seeds = entriesOf(file).flatMap((other) =>
    'drills' in other && 'drills' in entry && other.drills === entry.drills ? (other.seed ?? 1) : [],
  );
  file.days[day]?.activities.push({
    ...entry,
    ...('drills' in entry && { edition: EDITION }),
    ...(seeds.length > 0 && { seed: Math.max(...seeds) + 1 }),
  });
}

/** Adds a lab under `id`. A lab that has this id already is replaced where it is. */
export function addOwnLab(draft: Draft, day: number, id: string, files: LabFiles): void {
  // In a course that was written by hand, a folder need not have its lab's id.
  const [folder = id] = [...draft.labs].find(([, own]) => textAt(own['lab.yaml'], 'id') === id) ?? [];
  draft.labs.set(folder, withLabId(files, id));
  if (!lists(draft.file, folder)) addActivity(draft, day, { lab: folder });
}

/** The files of a course in which the labs `ids` have ids that none of the `known` labs has. */
export const withSeparateLabs = (course: Syllabus, ids: readonly string[], known: readonly Summary[]): LabFiles =>
  edited(course.files, ({ labs }) => {
    for (const [folder, files] of labs) {
      const id = textAt(files['lab.yaml'], 'id') ?? '';
      if (ids.includes(id)) labs.set(folder, withLabId(files, separateId(id, files, known)));
    }
  });

/** Adds the days of `added` to the draft of `course`. A lab that both have stays where it is, in the added version. */
export function appendCourse({ file, labs }: Draft, course: Syllabus, added: Syllabus): void {
  const entries = entriesOf(file);
  const listed = new Map(activitiesOf(course).map(({ kind, id }, at) => [`${kind} ${id}`, entries[at]]));
  for (const [day, { title, activities: offered }] of parseSyllabus(added.files).file.days.entries()) {
    const activities = offered.flatMap((entry, index): ActivityEntry[] => {
      const activity = added.days[day]?.activities[index];
      if (!activity || activity.kind === 'chapter') return [entry];
      const known = listed.get(`${activity.kind} ${activity.id}`);
      if (activity.kind === 'drills' || !activity.files) return known ? [] : [entry];

      // The two courses may use one folder's name for different labs.
      let name = known && 'lab' in known ? known.lab : activity.id;
      while (!known && lists(file, name)) name += '-2';
      labs.set(name, activity.files);
      return known ? [] : [{ ...entry, lab: name }];
    });
    if (activities.length > 0) file.days.push({ title, activities });
  }
}

/** At either end of its day, an activity moves on to the neighbouring day. */
export function moveActivity({ file: { days } }: Draft, day: number, index: number, step: -1 | 1): void {
  const from = days[day]?.activities ?? [];
  const to = from[index + step] ? from : days[day + step]?.activities;
  if (!to) return;
  const endOfOtherDay = step === 1 ? 0 : to.length;
  to.splice(to === from ? index + step : endOfOtherDay, 0, ...from.splice(index, 1));
}
