import { readFileSync } from 'node:fs';
import { labInCourse } from '../../classroom/gradebook/course-labs';
import { COURSE } from '../../classroom/gradebook/entries';
import { gradebookOf } from '../../classroom/gradebook/gradebook';
import { readRoster } from '../../classroom/gradebook/read-roster';
import { rosterChanges } from '../../classroom/gradebook/replace-roster';
import type { Submission } from '../../classroom/roster/submissions';
import type { Summary } from '../../course/syllabus/model';
import { readSyllabus } from '../../course/syllabus/read';
import { labelOf } from '../../engine/class/check-text';
import { readLab } from '../../lab/format/read-lab';
import { labCatalogue } from '../labs';
import { readClass, readCourseFiles } from './class-inputs';
import { type Grader, gradeAll, type Task } from './graders';

export interface ClassOptions {
  readonly course?: string;
  readonly roster?: string;
  readonly class?: string;
  readonly regrade: boolean;
  readonly limit?: number;
}

/** Grades each result by its own lab, and makes the class page's gradebook. Throws LabError and GradebookError. */
export async function gradeClass(options: ClassOptions, added: readonly Submission[], graders: readonly Grader[]) {
  const catalogue = labCatalogue();
  const kept = options.class === undefined ? { entries: [], labs: [], results: [] } : await readClass(options.class);
  const entries = new Map(kept.entries);
  if (options.roster !== undefined) {
    const roster = JSON.stringify(readRoster(readFileSync(options.roster)));
    for (const [key, value] of rosterChanges(entries, roster)) entries.set(key, value);
  }
  const courseFiles =
    options.course === undefined ? JSON.parse(entries.get(COURSE) || 'null') : readCourseFiles(options.course);
  const course = courseFiles ? readSyllabus(courseFiles, catalogue.labs) : null;
  const tables = new Map(
    kept.labs.map((table) => [typeof table.lab === 'string' ? table.lab : readLab(null, table.lab).id, table]),
  );

  const submissions = [...kept.results, ...added];
  const labels = await Promise.all(submissions.map(({ text }) => labelOf(text)));
  const tasks = new Map<string, Omit<Task, 'text'>>();
  const labs: Summary[] = [];
  for (const id of new Set(labels.flatMap((each) => ('label' in each ? each.label.lab : [])))) {
    const lab = (await labInCourse(course, id)) ?? tables.get(id)?.lab ?? id;
    if (lab === id && !catalogue.labs.some((each) => each.id === id)) continue;
    const files = typeof lab === 'string' ? await catalogue.files(lab) : lab;
    tasks.set(id, { files, regrade: options.regrade || tables.get(id)?.regrade });
    labs.push({ id, title: readLab(null, files).title });
  }
  const graded = await gradeAll(submissions, (lab) => tasks.get(lab), graders, options.limit);
  return { graded, gradebook: gradebookOf(graded, entries, course, labs) };
}
