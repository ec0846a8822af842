import { expect, test } from 'vitest';
import { JOINING_CLOSED, ROSTER } from '../../../../src/classroom/gradebook/entries';
import { gradebookOf } from '../../../../src/classroom/gradebook/gradebook';
import { randomId } from '../../../../src/classroom/live/joining';
import { examineeNotes, examineesOf, sittingNotes } from '../../../../src/classroom/sittings/examinees';
import { firstSettingsEntries } from '../../../../src/classroom/sittings/first-settings';
import { syllabusFiles } from '../../../../src/course/syllabus/files';
import { readSyllabus } from '../../../../src/course/syllabus/read';
import { defined } from '../defined';
import { EXAM, EXAM_FILES, MINUTE } from './exam-class';
import { examClass } from './served-exam';

const FIRST = { lab: EXAM, number: 1, branch: 'a' };

async function listedClass(names = ['Student C', 'Student D']) {
  const served = await examClass();
  const { network, change } = served;
  await network.instructor.saveEntry(
    ROSTER,
    JSON.stringify(names.map((name, at) => ({ name, id: `s${at}`, email: '' }))),
  );
  await change({ kind: 'settings', settings: { sittings: 1, needsApproval: true } });

  const invitations = await network.instructor.invitations();
  return {
    ...served,
    visitor: network.client(network.store.invitation),
    invited: (line: number) => network.client(defined(invitations[line]).code),
    async notes() {
      const exam = defined((await network.instructor.examsOverview()).exams[0]);
      const entries = new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
      return examineesOf(exam, gradebookOf([], entries, null, [])).map((each) => examineeNotes(exam, each, 'en'));
    },
  };
}

test('an exam that is added begins closed, and one that the class had keeps its settings', async () => {
  const { network, enrol } = await examClass();
  const text = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: EXAM }] }] });
  const course = readSyllabus(syllabusFiles(text, new Map([[EXAM, EXAM_FILES]])), []);
  expect(firstSettingsEntries(new Map(), course, course)).toEqual([]);

  network.store.saveEntries(firstSettingsEntries(new Map(), null, course));
  await expect(enrol('Student A').sit()).rejects.toThrow('not-open');
});

test('typing a classmate’s name opens no paper, and their invitation takes the name back', async () => {
  const { network, visitor, invited } = await listedClass();
  const ticket = randomId();
  const taken = await visitor.join('student d', { ticket });
  await expect(network.client(taken.code).openSitting(FIRST)).rejects.toThrow('needs-approval');

  expect((await invited(1).member()).id).toBe(taken.id);
  await expect(network.client(taken.code).openSitting(FIRST)).rejects.toThrow('credential');
  await expect(visitor.join('student d', { ticket })).rejects.toThrow('waiting');

  network.restart();
  expect((await invited(1).openSitting(FIRST)).sitting.number).toBe(1);
});

test('somebody outside the roster sits only with approval, which is noted', async () => {
  const { network, visitor, change, notes } = await listedClass();
  const { id, code } = await visitor.join('Student E', { isUnlisted: true });
  await expect(network.client(code).openSitting(FIRST)).rejects.toThrow('needs-approval');

  await change({ kind: 'approve', students: [id] });
  await network.client(code).openSitting(FIRST);
  expect(await notes()).toEqual([[], [], ['Approved without an invitation']]);
});

test('namesakes on the roster are invited as two students', async () => {
  const { invited } = await listedClass(['Student C', 'Student C']);
  expect((await invited(0).member()).name).toBe('Student C (s0)');
  expect((await invited(1).member()).name).toBe('Student C (s1)');
});

test('two names in one browser, and one sitting in two, are noted', async () => {
  const { network, invited, notes } = await listedClass();
  await invited(1).report({ browser: 'one' });
  await invited(0).openSitting({ ...FIRST, browser: 'two' });
  expect(await notes()).toEqual([[], []]);

  await invited(0).openSitting({ ...FIRST, branch: 'b', browser: 'one' });
  network.restart();
  expect(await notes()).toEqual([['Same browser as Student D'], ['Same browser as Student C']]);
  expect(sittingNotes(defined(network.store.sittings.all()[0]), network.now, 'en')).toEqual(['Opened in 2 browsers']);
});

test('once joining is closed, only invited and returning students get in', async () => {
  const { network, visitor, invited } = await listedClass();
  await network.instructor.saveEntry(JOINING_CLOSED, 'yes');
  for (const ticket of [undefined, randomId()])
    await expect(visitor.join('Student C', { ticket })).rejects.toThrow('joining-closed');

  await invited(0).member();
  await expect(visitor.join('Student C', { ticket: randomId() })).rejects.toThrow('waiting');
});

test('replaced links stop working, and members stay signed in', async () => {
  const { network, visitor, invited } = await listedClass();
  const { instructor } = network;
  await instructor.renewLinks({ includesInstructor: false });
  await expect(visitor.join('Student C')).rejects.toThrow('credential');
  const member = await invited(0).member();

  const { secret } = await instructor.renewLinks({ includesInstructor: true });
  await expect(instructor.view()).rejects.toThrow('credential');
  await expect(invited(1).member()).rejects.toThrow('credential');

  network.restart();
  expect(await invited(0).member()).toEqual(member);
  expect((await network.client(secret).view()).students).toMatchObject([member]);
});

test('a start code is needed to begin but not to continue, and allows ten tries a minute', async () => {
  const { network, enrol, change } = await examClass();
  await change({ kind: 'settings', settings: { sittings: 1, startCode: 'Blue 42' } });
  const { server } = enrol('Student A');
  const begin = (startCode?: string) => server.openSitting({ ...FIRST, startCode });
  expect(JSON.stringify(await server.report({}))).not.toContain('Blue');

  for (const guess of [undefined, ...'123456789']) await expect(begin(guess)).rejects.toThrow(/^start-code$/);
  await expect(begin('Blue 42')).rejects.toThrow('start-code-tries');

  network.now += MINUTE;
  const { sitting } = await begin('blue42');
  expect((await server.openSitting({ ...FIRST, branch: 'b' })).sitting).toEqual(sitting);
});
