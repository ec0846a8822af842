import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { courseChanges } from '../../src/classroom/gradebook/course-changes';
import { gradebookOf, studentNotes } from '../../src/classroom/gradebook/gradebook';
import { HELD_FOR } from '../../src/classroom/grades/keys';
import { randomId } from '../../src/classroom/live/joining';
import { newExamKeys, secretExam } from '../../src/classroom/sittings/new-exam';
import { localGrader } from '../../src/cli/grade/graders';
import { syllabusFiles } from '../../src/course/syllabus/files';
import { readSyllabus } from '../../src/course/syllabus/read';
import { servedClass } from '../integration/grades/served-class';

const EXAM = 'two-notes';
const STUDENT_56 = 'class-EUFVK39AS89C';
const STUDENT_A = 'class-HPYLU3D42Z53';
const STUDENT_B = 'class-S3P8DP7GK2F7';
/** What Student A's browser sent when it joined. The file has only a digest of it. */
const TICKET = '9f775d3c497bcc21571c7424a0581071';

const openClass = () => servedClass(localGrader(), gunzipSync(readFileSync('test/released/1.2.0/upgraded.db.gz')));

test('a class that 1.2.0 upgraded knows who began earlier, and whose results are held or accepted', async () => {
  const { client, store } = await openClass();
  const { exams } = await client(store.secret).examsOverview();

  expect(exams).toMatchObject([
    {
      lab: EXAM,
      begunEarlier: [STUDENT_56],
      held: [{ student: STUDENT_B, count: 1 }],
      changes: [{ action: { kind: 'settings' } }, { action: { kind: 'accept-results', student: STUDENT_A } }],
    },
  ]);
});

test('a result that 1.2.0 held counts once the instructor accepts it', async () => {
  const { client, store, exports } = await openClass();
  const points = async () =>
    Object.fromEntries((await exports()).csv.map((row) => [row.Name, row['Two notes: Points']]));
  expect(await points()).toEqual({ 'Student 56': '1', 'Student A': '4', 'Student B': '' });

  await client(store.secret).changeExam({
    id: randomId(),
    lab: EXAM,
    action: { kind: 'accept-results', student: STUDENT_B },
  });
  expect(await points()).toEqual({ 'Student 56': '1', 'Student A': '4', 'Student B': '3' });
});

test('a browser that 1.2.0 admitted needs no approval, and another one does', async () => {
  const { client, store } = await openClass();
  const { join } = client(store.invitation);

  expect(await join('Student A', { ticket: TICKET })).toMatchObject({ id: STUDENT_A });
  await expect(join('Student A', { ticket: randomId() })).rejects.toMatchObject({ problem: 'waiting' });
});

test("the gradebook notes a held result until it is accepted, in place of 'Nothing handed in'", async () => {
  const { client, store, exports } = await openClass();
  const notes = async () => Object.fromEntries((await exports()).csv.map((row) => [row.Name, row.Notes]));
  expect(await notes()).toMatchObject({
    'Student A': 'Two notes: Not timed by the class server.',
    'Student B': 'Two notes: A result without a sitting is not counted',
  });

  const action = { kind: 'accept-results', student: STUDENT_B } as const;
  await client(store.secret).changeExam({ id: randomId(), lab: EXAM, action });
  expect(await notes()).toMatchObject({ 'Student B': expect.not.stringContaining('not counted') });
});

test('a further result without a sitting is noted beside an accepted one', async () => {
  const { store, gradebook } = await openClass();
  const held = store.heldResults.all()[0]!;
  store.heldResults.hold({ ...held, student: STUDENT_A, text: held.text.replace(STUDENT_B, STUDENT_A) });

  const noted = (await gradebook()).rows.filter(({ heldExams }) => heldExams.some(({ id }) => id === EXAM));
  expect(noted.map(({ student }) => student[0].name)).toEqual(['Student A', 'Student B']);
});

test('the note on a held result goes when its exam leaves the course, and returns with it', async () => {
  const { store, entries, gradebook } = await openClass();
  const flags = async () => (await gradebook()).rows.find(({ student }) => student[0].name === 'Student B')?.flags;
  const withExam = [...entries()];
  const course = JSON.stringify({ title: 'Course', days: [{ activities: [{ chapter: 'quorum' }] }] });

  store.saveEntries(courseChanges(entries(), null, readSyllabus(syllabusFiles(course, new Map()), [])));
  expect(await flags()).not.toContain('held');

  store.saveEntries(withExam);
  expect(await flags()).toContain('held');
});

test('the note on a held result stays while its exam counts beside a course of new exams', async () => {
  const { store, entries, gradebook } = await openClass();
  const course = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: 'midterm' }] }] });
  const exam = secretExam({ ...newExamKeys(), id: 'midterm' }, { minutes: 30, skills: [] });
  const files = syllabusFiles(course, new Map([['midterm', exam]]));

  store.saveEntries(courseChanges(entries(), null, readSyllabus(files, [])));

  const { rows } = await gradebook();
  expect(rows.find(({ student }) => student[0].name === 'Student B')?.flags).toContain('held');
});

test('a backup that is restored into a new class tells who began before the upgrade', async () => {
  const old = await openClass();
  const backup = [...old.entries(), ...(await old.client(old.store.secret).examArchive())];

  const { client, store } = await servedClass(localGrader());
  const instructor = client(store.secret);
  expect((await instructor.examsOverview()).exams).toEqual([]);

  for (const [key, value] of backup) await instructor.saveEntry(key, value);

  expect((await instructor.examsOverview()).exams).toMatchObject([{ lab: EXAM, begunEarlier: [STUDENT_56] }]);
});

test('a held result that a backup of 1.2.0 lists without its exam is still noted', async () => {
  const { entries } = await openClass();
  const saved = new Map([...entries()].filter(([key]) => !key.startsWith(HELD_FOR)));

  const notes = gradebookOf([], saved, null, []).rows.flatMap((row) => studentNotes(row, 'en'));
  expect(notes).toContain('An exam result without a sitting is not counted');
});
