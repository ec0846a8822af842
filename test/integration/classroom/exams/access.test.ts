import { expect, test } from 'vitest';
import { assignmentKey, JOINING_CLOSED, ROSTER } from '../../../../src/classroom/gradebook/entries';
import { gradebookOf } from '../../../../src/classroom/gradebook/gradebook';
import { keepLabs } from '../../../../src/classroom/gradebook/kept-labs';
import { rosterChanges } from '../../../../src/classroom/gradebook/replace-roster';
import { listedIn, senderKey } from '../../../../src/classroom/gradebook/students';
import { randomId } from '../../../../src/classroom/live/joining';
import { changeList } from '../../../../src/classroom/sittings/change-list';
import { examineeNotes, examineesOf, sittingNotes } from '../../../../src/classroom/sittings/examinees';
import { firstSettingsEntries } from '../../../../src/classroom/sittings/first-settings';
import { syllabusFiles } from '../../../../src/course/syllabus/files';
import { readSyllabus } from '../../../../src/course/syllabus/read';
import { defined } from '../defined';
import { EXAM, EXAM_FILES, MINUTE } from './exam-class';
import { examClass } from './served-exam';

const FIRST = { lab: EXAM, number: 1, branch: 'a' };

const rosterOf = (names: readonly string[]) =>
  JSON.stringify(names.map((name, at) => ({ name, id: `s${at}`, email: '' })));

async function listedClass(names = ['Student C', 'Student D']) {
  const served = await examClass();
  const { network, change } = served;
  await network.instructor.saveEntry(ROSTER, rosterOf(names));
  await change({ kind: 'settings', settings: { sittings: 1, needsApproval: true } });

  const invitations = await network.instructor.invitations();
  const entries = () => new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
  return {
    ...served,
    entries,
    visitor: network.client(network.store.invitation),
    invited: (line: number) => network.client(defined(invitations[line]).code),
    async notes() {
      const exam = defined((await network.instructor.examsOverview()).exams[0]);
      return examineesOf(exam, gradebookOf([], entries(), null, [])).map((each) => examineeNotes(exam, each, 'en'));
    },
  };
}

function courseWith(lab = EXAM_FILES) {
  const text = JSON.stringify({ title: 'Course', days: [{ activities: [{ lab: EXAM }] }] });
  return readSyllabus(syllabusFiles(text, new Map([[EXAM, lab]])), []);
}

const COURSE = courseWith();
const UNTIMED = courseWith({
  ...EXAM_FILES,
  'lab.yaml': defined(EXAM_FILES['lab.yaml']).replace('minutes', 'duration'),
});

test.each([
  ['is added', [], null],
  ['has had results before it is added', keepLabs(new Map(), [{ id: EXAM, revision: 'tried' }]), null],
  ['was a lab of the course', [], UNTIMED],
  ['is sent again to an older copy of the class file', firstSettingsEntries(new Map(), null, COURSE), COURSE],
])('an exam that %s begins closed', async (_case, entries, before) => {
  const { network, enrol } = await examClass();
  network.store.saveEntries(firstSettingsEntries(new Map(entries), before, COURSE));

  await expect(enrol('Student A').sit()).rejects.toThrow('not-open');
});

test('an exam of an earlier release keeps its settings', () => {
  expect(firstSettingsEntries(new Map(), COURSE, COURSE)).toEqual([]);
});

test('only signing in accepts an invitation', async () => {
  const { network, invited } = await listedClass();
  expect(await invited(0).ownerName()).toBe('Student C (s0)');
  await expect(invited(0).report({})).rejects.toThrow('credential');

  expect(network.store.members()).toEqual([]);
});

test('a removed student’s invitation stops working, and only their line gets a new one', async () => {
  const { network, invited } = await listedClass();
  await network.instructor.remove((await invited(0).member()).id);
  await expect(invited(0).member()).rejects.toThrow('credential');
  const [reprinted] = await network.instructor.invitations();

  network.restart();
  await expect(invited(0).member()).rejects.toThrow('credential');
  expect((await network.client(defined(reprinted).code).member()).name).toBe('Student C');
  expect((await invited(1).member()).name).toBe('Student D');
});

test.each([
  ['corrects their name', ['Student Cee']],
  ['adds a namesake', ['Student C', 'Student C']],
])('after a roster that %s, a student’s new invitation gives no second sitting', async (_change, names) => {
  const { network, invited, entries } = await listedClass();
  await invited(0).member();
  const { sitting } = await invited(0).openSitting(FIRST);

  network.store.saveEntries(rosterChanges(entries(), rosterOf(names), () => true));
  const [reprinted] = await network.instructor.invitations();
  const student = network.client(defined(reprinted).code);
  await student.member();

  expect((await student.openSitting(FIRST)).sitting.id).toBe(sitting.id);
});

test('a student who sat by approval gets no second sitting from the invitation for their corrected name', async () => {
  const { network, enrol, change, entries } = await listedClass();
  const sitter = enrol('Student C');
  await change({ kind: 'approve', students: [sitter.id] });
  await sitter.sit();

  network.store.saveEntries(rosterChanges(entries(), rosterOf(['Student Cee']), () => true));
  const [reprinted] = await network.instructor.invitations();

  expect((await network.client(defined(reprinted).code).member()).id).toBe(sitter.id);
  expect(gradebookOf([], entries(), null, []).rows).toHaveLength(1);
});

test.each([false, true])(
  'a used invitation follows an assigned sitting, unless it has led to a sitting itself: %s',
  async (hasSat) => {
    const { network, enrol, change, invited, entries } = await listedClass();
    const sitter = enrol('Nickname');
    await change({ kind: 'approve', students: [sitter.id] });
    await sitter.sit();

    const holder = await invited(0).member();
    if (hasSat) await invited(0).openSitting(FIRST);
    const line = defined(listedIn(entries())[0]);
    await network.instructor.saveEntry(assignmentKey(senderKey('Nickname', sitter.id)), line.key);

    expect((await invited(0).member()).id).toBe(hasSat ? holder.id : sitter.id);
  },
);

test.each([null, 'Student D (s1)'])(
  'a mistaken assignment hands no invited student’s sitting to a classmate, also after joining as %s',
  async (typed) => {
    const { network, enrol, invited, entries } = await listedClass();
    if (typed) enrol(typed);
    const sitter = await invited(1).member();
    await invited(1).openSitting(FIRST);

    const line = defined(listedIn(entries())[0]);
    await network.instructor.saveEntry(assignmentKey(senderKey(sitter.name, sitter.id)), line.key);

    expect((await invited(0).member()).id).not.toBe(sitter.id);
    expect((await invited(1).member()).id).toBe(sitter.id);
  },
);

test.each([
  ['Nickname', ['Student C', 'Student D']],
  ['Kim', ['Kim', 'Kim']],
  ['Kim (s1)', ['Kim', 'Kim']],
  ['Joanne', ['Ann', 'Student D']],
])('correcting the assignment of %s takes the sitting back from the classmate who got it', async (name, names) => {
  const { network, enrol, change, invited, entries } = await listedClass(names);
  const sitter = enrol(name);
  await change({ kind: 'approve', students: [sitter.id] });
  await sitter.sit();
  const assignTo = (line: number) =>
    network.instructor.saveEntry(assignmentKey(senderKey(name, sitter.id)), defined(listedIn(entries())[line]).key);

  await assignTo(0);
  expect((await invited(0).member()).id).toBe(sitter.id);
  await assignTo(1);

  expect((await invited(0).member()).id).not.toBe(sitter.id);
  expect((await invited(1).member()).id).toBe(sitter.id);
});

test('renumbered namesakes stay themselves, with their used invitations and with reprinted ones', async () => {
  const { network, entries } = await listedClass();
  const numbered = (...names: string[]) =>
    JSON.stringify(names.map((name, at) => ({ name, id: `${at + 1}`, email: '' })));
  const codes = async () => (await network.instructor.invitations()).slice(-2).map(({ code }) => code);
  const membersBy = async (slips: string[]) => {
    const ids = [];
    for (const code of slips) ids.push((await network.client(code).member()).id);
    return ids;
  };
  await network.instructor.saveEntry(ROSTER, numbered('Kim', 'Kim'));
  const used = await codes();
  const members = await membersBy(used);

  for (const change of rosterChanges(entries(), numbered('Ann', 'Kim', 'Kim'), () => false))
    await network.instructor.saveEntry(...change);

  expect(await membersBy(used)).toEqual(members);
  expect(await membersBy(await codes())).toEqual(members);
});

test('a newcomer with a leaver’s number doesn’t inherit the leaver’s member', async () => {
  const { network, invited, entries } = await listedClass();
  const leaver = await invited(0).member();

  network.store.saveEntries(rosterChanges(entries(), rosterOf(['Student N'])));
  const [printed] = await network.instructor.invitations();

  expect((await network.client(defined(printed).code).member()).id).not.toBe(leaver.id);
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

test.each([
  ['one', []],
  ['two', ['Began in another browser before the invitation was used']],
])('a sitting that began in browser one, before its invitation was used in %s, notes %j', async (browser, notes) => {
  const { network, enrol, change, invited } = await listedClass();
  const sitter = enrol('Student C');
  await change({ kind: 'approve', students: [sitter.id] });
  const { sitting } = await sitter.server.openSitting({ ...FIRST, browser: 'one' });
  await sitter.server.report({ browser: 'one' });

  await invited(0).member();
  for (const each of [browser, 'one', 'three']) await invited(0).report({ browser: each });

  network.restart();
  expect(sittingNotes(network.store.sittings.get(sitting.id), network.now, 'en')).toEqual(notes);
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
  for (const line of [0, 1]) await invited(line).member();
  await invited(1).report({ browser: 'one' });
  await invited(0).openSitting({ ...FIRST, browser: 'two' });
  expect(await notes()).toEqual([[], []]);

  await invited(0).openSitting({ ...FIRST, branch: 'b', browser: 'one' });
  network.restart();
  expect(await notes()).toEqual([['Same browser as Student D'], ['Same browser as Student C']]);
  expect(sittingNotes(defined(network.store.sittings.all()[0]), network.now, 'en')).toEqual(['Opened in 2 browsers']);
});

test('a name that was typed in a classmate’s browser is noted for that classmate, unless its owner signs in there', async () => {
  const { network, visitor, invited, notes } = await listedClass();
  const taken = await visitor.join('Student D', { ticket: randomId() });
  await network.client(taken.code).report({ browser: 'one' });

  for (const line of [0, 1]) await invited(line).member();
  await invited(0).report({ browser: 'one' });
  await invited(1).report({ browser: 'two' });
  expect(await notes()).toEqual([
    ['Somebody joined as Student D in this student’s browser, without the invitation'],
    [],
  ]);

  await invited(1).report({ browser: 'one' });
  expect(await notes()).toEqual([['Same browser as Student D'], ['Same browser as Student C']]);
});

test('another name in a sitting’s browser is noted only while the sitting runs', async () => {
  const { network, visitor, invited, change } = await listedClass();
  async function joinAs(name: string, browser: string) {
    const { code } = await visitor.join(name, { isUnlisted: true });
    for (const _ of [1, 2]) await network.client(code).report({ browser });
  }

  await joinAs('Student E', 'one');
  await invited(0).member();
  const { sitting } = await invited(0).openSitting({ ...FIRST, browser: 'one' });
  await invited(0).report({ browser: 'one' });
  await joinAs('Student F', 'one');
  await joinAs('Student G', 'two');
  await change({ kind: 'collect' });
  await joinAs('Student H', 'one');

  network.restart();
  expect(sittingNotes(network.store.sittings.get(sitting.id), network.now, 'en')).toEqual([
    'During the sitting, its browser was signed in as Student F, which opens practice',
  ]);
});

test('once joining is closed, only invited and returning students get in', async () => {
  const { network, visitor, invited } = await listedClass();
  await network.instructor.saveEntry(JOINING_CLOSED, 'yes');
  for (const ticket of [undefined, randomId()])
    for (const name of ['Student C', 'Unlisted'])
      await expect(visitor.join(name, { ticket })).rejects.toThrow('joining-closed');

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

test('the list of changes says when the exam was opened', async () => {
  const { network, change } = await examClass();
  for (const isHeld of [true, false, false]) await change({ kind: 'settings', settings: { sittings: 1, isHeld } });

  const exam = defined((await network.instructor.examsOverview()).exams[0]);
  const texts = changeList(exam, gradebookOf([], new Map(), null, []), 'en').map(({ text }) => text);
  expect(texts.slice(-3).map((text) => text.split(':')[0])).toEqual(['Settings', 'Exam opened', 'Settings']);
});

test('of two members under one name, an invitation leads to the one who is sitting', async () => {
  const { enrol, change, invited } = await listedClass();
  enrol('Student C');
  const sitter = enrol('s0');
  await change({ kind: 'approve', students: [sitter.id] });
  await sitter.sit();

  expect((await invited(0).member()).id).toBe(sitter.id);
});
