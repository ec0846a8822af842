// A grader doesn't replay the earlier steps that it has confirmed.
import { copyFileSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { endsOnDisk } from '../../../src/cli/grade/ends-on-disk';
import { checkResult } from '../../../src/engine/class/check';
import type { Result } from '../../../src/engine/class/result';
import { Player } from '../../../src/engine/replay/player';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import type { World } from '../../../src/world/world';
import { temporaryFile } from '../../cases/quorate';
import { NEW_ADDRESS } from './day';
import { open, reachLastExercise, resultOf } from './student';

const newFolder = () => `${temporaryFile('class.db', '')}-steps`;
const filesIn = (folder: string) => readdirSync(folder).map((name) => join(folder, name));

test('each earlier part is replayed once for all graders, and a damaged cache only costs time', async () => {
  const page = await open();
  await reachLastExercise(page);
  await page.type(0, NEW_ADDRESS);
  const last = await resultOf(page);
  await page.enter('lab.open', { lab: 'day--notes' });
  const first = await resultOf(page);

  const folder = newFolder();
  const played = vi.spyOn(Player.prototype, 'play');
  /** The labs of the earlier legs that a grader replays which has nothing but the folder. */
  const replayedFor = async (result: Result, path = folder) => {
    const onPartReplayed = vi.fn();
    const stage = { ...stageOf(page.engine, simulations), ends: endsOnDisk(path), onPartReplayed };
    played.mockClear();
    const { score } = await checkResult(result, (await stage.labs.files?.(result.lab)) ?? {}, stage);
    const legs = played.mock.contexts.map((player) => (player as Player).simulation.runtime.world.lab?.id);
    const earlier = legs.filter((lab) => lab !== result.lab);

    expect(score.passed).toBe(true);
    expect(onPartReplayed).toHaveBeenCalledTimes(new Set(earlier).size);
    return earlier;
  };

  expect(await replayedFor(first)).toEqual(['day--notes--slides']);
  expect(await replayedFor(last)).toEqual(['day--notes', 'day--address--slides']);
  expect(await replayedFor(last)).toEqual([]);

  const all = ['day--notes--slides', 'day--notes', 'day--address--slides'];
  const [cut = '', changed = '', misnamed = ''] = filesIn(folder);
  copyFileSync(cut, misnamed);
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
