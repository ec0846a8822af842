import { readFileSync, rmSync } from 'node:fs';
import Papa from 'papaparse';
import { onTestFinished } from 'vitest';
import { backupText, readGradebookBackup } from '../../../src/classroom/gradebook/backup';
import { courseChanges } from '../../../src/classroom/gradebook/course-changes';
import { gradebookCsv } from '../../../src/classroom/gradebook/gradebook';
import { classClient } from '../../../src/classroom/live/client';
import { csvOf } from '../../../src/classroom/roster/csv';
import type { Submission } from '../../../src/classroom/roster/submissions';
import { openClassFile } from '../../../src/classroom/server/database';
import { Exams } from '../../../src/classroom/server/exams/exams';
import { PaperPool } from '../../../src/classroom/server/exams/papers/paper-pool';
import { classRoutes } from '../../../src/classroom/server/routes';
import { upgradeClass } from '../../../src/classroom/server/schema';
import { ClassStore } from '../../../src/classroom/server/store';
import { sittingsCsv } from '../../../src/classroom/sittings/examinees';
import { readClass } from '../../../src/cli/grade/class-inputs';
import { gradeBackup } from '../../../src/cli/grade/gradebook';
import { gradebookJson, gradebookText } from '../../../src/cli/grade/gradebook-report';
import type { Grader } from '../../../src/cli/grade/graders';
import { ClassGrading } from '../../../src/cli/grade/server/class-grading';
import { classSource } from '../../../src/cli/grade/server/class-source';
import { syllabusFiles } from '../../../src/course/syllabus/files';
import { readSyllabus } from '../../../src/course/syllabus/read';
import { Catalogue } from '../../../src/lab/catalogue';
import type { LabFiles } from '../../../src/lab/format/files';
import { temporaryFile } from '../../cases/quorate';

const NO_LABS = new Catalogue({ labs: [], read: async () => ({}) });
const COURSE = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: 'notes' }] }] });

export const rowsOf = (csv: string) =>
  Papa.parse<Record<string, string>>(csv, { header: true, skipEmptyLines: true }).data;

/** The real routes, class file and grading. No socket is opened. */
export async function servedClass(grader: Grader, content: Uint8Array | string = '') {
  const path = temporaryFile('class.db', content);
  // An empty file is refused, and a missing one is a new class.
  if (content.length === 0) rmSync(path);
  const file = openClassFile(path);
  onTestFinished(() => file.close());
  upgradeClass(file);

  const store = new ClassStore(file);
  // No page opens the papers, so their machines aren't set up.
  const routes = classRoutes(
    store,
    () => [],
    undefined,
    new Exams(store, undefined, new PaperPool([async () => ({})])),
  );
  const client = (code: string) => classClient('http://127.0.0.1/', code, async (request) => routes.fetch(request));
  const entries = () => new Map(store.entriesAfter(0).map(({ key, value }) => [key, value]));

  /** What `quorate grade --class` makes of a copy of the file, by way of a backup. */
  async function gradebook(added: readonly Submission[] = []) {
    const kept = await readClass(temporaryFile('copy.db', readFileSync(path)), NO_LABS);
    const results = kept.results.map(({ text }, at) => ({ source: `result ${at}`, text }));
    const backup = readGradebookBackup(Buffer.from(backupText({ ...kept, results })));
    return (await gradeBackup(backup, { regrade: false }, added, [grader], NO_LABS)).gradebook;
  }

  return {
    store,
    content: () => readFileSync(path),
    client,
    entries,
    gradebook,
    handOut: (lab: LabFiles) =>
      store.saveEntries(
        courseChanges(entries(), null, readSyllabus(syllabusFiles(COURSE, new Map([['notes', lab]])), [])),
      ),
    /** As a server does that has just started. */
    grade: (jobs = 1) => new ClassGrading(classSource(store), NO_LABS, () => grader, { jobs }).settle(),
    told: () => Promise.all(store.members().map(async ({ code }) => (await client(code).report({})).grades)),
    async exports(added?: readonly Submission[]) {
      const book = await gradebook(added);
      const { exams, now } = await client(store.secret).examsOverview();
      return {
        csv: rowsOf(gradebookCsv(book, 'en')),
        byLab: rowsOf(
          csvOf(
            [{ id: 'one' }],
            book.rows.flatMap(({ cells }) => cells[0]?.results ?? []),
            'en',
          ),
        ),
        sittings: exams.flatMap((exam) => rowsOf(sittingsCsv(exam, book, now, 'en'))),
        json: gradebookJson(book, 'en'),
        text: gradebookText(book, 'en'),
      };
    },
  };
}
