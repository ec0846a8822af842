import { describe, expect, test } from 'vitest';
import { randomId } from '../../src/classroom/live/joining';
import { examineeNotes, sittingNotes } from '../../src/classroom/sittings/examinees';
import { sendStoredInput } from '../../src/classroom/sittings/outbox';
import { deleteStoredRemains } from '../../src/classroom/sittings/remains';
import { readCourseFiles } from '../../src/cli/grade/class-inputs';
import { ownLabsOf } from '../../src/course/syllabus/files';
import { syllabusForStudents } from '../../src/course/syllabus/student-edition';
import { labOfStudent } from '../../src/drills/student-lab';
import { readLab } from '../../src/lab/format/read-lab';
import { FOLDER, fromBackup, fromClassFile, MIDTERM, STUDENT_H, storedSitting } from './midterm-class';

const FINAL = 'class-exam-996ccb8f05';
const SECRETS = /56ddfc5e39c531c2582938baa6a31176|9397aedfa26d5c02408b386431292051/g;
const START_CODE = 'green heron';
/** Student H's paper, which was the last to be dealt. */
const LAST_SEED = 356_843_524;
const STUDENT_56 = 'class-EUFVK39AS89C';

describe.each([
  ['class file', fromClassFile],
  ['backup', fromBackup],
])('a %s of 1.3.0', (_form, open) => {
  async function overviewOf(lab: string) {
    const { client, store } = await open();
    const { exams, now } = await client(store.secret).examsOverview();
    return { exam: exams.find((each) => each.lab === lab)!, now };
  }

  /** Student B has not sat either exam. */
  async function invitedStudent() {
    const { client, store } = await open();
    const invitations = await client(store.secret).invitations();
    const student = client(invitations.find(({ name }) => name === 'Student B')!.code);
    await student.member();

    const begin = (lab: string, startCode?: string) =>
      student.openSitting({ lab, number: 1, branch: randomId(), startCode });
    return { store, student, begin };
  }

  test('keeps one exam closed, and asks for the other’s start code', async () => {
    const { begin } = await invitedStudent();

    await expect(begin(FINAL)).rejects.toThrow('not-open');
    await expect(begin(MIDTERM)).rejects.toThrow('start-code');
  });

  test('deals the next paper of its series', async () => {
    const { store, begin } = await invitedStudent();
    const { sitting } = await begin(MIDTERM, START_CODE);

    expect(store.sittings.get(sitting.id).seed).toBe(LAST_SEED + 1);
  });

  test('hands out its course without the secrets', async () => {
    const { student } = await invitedStudent();
    const course = JSON.stringify(await student.course());

    expect(course).toContain('Midterm');
    expect(course.match(SECRETS)).toBeNull();
  });

  test('keeps the notes on its sittings', async () => {
    const { exam, now } = await overviewOf(MIDTERM);
    const notes = exam.sittings.map((sitting) => [sitting.name, sittingNotes(sitting, now, 'en')]);

    expect(Object.fromEntries(notes)).toEqual({
      'Student C': [],
      'Student D': [expect.stringContaining('before the invitation'), expect.stringContaining('as Student E')],
      'Student F': [expect.stringContaining('Late input'), expect.stringContaining('finish arrived late')],
      'Student H': [],
    });
  });

  test('tells who was approved, and in whose browser another name was typed', async () => {
    const { exam } = await overviewOf(MIDTERM);
    const notesOn = (name: string) => {
      const sittings = exam.sittings.filter((sitting) => sitting.name === name);
      return examineeNotes(exam, { id: sittings[0]!.student, name, hasJoined: true, sittings }, 'en');
    };

    expect(notesOn('Student C')).toEqual([expect.stringContaining('Somebody joined as Student F')]);
    expect(notesOn('Student D')).toContain('Approved without an invitation');
  });

  test('tells who began an exam before the class had sittings', async () => {
    const { exam } = await overviewOf('two-notes');

    expect(exam.begunEarlier).toEqual([STUDENT_56]);
  });
});

test('a course of 1.3.0 keeps its exams’ secrets from the students', () => {
  const course = readCourseFiles(`${FOLDER}/course.zip`);

  expect(JSON.stringify(course).match(SECRETS)).toHaveLength(2);
  expect(JSON.stringify(syllabusForStudents(course)).match(SECRETS)).toBeNull();
});

test('a course of 1.3.0 draws the paper that a student got', async () => {
  const exam = ownLabsOf(readCourseFiles(`${FOLDER}/course.zip`)).get(MIDTERM)!;
  const drawn = readLab(null, await labOfStudent(exam, LAST_SEED));

  const items = await (await storedSitting()).all();
  const sealed = readLab(null, items.find((item) => 'work' in item)!.work.paper.files!);

  expect(drawn.machines).toEqual(sealed.machines);
  expect(drawn.goals.map(({ id }) => id)).toEqual(sealed.goals.map(({ id }) => id));
});

test('of the input that 1.3.0 left in a browser, only the unsent part outlasts the paper, and arrives late', async () => {
  const storage = await storedSitting();
  await deleteStoredRemains(storage, STUDENT_H.sitting);
  expect(await storage.all()).toMatchObject([{ from: 7 }, { from: 8 }, { from: 9 }]);

  const { client, store } = await fromClassFile();
  await sendStoredInput(client(STUDENT_H.code), STUDENT_H.id, storage);

  expect(store.sittings.get(STUDENT_H.sitting).branches).toMatchObject([{ onTime: 7, length: 10 }]);
  expect(await storage.all()).toEqual([]);
});
