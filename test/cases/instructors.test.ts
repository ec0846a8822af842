import { readFileSync } from 'node:fs';
import { labs } from 'virtual:labs';
import { expect, test } from 'vitest';
import { backupText } from '../../src/classroom/gradebook/backup';
import { courseChanges } from '../../src/classroom/gradebook/course-changes';
import { COURSE } from '../../src/classroom/gradebook/entries';
import { regradeEntry } from '../../src/classroom/gradebook/kept-labs';
import { gradeCommand } from '../../src/cli/grade';
import { localGrader } from '../../src/cli/grade/graders';
import { readLabFiles } from '../../src/cli/labs';
import { syllabusFiles } from '../../src/course/syllabus/files';
import type { Syllabus } from '../../src/course/syllabus/model';
import { readSyllabus } from '../../src/course/syllabus/read';
import { RELEASE_ONLY } from '../../src/kernel/test-runs';
import type { LabFiles } from '../../src/lab/format/files';
import { packZip } from '../../src/lab/format/pack';
import { jsonLines, outputOf, temporaryFile } from './quorate';

const FOLDER = 'test/cases/instructors';
const RESULT = `${FOLDER}/student-a.result.json`;
const HOME_NODE = readLabFiles(`${FOLDER}/home-node`);

const edited = (from: string | RegExp, to: string): LabFiles => ({
  ...HOME_NODE,
  'lab.yaml': (HOME_NODE['lab.yaml'] ?? '').replace(from, to),
});
const ONE_GOAL_FEWER = edited(/ {2}- id: resource-web\n( {4}.*\n)+/, '');
const STRICTER = edited("'192.168.90.201'", "'192.168.90.202'");

const grade = (...args: string[]) => outputOf(() => gradeCommand([...args, '--json', '--jobs', '1'], localGrader));

const courseWith = (lab: string, files?: LabFiles): Syllabus =>
  readSyllabus(
    syllabusFiles(`{title: T, days: [{activities: [{lab: ${lab}}]}]}`, new Map(files ? [[lab, files]] : [])),
    labs,
  );

/** The student's row in a class of 0.13.0, which has kept no lab, after the instructor has opened `course`. */
async function rowAfter(course: Syllabus, ...more: [string, string][]) {
  const before = courseWith('home-node', HOME_NODE);
  const entries = new Map([[COURSE, JSON.stringify(before.files)]]);
  const backup = backupText({
    entries: [...new Map([...entries, ...courseChanges(entries, before, course), ...more])],
    labs: [],
    results: [{ source: 'a', text: readFileSync(RESULT, 'utf8') }],
  });
  const { stdout } = await grade('--class', temporaryFile('backup.json', backup));
  return jsonLines<{ activities: object[]; notes: string[]; points: number }>(stdout)[0];
}

test('removing a goal refuses nobody, even where the earlier revision is unknown', RELEASE_ONLY, async () => {
  const { rc, stdout } = await grade(temporaryFile('lab.zip', packZip(ONE_GOAL_FEWER)), RESULT);
  expect([rc, jsonLines(stdout)]).toMatchObject([0, [{ standing: 'passed', points: 9, of: 9 }]]);
});

test('a stricter goal keeps the grade that the student saw, unless the instructor regrades', RELEASE_ONLY, async () => {
  const course = courseWith('home-node', STRICTER);
  expect(await rowAfter(course)).toMatchObject({
    activities: [{ standing: 'passed', points: 10, of: 10 }],
    notes: [expect.stringContaining('earlier revision')],
  });
  expect(await rowAfter(course, regradeEntry('home-node', true))).toMatchObject({
    activities: [{ standing: 'open' }],
    notes: [expect.stringContaining('not met now: vip2-ip')],
  });
});

test(
  'tomorrow’s course leaves today’s lab graded, and the row says why its total has fallen',
  RELEASE_ONLY,
  async () => {
    expect(await rowAfter(courseWith('first-cluster'))).toMatchObject({
      points: 0,
      activities: [{ id: 'first-cluster' }, { id: 'home-node', standing: 'passed', points: 10 }],
      notes: [expect.stringContaining('the totals leave it out')],
    });
  },
);

test('a roster’s failed lookup drops no student, and a row without a name is reported', async () => {
  const roster = `${readFileSync(`${FOLDER}/roster.csv`, 'utf8').trim()}\n2026003,\n`;
  const { stdout, stderr } = await grade('--roster', temporaryFile('roster.csv', roster));
  expect(jsonLines(stdout)).toMatchObject([{ name: 'Student A' }, { name: 'Student B' }]);
  expect(stderr).toMatch(/not read as students:\n {2}2026003\n$/);
});
