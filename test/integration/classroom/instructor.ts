import { courseChanges } from '../../../src/classroom/gradebook/course-changes';
import { COURSE } from '../../../src/classroom/gradebook/entries';
import type { Gradebook } from '../../../src/classroom/gradebook/gradebook';
import { gradebookOf } from '../../../src/classroom/gradebook/gradebook';
import type { ClassClient } from '../../../src/classroom/live/client';
import { type Submission, unchecked } from '../../../src/classroom/roster/submissions';
import { gradeBackup } from '../../../src/cli/grade/gradebook';
import type { Grader } from '../../../src/cli/grade/graders';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import type { Syllabus } from '../../../src/course/syllabus/model';
import { readSyllabus } from '../../../src/course/syllabus/read';
import { Catalogue } from '../../../src/lab/catalogue';
import { labFiles, type Version } from './computer';
import { defined } from './defined';

/** These courses have only their own labs. */
const NO_LABS = new Catalogue({ labs: [], read: async () => ({}) });

/** The labs of a course, each in one version. */
export type Plan = Readonly<Record<string, Version>>;

function courseOf(plan: Plan): Syllabus {
  const activities = Object.keys(plan).map((lab) => ({ lab }));
  const own = Object.entries(plan).map(([lab, version]) => [lab, labFiles(lab, version)] as const);
  return readSyllabus(syllabusFiles(JSON.stringify({ title: 'Course', days: [{ activities }] }), new Map(own)), []);
}

/** The instructor's actions, by the functions behind the class page. It remembers nothing, like a new browser each time. */
export class Instructor {
  constructor(
    readonly server: () => ClassClient,
    readonly grader: Grader,
  ) {}

  async entries(): Promise<Map<string, string>> {
    return new Map((await this.server().entries(0)).map(({ key, value }) => [key, value]));
  }

  async results(): Promise<Submission[]> {
    const received: Submission[] = [];
    for (
      let page = await this.server().results(0);
      page.length > 0;
      page = await this.server().results(defined(page.at(-1)).number)
    )
      received.push(...page.map(({ number, text }) => ({ source: String(number), text })));
    return received;
  }

  /** The entries that the page stores for another course, and then sends one by one. */
  async changesFor(plan: Plan): Promise<[string, string][]> {
    const entries = await this.entries();
    return courseChanges(entries, courseIn(entries), courseOf(plan));
  }

  /** What `quorate grade --class` prints. */
  async gradebook(results: readonly Submission[], entries: ReadonlyMap<string, string>): Promise<Gradebook> {
    return (await this.#grade(results, entries)).gradebook;
  }

  /** What the page exports before the results that `isLate` picks are graded. */
  async earlyGradebook(results: readonly Submission[], entries: ReadonlyMap<string, string>, isLate: () => boolean) {
    const { graded, gradebook } = await this.#grade(results, entries);
    const sofar = graded.map((each) => (isLate() ? unchecked(each) : each));
    return gradebookOf(sofar, entries, courseIn(entries), gradebook.columns);
  }

  #grade(results: readonly Submission[], entries: ReadonlyMap<string, string>) {
    return gradeBackup(
      { entries: [...entries], labs: [], results: [...results] },
      { regrade: false },
      [],
      [this.grader],
      NO_LABS,
    );
  }
}

function courseIn(entries: ReadonlyMap<string, string>): Syllabus | null {
  const files = entries.get(COURSE);
  return files ? readSyllabus(JSON.parse(files), []) : null;
}
