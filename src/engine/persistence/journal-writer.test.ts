import { beforeEach, expect, test } from 'vitest';
import type { World } from '../../world/world';
import type { Moment } from '../replay/input-log';
import { fakeFactory } from '../testing';
import type { Checkpoint } from '../timeline/checkpoints';
import { JournalWriter, type Work } from './journal-writer';
import { readStoredWork, recoverWork } from './saved-work';
import { named, TestStore } from './teststore';
import { journalKey } from './world-store';

const MEBIBYTE = 2 ** 20;
const START: Moment = {
  branch: { origin: { start: { lab: 'a', world: 'fake', seed: 1 } }, entries: [] },
  entries: 0,
  time: 0,
};

const step = (label: string): Checkpoint => ({ label, world: named(label) });
const FIRST: Work = { world: named('first'), moment: START, undo: [step('one'), step('two')], exam: null };

let store: TestStore;
let writer: JournalWriter;

const append = (changes: Partial<Work> = {}) => writer.append({ ...FIRST, ...changes }, {});

async function reopened() {
  const saved = recoverWork(await readStoredWork(store), fakeFactory) ?? expect.unreachable('nothing is saved');
  return { ...saved, hostname: saved.world.machines.node1?.hostname };
}

beforeEach(async () => {
  store = new TestStore();
  writer = new JournalWriter(store);
  await append();
});

test('an empty store has no work', async () => {
  expect(recoverWork(await readStoredWork(new TestStore()), fakeFactory)).toBeNull();
});

test('a record brings back the world and its input log, and is written with the other values', async () => {
  await writer.append({ ...FIRST, world: named('later'), moment: { ...START, time: 7 } }, { marks: {} });

  expect(Object.keys(store.writes.at(-1) ?? {})).toEqual(['marks', journalKey(0)]);
  expect(await reopened()).toMatchObject({ hostname: 'later', moment: { time: 7 } });
});

test('a record repeats neither unchanged undo steps nor an unchanged test result', async () => {
  await append({ undo: [...FIRST.undo] });

  const record = JSON.parse(store.values[journalKey(0)] ?? '');
  expect(record).not.toHaveProperty('undo');
  expect(record).not.toHaveProperty('exam');
});

test('an undo step that replaces another is stored, and the rest is kept', async () => {
  await append({ undo: FIRST.undo.with(1, step('three')) });

  const exam = { passed: true, faults: [] };
  const { updates } = await reopened();
  const extras = updates[0]?.({ undo: FIRST.undo, exam });

  expect(extras?.undo[0]).toBe(FIRST.undo[0]);
  expect(extras?.undo[1]).toMatchObject({ label: 'three', world: { machines: { node1: { hostname: 'three' } } } });
  expect(extras?.exam).toBe(exam);
});

test.each([
  { whose: 'another learner', changes: { learner: 2 } },
  { whose: 'another lab', changes: { world: { ...FIRST.world, lab: { id: 'b' } } as World } },
])('the work of $whose begins with a checkpoint', async ({ changes }) => {
  await append();
  await append(changes);

  expect(Object.keys(store.writes.at(-1) ?? {})).toEqual(['current', 'way', 'beside', journalKey(0)]);
  expect((await readStoredWork(store)).journal).toEqual([]);
});

test('a journal is long at 100 records, and never has more than 1,000', async () => {
  for (let count = 0; count < 99; count++) await append();
  expect(writer.isLong).toBe(false);

  await append();
  expect(writer.isLong).toBe(true);

  for (let count = 100; count < 1_000; count++) await append();
  expect((await readStoredWork(store)).journal).toHaveLength(1_000);

  await append();
  expect((await readStoredWork(store)).journal).toEqual([]);
});

test('a few large records make a journal long, and past 4 MiB it begins again', async () => {
  const appendText = (letter: string) => append({ world: named(letter.repeat(1.5 * MEBIBYTE)) });

  await appendText('a');
  await appendText('b');
  expect([writer.records, writer.isLong]).toEqual([2, true]);

  await appendText('c');
  expect([writer.records, writer.isLong]).toEqual([0, false]);
});

test('a world that was saved without its log gets no records of the world before', async () => {
  await append({ world: named('later') });
  store.values.current = JSON.stringify(named('of an earlier release'));

  const saved = await reopened();
  expect(saved).toMatchObject({ hostname: 'of an earlier release', moment: undefined });
  expect(saved.isCutShort).toBeUndefined();
});
