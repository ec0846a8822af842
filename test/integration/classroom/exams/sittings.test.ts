import { expect, onTestFinished, test, vi } from 'vitest';
import { memberKey } from '../../../../src/classroom/gradebook/entries';
import { gradebookOf } from '../../../../src/classroom/gradebook/gradebook';
import { randomId } from '../../../../src/classroom/live/joining';
import type { ExamAction } from '../../../../src/classroom/sittings/changes';
import { examineeNotes, examineesOf, sittingNotes } from '../../../../src/classroom/sittings/examinees';
import { sendStoredInput } from '../../../../src/classroom/sittings/outbox';
import { EXAM_LIMITS } from '../../../../src/classroom/sittings/protocol';
import { SittingSender } from '../../../../src/classroom/sittings/sender';
import { versionsOf } from '../../../../src/classroom/sittings/sitting';
import { readSyllabus } from '../../../../src/course/syllabus/read';
import { defined } from '../defined';
import { EXAM, EXAM_FILES, handOutExam, MINUTE } from './exam-class';
import { examClass } from './served-exam';

test('a student goes on at another computer with the time that is left, and the sitting ends without a page', async () => {
  const { network, enrol, type, counted } = await examClass();
  const ann = enrol('Ann');
  const laptop = await ann.sit();
  await type(laptop.sender, 'task 1');
  await handOutExam(network.instructor, { ...EXAM_FILES, 'en.md': '# Edited' });

  const { sender, work } = await ann.sit();
  expect(work).toMatchObject({ entries: ['task 1'], seed: laptop.work.seed, paper: laptop.work.paper });
  expect(sender.timeLeft).toBe(29 * MINUTE);
  await type(sender, 'task 2');
  expect(counted()).toEqual([]);

  network.now += 28 * MINUTE;
  network.restart();
  expect(counted()).toEqual([['task 1', 'task 2']]);
  await expect(ann.sit()).rejects.toThrow('ended');
  await expect(ann.sit(2)).rejects.toThrow('no-sittings');
});

test.each([9 * 60, -20])('setting the computer’s clock by %i minutes changes nothing', async (minutes) => {
  const { enrol, type } = await examClass();
  const { sender } = await enrol('Ann').sit();
  onTestFinished(() => void vi.useRealTimers());
  vi.setSystemTime(Date.now() + minutes * MINUTE);

  expect(sender.timeLeft).toBe(30 * MINUTE);
  await type(sender, 'a');
  expect(sender.timeLeft).toBe(29 * MINUTE);
});

test('of two computers the later counts, until the instructor chooses the other', async () => {
  const { network, enrol, type, change, counted } = await examClass();
  const ann = enrol('Ann');
  const { sender: first } = await ann.sit();
  await type(first, 'both');
  const { sender: second } = await ann.sit();
  await type(second, 'second');
  await first.add(['first'], true);
  await type(first);
  expect([first.isSuperseded, second.isSuperseded, first.sitting.end]).toEqual([true, false, undefined]);

  await change({ kind: 'collect' });
  expect(counted()).toEqual([['both', 'second']]);
  const [other] = versionsOf(network.store.sittings.get(first.sitting.id));
  await change({ kind: 'count', student: ann.id, number: 1, ...defined(other) });
  expect(counted()).toEqual([['both', 'first']]);
});

test('work from an outage outlasts reloads, and counts after the deadline only as far as the instructor accepts it', async () => {
  const { network, enrol, type, change, counted } = await examClass();
  const ann = enrol('Ann');
  const computer = ann.computer();
  const { sender: first } = await ann.sit(1, computer);
  await type(first, 'sent');
  await first.add(['offline']);
  await SittingSender.resume(computer, EXAM);
  const { sender, work } = defined(await SittingSender.resume(computer, EXAM));
  expect(work.entries).toEqual(['sent', 'offline']);
  await sender.add(['reloaded']);

  network.now += 30 * MINUTE;
  await sendStoredInput(ann.server, ann.id, computer.storage);
  expect(await computer.storage.all()).toEqual([]);
  expect(counted()).toEqual([['sent']]);
  expect((await ann.exam()).sittings[0]?.hasLateInput).toBe(true);

  await change({ kind: 'count', student: ann.id, number: 1, branch: sender.branch, length: 3 });
  expect((await ann.exam()).sittings[0]?.hasLateInput).toBe(false);
  await type(sender, 'afterthought');
  expect(counted()).toEqual([['sent', 'offline', 'reloaded']]);

  await change({ kind: 'reopen', student: ann.id, number: 1, minutes: 5 });
  expect(network.store.examLog.changesTo(EXAM).at(-2)?.countsLateInput).toBe(true);
  expect(sittingNotes(network.store.sittings.get(work.sitting.id), network.now, 'en')).toEqual(['Late input counted']);
});

test('reopening notes the late input that it takes in, and the note stays', async () => {
  const { network, enrol, type, change } = await examClass();
  const ann = enrol('Ann');
  const { sender } = await ann.sit();
  async function notesAfterReopening(...late: string[]) {
    await change({ kind: 'collect' });
    await type(sender, ...late);
    await change({ kind: 'reopen', student: ann.id, number: 1, minutes: 5 });
    return sittingNotes(network.store.sittings.get(sender.sitting.id), network.now, 'en');
  }

  await type(sender, 'in time');
  expect(await notesAfterReopening()).toEqual([]);
  expect(await notesAfterReopening('late')).toEqual(['Late input counted']);
  expect(await notesAfterReopening()).toEqual(['Late input counted']);
});

test.each(['reopen', 'extra-time'] as const)(
  'after a late finish, %s counts the work and shows no time left',
  async (kind) => {
    const { network, enrol, change, counted } = await examClass();
    const ann = enrol('Ann');
    const { sender } = await ann.sit();
    await sender.add(['offline'], true);
    network.now += 31 * MINUTE;
    await sender.tick();
    expect(counted()).toEqual([[]]);
    expect(sittingNotes(network.store.sittings.get(sender.sitting.id), network.now, 'en')).toContain(
      'The student’s finish arrived late, so the sitting can’t be reopened',
    );

    await change({ kind, student: ann.id, number: 1, minutes: 10 });
    expect((await ann.exam()).sittings).toMatchObject([{ end: { by: 'student' }, hasLateInput: false }]);
    expect(counted()).toEqual([['offline']]);
  },
);

test('opening and closing times bind everybody, apart from extra time and a sitting that the instructor allows', async () => {
  const { network, enrol, change } = await examClass();
  const ann = enrol('Ann');
  const bo = enrol('Bo');
  const opensAt = network.now + MINUTE;
  await change({ kind: 'settings', settings: { opensAt, closesAt: opensAt + 20 * MINUTE, sittings: 2 } });
  await change({ kind: 'extra-time', student: ann.id, minutes: 5 });
  await expect(ann.sit()).rejects.toThrow('not-open');

  network.now = opensAt;
  expect((await ann.sit()).sender.timeLeft).toBe(25 * MINUTE);
  await expect(ann.sit(2)).rejects.toThrow('outdated');

  network.now += 20 * MINUTE;
  await expect(bo.sit()).rejects.toThrow('closed');
  await change({ kind: 'allow-sitting', student: bo.id, number: 1 });
  expect((await bo.sit()).sender.timeLeft).toBe(30 * MINUTE);
});

test('a later closing time extends running sittings, but neither ended nor reopened ones', async () => {
  const { network, enrol, change } = await examClass();
  const start = network.now;
  const closeAfter = (minutes: number) =>
    change({ kind: 'settings', settings: { closesAt: start + minutes * MINUTE, sittings: 1 } });
  const deadline = () => (defined(network.store.sittings.all()[0]).deadline - start) / MINUTE;
  const ann = enrol('Ann');
  await closeAfter(5);
  await ann.sit();
  await closeAfter(10);
  expect(deadline()).toBe(10);

  network.now += 11 * MINUTE;
  await closeAfter(15);
  expect(deadline()).toBe(10);

  await change({ kind: 'reopen', student: ann.id, number: 1, minutes: 2 });
  await closeAfter(25);
  expect(deadline()).toBe(13);
});

test.each<[string, ExamAction[], boolean]>([
  ['nothing else', [], true],
  ['a collection', [{ kind: 'collect' }], false],
  ['released reviews', [{ kind: 'reviews', areReleased: true }], false],
  ['reviews that were hidden again', [true, false].map((areReleased) => ({ kind: 'reviews', areReleased })), false],
])('extra time revives a sitting only while the exam is under way: after %s', async (_, actions, isRevived) => {
  const { network, enrol, change } = await examClass();
  const ann = enrol('Ann');
  await ann.sit();
  network.now += 31 * MINUTE;

  for (const action of actions) await change(action);
  await change({ kind: 'extra-time', minutes: 10 });
  expect((await ann.exam()).sittings.map(({ end }) => !end)).toEqual([isRevived]);
});

test('a paper goes only to its student, during the sitting or after the reviews are released', async () => {
  const { network, enrol, change } = await examClass();
  const ann = enrol('Ann');
  const bo = enrol('Bo');
  const { sender, work } = await ann.sit();
  const { id, seed } = network.store.sittings.get(work.sitting.id);
  expect(work.paper.files?.['en.md']).toContain('secret paper');
  expect((await (await examClass()).enrol('Ann').sit()).work.paper).not.toEqual(work.paper);

  await expect(bo.server.sendInput(id, { branch: sender.branch, from: 0, entries: ['x'] })).rejects.toThrow('missing');
  await expect(bo.server.openSitting({ lab: EXAM, number: 1, branch: 'b', parent: sender.branch })).rejects.toThrow(
    'missing',
  );
  await change({ kind: 'collect' });
  for (const { server } of [ann, bo]) {
    const seen = await Promise.all([server.course(), server.exams(), server.report({}), server.record()]);
    expect(JSON.stringify(seen)).not.toMatch(new RegExp(`secret paper|/root/one|\\b${seed}\\b`));
    expect(readSyllabus(JSON.parse(seen[0]), []).days[0]?.activities[0]?.id).toBe(EXAM);
  }
  await expect(ann.server.review(id)).rejects.toThrow('not-released');

  await change({ kind: 'reviews', areReleased: true });
  expect((await ann.server.review(id)).seed).toBe(seed);
  await expect(bo.server.review(id)).rejects.toThrow('missing');

  await change({ kind: 'allow-sitting', student: ann.id, number: 2 });
  expect((await ann.sit(2)).work.paper).not.toEqual(work.paper);
  await expect(ann.server.review(id)).rejects.toThrow('not-released');
});

test('for a browser that is signed out, an exam is reserved until its reviews are released and nobody sits it', async () => {
  const { network, enrol, change } = await examClass();
  const { reservedExams } = network.client('');
  expect(await reservedExams()).toEqual([EXAM]);

  await enrol('Ann').sit();
  await change({ kind: 'reviews', areReleased: true });
  expect(await reservedExams()).toEqual([EXAM]);

  await change({ kind: 'collect' });
  expect(await reservedExams()).toEqual([]);
});

test('a time limit makes an exam of a drill set', async () => {
  const { network, enrol, change } = await examClass();
  const { lab } = defined((await network.instructor.examsOverview()).exams[1]);
  const { server } = enrol('Ann');
  const open = () => server.openSitting({ lab, number: 1, branch: 'a' });
  await expect(open()).rejects.toThrow('missing');

  await change({ kind: 'settings', settings: { minutes: 15, sittings: 1 } }, lab);
  expect(await open()).toMatchObject({
    paper: { files: { 'en.md': expect.stringContaining('set-3-1-any-beginner') } },
    sitting: { deadline: network.now + 15 * MINUTE },
  });
});

test('a result without a sitting waits for the instructor, whichever release it names', async () => {
  const { network, enrol, change } = await examClass();
  const ann = enrol('Ann');
  const resultOf = (seed: number) =>
    JSON.stringify({
      quorate: 'result',
      name: 'Ann',
      sender: ann.id,
      lab: EXAM,
      run: { start: { seed }, legs: [{ release: '1.1.0' }] },
    });
  const sitting = network.store.sittings.get((await ann.sit()).work.sitting.id);
  for (const seed of [-1, -1, sitting.seed]) await ann.server.handIn(resultOf(seed));
  expect(await network.instructor.results(0)).toEqual([]);
  expect((await network.instructor.examsOverview()).exams[0]?.held).toMatchObject([{ student: ann.id, count: 1 }]);

  await change({ kind: 'accept-results', student: ann.id });
  expect(await network.instructor.results(0)).toMatchObject([{ text: resultOf(-1) }]);
});

test('a backup brings sittings and changes to another class file, and takes nothing from its own', async () => {
  const { network, enrol, type, change, counted } = await examClass();
  const { sender } = await enrol('Ann').sit();
  await type(sender, 'a');
  const early = await network.instructor.examArchive();
  await type(sender, 'b');
  const running = await network.instructor.examArchive();
  await change({ kind: 'collect' });
  const final = await network.instructor.examArchive();

  const other = await examClass();
  for (const { id, name } of network.store.members()) other.network.store.restoreMember(id, name);
  for (const entry of [...early, ...running, ...final, ...early])
    for (const { instructor } of [network, other.network]) await instructor.saveEntry(...entry);

  expect([counted(), other.counted()]).toEqual([[['a', 'b']], [['a', 'b']]]);
  expect((await other.network.instructor.examsOverview()).exams).toEqual(
    (await network.instructor.examsOverview()).exams,
  );
  await expect(network.instructor.saveEntry('exams/damaged', 'abcd')).rejects.toThrow('invalid');
});

test('a student who joins a restored class is the same member, with the same sittings', async () => {
  const { network, enrol, change } = await examClass();
  const ann = enrol('Ann');
  const { work } = await ann.sit();
  await change({ kind: 'collect', student: ann.id });
  await change({ kind: 'reviews', areReleased: true });
  const backup = new Map(await network.instructor.examArchive());
  for (const { key, value } of await network.instructor.entries(0)) backup.set(key, value);

  const { network: restored } = await examClass();
  for (const entry of [...backup, ...backup]) await restored.instructor.saveEntry(...entry);
  const ticket = randomId();
  const join = () => restored.client(restored.store.invitation).join('ann', { ticket });
  await expect(join()).rejects.toThrow('waiting');

  const { requests, students } = await restored.instructor.view();
  expect(students).toMatchObject([{ id: ann.id, name: 'Ann' }]);
  await restored.instructor.decide(defined(requests[0]).id, { student: ann.id });

  const server = restored.client((await join()).code);
  await expect(server.openSitting({ lab: EXAM, number: 2, branch: 'a' })).rejects.toThrow('no-sittings');
  expect((await server.review(work.sitting.id)).seed).toBe(network.store.sittings.get(work.sitting.id).seed);
});

test('a student who joined before the backup was restored is noted on both lines', async () => {
  const { network, enrol } = await examClass();
  enrol('Ann');
  enrol('Bo');
  await network.instructor.saveEntry(memberKey('class-earlier'), 'Ann');

  const exam = defined((await network.instructor.examsOverview()).exams[0]);
  const entries = new Map(network.store.entriesAfter(0).map(({ key, value }) => [key, value]));
  const notes = examineesOf(exam, gradebookOf([], entries, null, [])).map((each) => examineeNotes(exam, each, 'en'));
  expect(notes).toEqual([['Shares this name with another row'], ['Shares this name with another row'], []]);
});

test('a second key is sent at once, and a third waits for the limit on requests', async () => {
  const { sender } = await (await examClass()).enrol('Ann').sit();
  for (const key of 'abc') {
    await sender.add([key]);
    await sender.tick();
  }
  expect(sender.received).toBe(2);
});

test('input past the limit is refused, and the earlier input stays', async () => {
  const { enrol, type, change, counted } = await examClass();
  const { sender } = await enrol('Ann').sit();
  for (const letter of 'abc') await type(sender, letter.repeat(0.35 * EXAM_LIMITS.inputBytes));
  expect([sender.problem, sender.isConfirmed]).toEqual(['sitting-full', false]);

  await change({ kind: 'collect' });
  expect(counted()[0]?.length).toBe(2);
});
