import { expect, test } from 'vitest';
import { syllabusFiles } from '../../course/syllabus/files';
import { readSyllabus } from '../../course/syllabus/read';
import { labOfTaskCode } from '../../drills/tasks/link';
import type { LabFiles } from '../../lab/format/files';
import { archiveKey } from '../sittings/archive-keys';
import { newExamKeys, secretExam } from '../sittings/new-exam';
import { backupText, type GradebookBackup, readGradebookBackup } from './backup';
import { courseChanges } from './course-changes';
import { firstSettingsKey, invitedKey, JOINING_CLOSED, revokedKey } from './entries';
import { historyText } from './history-file';

/** The highest format that 1.2.0 reads. */
const RELEASED_FORMAT = 2;
const KEYS = newExamKeys();
const SECRET_EXAM = secretExam(KEYS, { minutes: 30, skills: [] });

const textOf = (parts: Partial<GradebookBackup>) => backupText({ entries: [], labs: [], results: [], ...parts });
const formatIn = (text: string): number => JSON.parse(text).format;

function entriesOfCourse(lab: string, files: LabFiles): [string, string][] {
  const plan = JSON.stringify({ title: 'Exam', days: [{ activities: [{ lab }] }] });
  return courseChanges(new Map(), null, readSyllabus(syllabusFiles(plan, new Map([[lab, files]])), []));
}

test('a backup with an exam’s secret is too new for 1.2.0, and is read whole', () => {
  const entries = entriesOfCourse(KEYS.id, SECRET_EXAM);
  const texts = [
    textOf({ entries }),
    textOf({ labs: [{ lab: SECRET_EXAM, seconds: 60, regrade: false }] }),
    historyText(new Map(entries)),
  ];

  for (const text of texts) {
    expect(text).toContain(KEYS.secret);
    expect(formatIn(text)).toBeGreaterThan(RELEASED_FORMAT);
  }
  expect(readGradebookBackup(Buffer.from(textOf({ entries }))).entries).toEqual(entries);
});

test.each([JOINING_CLOSED, invitedKey('a'), revokedKey('a'), firstSettingsKey('a'), archiveKey('a')])(
  'a backup with %s is too new for 1.2.0',
  (key) => {
    expect(formatIn(textOf({ entries: [[key, 'value']] }))).toBeGreaterThan(RELEASED_FORMAT);
  },
);

test('a backup with a public exam, in which joining is open again, keeps the first format', () => {
  const code = 'exam-set-2-5-30-0';
  const entries = entriesOfCourse(code, labOfTaskCode(code));

  expect(formatIn(textOf({ entries: [...entries, [JOINING_CLOSED, '']] }))).toBe(1);
});
