import { readFileSync } from 'node:fs';
import type { GradebookBackup } from '../../classroom/gradebook/backup';
import { revisionsIn } from '../../classroom/gradebook/course-changes';
import { COURSE } from '../../classroom/gradebook/entries';
import { gradebookOf } from '../../classroom/gradebook/gradebook';
import { keepLabs, regradeEntry, withHistories } from '../../classroom/gradebook/kept-labs';
import { readRoster } from '../../classroom/gradebook/read-roster';
import { rosterChanges } from '../../classroom/gradebook/replace-roster';
import { classResults } from '../../classroom/grades/class-results';
import { GradeRecords, isConclusive } from '../../classroom/grades/grade-records';
import { inheritedEntries } from '../../classroom/grades/inherited';
import { type Submission, unchecked } from '../../classroom/roster/submissions';
import { assignableIn } from '../../course/syllabus/assignable';
import { syllabusFiles } from '../../course/syllabus/files';
import { readSyllabus } from '../../course/syllabus/read';
import { isPracticeLab } from '../../drills/practice-lab';
import { labelOf } from '../../engine/class/check-text';
import type { Catalogue } from '../../lab/catalogue';
import type { LabFiles } from '../../lab/format/files';
import { readLab } from '../../lab/format/read-lab';
import type { Language } from '../../text/translated';
import { labCatalogue } from '../labs';
import { readClass, readCourseFiles, readCourseHistory } from './class-inputs';
import { type Grader, gradeAll } from './graders';
import { type LabGrading, labGrading } from './lab-grading';

export interface ClassOptions {
  readonly course?: string;
  /** Stands for a course that has only this built-in lab. */
  readonly lab?: string;
  readonly roster?: string;
  readonly class?: string;
  readonly regrade: boolean;
  readonly limit?: number;
  readonly language?: Language;
}

/** Grades each result by its own lab, and makes the class page's gradebook. Throws LabError and GradebookError. */
export async function gradeClass(options: ClassOptions, added: readonly Submission[], graders: readonly Grader[]) {
  const catalogue = labCatalogue();
  const kept =
    options.class === undefined
      ? { entries: [], labs: [], results: [] }
      : await readClass(options.class, catalogue, options.language);
  return gradeBackup(kept, options, added, graders, catalogue);
}

/** The same for a class that has been read already. */
export async function gradeBackup(
  kept: GradebookBackup,
  options: ClassOptions,
  added: readonly Submission[],
  graders: readonly Grader[],
  catalogue: Catalogue,
) {
  const histories = options.course === undefined ? new Map() : readCourseHistory(options.course);
  const entries = withHistories(new Map([...kept.entries, ...inheritedEntries(new Map(kept.entries))]), histories);
  const roster = options.roster === undefined ? null : readRoster(readFileSync(options.roster));
  if (roster)
    for (const [key, value] of rosterChanges(entries, JSON.stringify(roster.students))) entries.set(key, value);
  const builtIn = assignableIn(catalogue);
  const courseOf = (files: LabFiles | null) => files && readSyllabus(files, builtIn);
  const stored = courseOf(JSON.parse(entries.get(COURSE) || 'null'));
  const course = courseOf(givenCourse(options)) ?? stored;
  if (course !== stored)
    for (const [key, value] of keepLabs(entries, [stored, course].flatMap(revisionsIn))) entries.set(key, value);
  const tables = new Map(
    kept.labs.map((table) => [typeof table.lab === 'string' ? table.lab : readLab(null, table.lab).id, table]),
  );

  const submissions = await Promise.all(
    [...kept.results, ...added].map(
      async ({ source, text }): Promise<Submission> => ({ source, text, ...(await labelOf(text)) }),
    ),
  );
  const labs = new Map<string, LabGrading>();
  for (const id of new Set(submissions.flatMap(({ label }) => label?.lab ?? []))) {
    if (options.regrade) entries.set(...regradeEntry(id, true));
    const lab = await labGrading(id, { entries, course, catalogue }, tables.get(id));
    if (lab) labs.set(id, lab);
  }

  const graded = await gradeUnrecorded(submissions, new GradeRecords(entries), labs, graders, options.limit);
  const gradebook = gradebookOf(graded, entries, course, [...labs.values(), ...builtIn], { isPracticeLab });
  const isPractice = ({ label }: Submission) => label && !gradebook.columns.some(({ id }) => id === label.lab);
  return {
    graded,
    counted: classResults(graded, entries).submissions.filter((each) => !each.isBlank && !isPractice(each)),
    gradebook,
    skipped: roster?.skipped ?? [],
  };
}

function givenCourse({ course, lab }: ClassOptions): LabFiles | null {
  if (course !== undefined) return readCourseFiles(course);
  if (lab === undefined) return null;

  return syllabusFiles(JSON.stringify({ title: lab, days: [{ activities: [{ lab }] }] }), new Map());
}

/** Replays only the results whose outcome is not on record. */
async function gradeUnrecorded(
  submissions: readonly Submission[],
  records: GradeRecords,
  labs: ReadonlyMap<string, LabGrading>,
  graders: readonly Grader[],
  limit?: number,
): Promise<Submission[]> {
  const withRecords = (submission: Submission) => {
    const lab = labs.get(submission.label?.lab ?? '');
    return lab ? records.applyTo(submission, lab.basis) : submission;
  };

  const known = submissions.map(withRecords);
  const due = known.filter((each) => !isConclusive(each)).map(unchecked);
  const replayed = await gradeAll(due, (id) => labs.get(id)?.task, graders, limit);
  return known.map((each) => (isConclusive(each) ? each : withRecords(replayed.shift() ?? each)));
}
