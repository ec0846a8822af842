import { expect, onTestFinished, test, vi } from 'vitest';
import { addedKey } from '../../../src/classroom/gradebook/added-results';
import { restoredAdmission } from '../../../src/classroom/grades/served-exams';
import { gradeCommand } from '../../../src/cli/grade';
import type { Grader } from '../../../src/cli/grade/graders';
import { localGrader } from '../../../src/cli/grade/graders';
import { sealed } from '../../../src/engine/class/result';
import { momentOf } from '../../../src/engine/class/run';
import { journalBetween } from '../../../src/engine/replay/journal';
import { temporaryFile } from '../../cases/quorate';
import { servedClass } from './served-class';
import { notesLab, typedResult, typedRun } from './typed-result';

const LAB = notesLab(['one', 'two']);
const EXAM = notesLab(['one', 'two'], { minutes: 30, gradeAfterRestart: true });
const MINUTE = 60_000;
const real = localGrader();

test('one student’s endless results hold up nobody, and a restart repeats no replay', async () => {
  const limits: number[] = [];
  let timeOut = () => {};
  const timedOut = new Promise<void>((resolve) => {
    timeOut = resolve;
  });
  const grader: Grader = {
    close: real.close,
    async grade(task, seconds) {
      limits.push(seconds);
      return task.text.includes('while')
        ? timedOut.then(() => ({ refused: { reason: 'time', about: '' } }))
        : real.grade(task, seconds);
    },
  };
  const { store, client, handOut, grade, entries, told } = await servedClass(grader);
  const slow = store.join('Student A');
  const quick = store.join('Student B');
  handOut(LAB);
  for (const goal of ['one', 'two'])
    await client(slow.code).handIn(typedResult(slow, LAB, [goal], 'while :; do :; done'));

  const grading = grade(2);
  await vi.waitUntil(() => limits.length > 0, 60_000);
  await client(quick.code).handIn(typedResult(quick, LAB, ['one']));
  await vi.waitUntil(() => [...entries().keys()].some((key) => key.endsWith('/confirmed')), 60_000);
  timeOut();
  await grading;
  await grade();

  expect(limits.sort((a, b) => a - b)).toEqual([60, 60, 60, 240, 240, 960, 960]);
  expect((await told()).map(({ notes }) => notes?.points)).toEqual([undefined, 1]);
});

test('a row says that a missing revision may cost points, also if another result counts', async () => {
  const { store, client, handOut, exports } = await servedClass(real);
  const student = store.join('Student A');
  handOut(LAB);
  await client(student.code).handIn(typedResult(student, LAB, ['one']));
  expect((await exports()).text).not.toContain('too low');

  await client(student.code).handIn(typedResult(student, notesLab(['old']), ['old']));
  expect((await exports()).text).toContain('may be too low, because an earlier revision');
});

test('sittings are graded from the server’s input, and each is listed with the server’s time', async () => {
  const { store, client, handOut, grade, exports, told } = await servedClass(real);
  const student = store.join('Student A');
  const page = client(student.code);
  const instructor = client(store.secret);
  const input = (branch: string, line: string) => ({
    branch,
    from: 0,
    entries: journalBetween(null, momentOf(typedRun(EXAM, line))),
  });
  const points = () => grade().then(async () => (await told())[0]?.notes?.points);
  vi.setSystemTime('2027-01-01');
  onTestFinished(() => void vi.useRealTimers());
  handOut(EXAM);

  const first = await page.openSitting({ lab: 'notes', number: 1, branch: 'a' });
  await page.sendInput(first.sitting.id, input('a', 'touch one'));
  expect(await points()).toBeUndefined();
  expect((await exports()).csv).toMatchObject([{ 'Notes: Standing': 'Begun', 'Total points': '' }]);

  // Neither the page nor the server's grading runs at the deadline.
  vi.setSystemTime(Date.now() + 40 * MINUTE);
  const { byLab } = await exports();
  expect(byLab).toMatchObject([{ Points: '1' }]);
  expect(Date.parse(byLab[0]?.['Handed in'] ?? '')).toBe(first.sitting.deadline);
  expect(await points()).toBe(1);

  const target = { student: student.id, number: 2 };
  await instructor.changeExam({ id: 'resit', lab: 'notes', action: { kind: 'allow-sitting', ...target } });
  const second = await page.openSitting({ lab: 'notes', number: 2, branch: 'b' });
  vi.setSystemTime(Date.now() + 40 * MINUTE);
  await page.sendInput(second.sitting.id, input('b', 'touch one two'));
  expect(await points()).toBe(1);

  const count = (length: number) =>
    instructor.changeExam({
      id: `count${length}`,
      lab: 'notes',
      action: { kind: 'count', ...target, branch: 'b', length },
    });
  await count(1);
  expect(await points()).toBe(2);
  await count(0);
  expect(await points()).toBe(1);

  const final = await exports([{ source: 'home.json', text: typedResult(student, EXAM, ['one', 'two']) }]);
  expect(final.csv).toMatchObject([
    { 'Total points': '1', Notes: expect.stringContaining('Sitting 1: 1 / 2. Sitting 2: 0 / 2.') },
  ]);
  expect(final.byLab.map(({ Notes }) => Notes?.split('.')[0])).toEqual([
    'Sitting 2: 0 / 2',
    'Sitting 1: 1 / 2',
    'In this exam, only sittings on the class server count',
  ]);
  expect(final.sittings).toMatchObject([
    { Points: '1', 'Grade that counts': '1' },
    { Points: '0', 'Grade that counts': '1' },
  ]);
  expect(final.text).not.toContain('too low');
  expect((await page.record()).results).toEqual([]);
  expect(Object.keys((await told())[0]?.notes ?? {})).toEqual(['points', 'of', 'passed', 'isRecorded']);
});

test('a file counts in a served exam only if the class had it before, whichever release it names', async () => {
  const { store, client, entries, handOut, grade, exports, told } = await servedClass(real);
  const student = store.join('Student A');
  const earlier = { source: 'earlier.json', text: typedResult(student, EXAM, ['one'], 'touch one; lab finish') };
  store.saveEntry(addedKey(earlier), earlier.text);
  handOut(EXAM);
  await grade();

  const solved = typedResult(student, EXAM, ['one', 'two'], 'touch one two; lab finish');
  const practice = sealed({ ...JSON.parse(solved), release: '1.1.0' });
  const later = { source: 'later.json', text: JSON.stringify(practice) };
  store.saveEntry(addedKey(later), later.text);
  await grade();
  const { byLab, sittings } = await exports();
  expect(byLab.find(({ Standing }) => Standing === 'Refused')?.Notes).toContain('It claims 2 / 2');
  expect(sittings[0]?.Notes).toContain('Not timed by the class server');

  const points = () => grade().then(async () => (await told())[0]?.notes?.points);
  await client(student.code).openSitting({ lab: 'notes', number: 1, branch: 'a' });
  expect(await points()).toBe(1);

  // The class's own backup changes nothing, and one that was made without a server keeps its grades.
  expect(restoredAdmission(entries(), [later])).toEqual([]);
  store.saveEntries(restoredAdmission(new Map(), [later]));
  expect(await points()).toBe(2);
});

test('`grade --class` mentions a running sitting, but fails only for a result', async () => {
  const { store, client, handOut, content } = await servedClass(real);
  handOut(EXAM);
  await client(store.join('Student A').code).openSitting({ lab: 'notes', number: 1, branch: 'a' });

  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => void vi.restoreAllMocks());

  const args = ['--class', temporaryFile('stopped.db', content())];
  expect(await gradeCommand(args, () => real)).toBe(0);
  expect(errors).toHaveBeenCalledWith(expect.stringContaining('still running'));
  expect(await gradeCommand([...args, temporaryFile('damaged.json', '{')], () => real)).toBe(1);
});

test('when a class is collected, grading begins before all of its results are made', async () => {
  const madeAtEachReplay: number[] = [];
  const grader: Grader = {
    close: real.close,
    async grade() {
      madeAtEachReplay.push(store.latest().results);
      return { refused: { reason: 'log', about: '' } };
    },
  };
  const { store, client, handOut, grade } = await servedClass(grader);
  handOut(notesLab(['one'], { minutes: 30, gradeAfterRestart: true }));
  for (const name of 'ABCDEFGH')
    await client(store.join(name).code).openSitting({ lab: 'notes', number: 1, branch: 'a' });
  await client(store.secret).changeExam({ id: 'a', lab: 'notes', action: { kind: 'collect' } });

  await grade();
  expect(madeAtEachReplay).toHaveLength(8);
  expect(madeAtEachReplay[0]).toBeLessThanOrEqual(3);
});
