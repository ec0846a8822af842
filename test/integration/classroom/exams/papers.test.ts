import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ROSTER } from '../../../../src/classroom/gradebook/entries';
import { paperForReview } from '../../../../src/classroom/server/exams/papers/draw-paper';
import { PaperCache } from '../../../../src/classroom/server/exams/papers/paper-cache';
import { newExamKeys, secretExam } from '../../../../src/classroom/sittings/new-exam';
import type { Paper } from '../../../../src/classroom/sittings/protocol';
import { sheetOf } from '../../../../src/engine/class/sheet';
import { firstReleaseOf } from '../../../../src/engine/sittings/run';
import { RELEASE } from '../../../../src/kernel/release';
import { readLab } from '../../../../src/lab/format/read-lab';
import { temporaryFile } from '../../../cases/quorate';
import { EXAM, EXAM_MINUTES, handOutExam, MINUTE } from './exam-class';
import { examClass } from './served-exam';

const NAMES = ['Student A', 'Student B', 'Student C'];

test('a paper is drawn ahead for each line of the roster, and nobody waits for another', async () => {
  const { network, enrol } = await examClass();
  const draw = vi.spyOn(network, 'drawPaper');
  const progress = async () => (await network.instructor.examsOverview()).exams[0]?.papers;
  network.store.saveEntry(ROSTER, JSON.stringify(NAMES.map((name) => ({ name, id: '', email: '' }))));
  expect(await progress()).toEqual({ ready: 0, of: 3 });

  await network.exams.drawAhead();
  await expect.poll(progress).toEqual({ ready: 3, of: 3 });

  for (const name of NAMES) await enrol(name).sit();
  await network.exams.drawAhead();
  expect(draw).toHaveBeenCalledTimes(3);
});

test('students who wait together get different papers and their full time', async () => {
  const { network, enrol } = await examClass();
  const { drawPaper } = network;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  network.drawPaper = async (order) => {
    await vi.advanceTimersByTimeAsync(MINUTE);
    network.now += MINUTE;
    return drawPaper(order);
  };

  const askedAt = network.now;
  const opened = await Promise.all(NAMES.map((name) => enrol(name).sit()));
  expect(new Set(opened.map(({ work }) => work.paper.files?.['en.md'])).size).toBe(3);
  for (const { work } of opened) expect(work.sitting.deadline).toBeGreaterThan(askedAt + EXAM_MINUTES * MINUTE);
});

test('a copy of a secret exam deals other papers, and a class goes on with its series after new links', async () => {
  const files = secretExam({ ...newExamKeys(), id: EXAM }, { minutes: EXAM_MINUTES, skills: [] });

  async function seedsInNewClass(): Promise<number[]> {
    const { network, enrol } = await examClass();
    network.drawPaper = async () => ({});
    await handOutExam(network.instructor, files);

    await enrol('Student A').sit();
    network.store.renewLinks({ includesInstructor: true });
    await enrol('Student B').sit();
    return network.store.sittings.all().map(({ seed }) => seed);
  }

  // Two classes take the same series once in 32,768 times.
  const classes = [await seedsInNewClass(), await seedsInNewClass(), await seedsInNewClass()];
  expect(new Set(classes.map(([first]) => first)).size).toBeGreaterThan(1);
  for (const seeds of classes) expect(Math.max(...seeds) - Math.min(...seeds)).toBe(1);
});

test('the instructor’s key has the paper’s commands and the sitting’s time, and the student’s review has none', async () => {
  const { network, enrol } = await examClass();
  network.drawPaper = async () => ({});
  await handOutExam(network.instructor, secretExam({ ...newExamKeys(), id: EXAM }, { minutes: 30, skills: [] }));
  const { sitting } = (await enrol('Student A').sit()).work;
  const { sittings } = network.store;
  const stored = { ...sittings.get(sitting.id), deadline: sitting.startedAt + 7 * MINUTE };
  sittings.save([stored]);

  const sat = await network.instructor.sittingPaper(sitting.id);
  const reviewed = await paperForReview(sittings.work(stored));
  const answersOf = ({ files = {} }: Paper) => sheetOf(readLab(null, files), 'Student A').answers;
  const titlesOf = (paper: Paper) => answersOf(paper).map(({ title }) => title.en);

  expect(sat.sitting.deadline - sat.sitting.startedAt).toBe(7 * MINUTE);
  expect(sat.paper.files?.['en.md']).not.toContain('30 minutes');
  expect(titlesOf(sat.paper)).toEqual(titlesOf(reviewed));
  expect(answersOf(sat.paper).at(-1)?.isFault).toBe(true);
  expect(answersOf(sat.paper).filter(({ solution }) => solution.length === 0)).toEqual([]);
  expect(answersOf(reviewed).flatMap(({ solution }) => solution)).toEqual([]);
});

test('a journal that names an earlier release doesn’t get that release’s paper', async () => {
  const { network, enrol } = await examClass();
  const { sittings } = network.store;
  const work = sittings.work(sittings.get((await enrol('Student A').sit()).work.sitting.id));
  const begins = { root: { start: {} }, release: '1.2.0' };
  const entries = [{ branch: 0, begins, kept: 0, input: [], end: { time: 0 } }];

  expect(firstReleaseOf({ entries })).toBe('1.2.0');
  expect(firstReleaseOf({ ...work, entries })).toBe(RELEASE);
});

test('one paper that fails is skipped, and an exam that can’t be set up says why and uses no sitting', async () => {
  const { network, enrol } = await examClass();
  const draw = vi.spyOn(network, 'drawPaper').mockRejectedValueOnce(new Error('crash'));
  await enrol('Student A').sit();

  draw.mockRejectedValue(new Error('before.sh:1: failed'));
  await expect(enrol('Student B').sit()).rejects.toThrow('no-paper');
  expect((await network.instructor.examsOverview()).exams[0]).toMatchObject({
    papers: { failure: 'before.sh:1: failed' },
    sittings: [{ name: 'Student A' }],
  });
});

test('a sitting that began in 1.2.0 goes on with the paper and seed that it had', async () => {
  const { network, enrol } = await examClass();
  const student = enrol('Student A');
  const { sittings } = network.store;
  const { isSealed: _, ...released } = sittings.get((await student.sit()).work.sitting.id);
  sittings.save([released]);

  expect((await student.sit()).work).toMatchObject({ seed: released.seed, paper: sittings.paperOf(released) });
});

test('drawn papers outlast a restart, unless their file is damaged or they are no longer needed', () => {
  const folder = `${temporaryFile('class.db', '')}-papers`;
  for (const name of ['kept', 'damaged']) new PaperCache(folder).set(name, { 'en.md': name });
  new PaperCache(folder).set('unneeded', {});
  truncateSync(join(folder, 'damaged.paper'), 5);

  const cache = new PaperCache(folder);
  cache.keepOnly(new Set(['kept', 'damaged']));
  expect(readdirSync(folder)).toEqual(['damaged.paper', 'kept.paper']);
  expect([cache.get('kept'), cache.get('damaged'), cache.has('damaged')]).toEqual([
    { 'en.md': 'kept' },
    undefined,
    false,
  ]);
});

test('a paper that can’t be written stays in memory', () => {
  const cache = new PaperCache(temporaryFile('not-a-folder', ''));
  cache.set('one', { 'en.md': 'text' });
  expect(cache.get('one')).toEqual({ 'en.md': 'text' });
});
