// A grader doesn't replay the earlier steps that it has confirmed.
import { copyFileSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { endsOnDisk } from '../../../src/cli/grade/ends-on-disk';
import { checkResult } from '../../../src/engine/class/check';
import type { Result } from '../../../src/engine/class/result';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import type { LabState } from '../../../src/engine/persistence/world-store';
import { captureLab } from '../../../src/engine/portfolio/capture';
import { collectWork } from '../../../src/engine/portfolio/collect';
import { type Portfolio, readPortfolio } from '../../../src/engine/portfolio/file';
import { Player } from '../../../src/engine/replay/player';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { LoadedLab } from '../../../src/lab/catalogue';
import type { World } from '../../../src/world/world';
import { temporaryFile } from '../../cases/quorate';
import type { Workspace } from '../engine/workspace';
import { NEW_ADDRESS } from './day';
import { goOn, open, resultOf } from './student';

const newFolder = () => `${temporaryFile('class.db', '')}-steps`;
const filesIn = (folder: string) => readdirSync(folder).map((name) => join(folder, name));

/** The labs of the earlier legs that a grader replays which has nothing but the folder. */
async function replayedBy({ engine }: Workspace, result: Result, folder: string) {
  const onPartReplayed = vi.fn();
  const stage = { ...stageOf(engine, simulations), ends: endsOnDisk(folder), onPartReplayed };
  const played = vi.spyOn(Player.prototype, 'play').mockClear();
  const { score } = await checkResult(result, (await stage.labs.files?.(result.lab)) ?? {}, stage);
  const legs = played.mock.contexts.map((player) => (player as Player).simulation.runtime.world.lab?.id);
  const earlier = legs.filter((lab) => lab !== result.lab);

  expect(score.passed).toBe(true);
  expect(onPartReplayed).toHaveBeenCalledTimes(new Set(earlier).size);
  return earlier;
}

const KIM = { name: 'Kim' };
const labsOf = ({ engine, store }: Workspace) => new ImportedLabs(engine, store);

async function captured(page: Workspace): Promise<Result> {
  const { results = [] } = await captureLab(labsOf(page), simulations, KIM, 'day--notes');
  return JSON.parse(results[0]?.text ?? '');
}

async function inWorkFile(page: Workspace): Promise<Result> {
  const file = readPortfolio((await collectWork(labsOf(page), simulations, KIM, null)).bytes) as Portfolio;
  return JSON.parse(file.results.find(({ lab }) => lab === 'day--notes')?.text ?? '');
}

async function solveNotes(): Promise<Workspace> {
  const page = await open();
  await page.type(0, 'mkdir notes');
  await goOn(page, 'day--notes');
  await page.type(0, 'touch notes/today');
  return page;
}

async function idle({ engine }: Workspace): Promise<void> {
  const { now } = engine.world;
  await vi.waitUntil(() => engine.world.now > now + 100, 30_000);
}

async function solveAddress(page: Workspace): Promise<Result> {
  await goOn(page, 'day--address--slides');
  await page.type(0, 'touch plan');
  await goOn(page, 'day--address');
  await page.type(0, NEW_ADDRESS);
  return resultOf(page);
}

test.for([
  ['handed in', resultOf],
  ['sent to a live class', captured],
] as const)('an exercise that was %s is not replayed for the next', async ([, resultNow]) => {
  const page = await solveNotes();
  const first = await resultNow(page);
  await idle(page);
  // It has nothing new, so it isn't sent.
  if (resultNow === captured) await captured(page);
  const last = await solveAddress(page);

  const folder = newFolder();
  expect(await replayedBy(page, first, folder)).toEqual(['day--notes--slides']);
  expect(await replayedBy(page, last, folder)).toEqual(['day--address--slides']);
});

test('what was typed after a result goes along, and a work file has the result that ends there', async () => {
  const page = await solveNotes();
  const first = await resultOf(page);
  await page.type(0, 'pcs status');
  const last = await solveAddress(page);
  expect(page.file('node1', '/root/.bash_history')).toContain('pcs status');

  const [folder, other] = [newFolder(), newFolder()];
  await replayedBy(page, first, folder);
  expect(await replayedBy(page, last, folder)).toEqual(['day--notes', 'day--address--slides']);
  await replayedBy(page, await inWorkFile(page), other);
  expect(await replayedBy(page, last, other)).toEqual(['day--address--slides']);
});

test('a work file grades a part that was left only if its lab has changed since', async () => {
  const page = await solveNotes();
  await goOn(page, 'day--address--slides');
  // The first file runs the test that the student has left out.
  await inWorkFile(page);
  const grade = vi.spyOn(LoadedLab.prototype, 'grade');
  const gradedLabs = () => grade.mock.calls.map(([world]) => world.lab?.id);
  expect((await inWorkFile(page)).verdicts.note).toBe('met');
  expect(gradedLabs()).not.toContain('day--notes');

  const { progress } = page.engine.persistence;
  const state = (await progress.find('day--notes')) as Required<LabState>;
  progress.put('day--notes', { ...state, graded: { ...state.graded, labPrint: 'earlier' } });
  await inWorkFile(page);
  expect(gradedLabs()).toContain('day--notes');
});

test('what a job has changed after a result goes along', async () => {
  const page = await solveNotes();
  await page.type(0, '(sleep 2; touch late) &');
  page.engine.setSpeed(0);
  await resultOf(page);
  expect(page.file('node1', '/root/late')).toBeUndefined();
  page.engine.setSpeed(1);
  await vi.waitUntil(() => page.file('node1', '/root/late') === '', 30_000);

  await goOn(page, 'day--address--slides');
  expect(page.file('node1', '/root/late')).toBe('');
});

test('each earlier part is replayed once for all graders, and a damaged cache only costs time', async () => {
  const page = await solveNotes();
  const last = await solveAddress(page);
  const folder = newFolder();
  const replayedFor = (result: Result, path = folder) => replayedBy(page, result, path);

  const all = ['day--notes--slides', 'day--notes', 'day--address--slides'];
  expect(await replayedFor(last)).toEqual(all);
  expect(await replayedFor(last)).toEqual([]);

  const [cut = '', changed = '', ...misnamed] = filesIn(folder);
  for (const file of misnamed) copyFileSync(cut, file);
  writeFileSync(cut, readFileSync(cut).subarray(0, 5_000));
  writeFileSync(changed, readFileSync(changed).fill(0, 5_000, 5_004));
  expect(await replayedFor(last)).toEqual(all);
  expect(await replayedFor(last)).toEqual([]);

  const unwritable = temporaryFile('no-folder', '');
  expect(await replayedFor(last, unwritable)).toEqual(all);
});

test('a full cache drops the end that was used longest ago', () => {
  const folder = newFolder();
  const world = { name: 'bare' } as World;
  for (const key of ['a', 'b']) endsOnDisk(folder).set(key, world);
  const files = filesIn(folder);
  for (const [at, file] of files.entries()) utimesSync(file, at, at);

  const ends = endsOnDisk(folder, 2.5 * statSync(files[0] ?? '').size);
  ends.get('a');
  ends.set('c', world);
  expect(['a', 'b', 'c'].map((key) => ends.get(key))).toEqual([world, undefined, world]);
});
