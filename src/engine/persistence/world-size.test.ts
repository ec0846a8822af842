import { expect, test } from 'vitest';
import { Kernel } from '../../kernel/kernel';
import { Runtime } from '../../kernel/runtime';
import { writeFile } from '../../machine/files';
import { testWorld } from '../../shell/testing';
import type { Machine } from '../../world/machine';
import { TimelineBranch } from '../timeline/branch';
import { Checkpoints } from '../timeline/checkpoints';
import { packWorld } from './world-file';

const MB = 2 ** 20;

/** Writes each file in turn, with an undo step and one simulated second for each. */
async function written(files: readonly (readonly [path: string, text: string])[]) {
  const runtime = new Runtime(new Kernel(testWorld({}), {}));
  const [checkpoints, branch] = [new Checkpoints(), new TimelineBranch()];
  branch.follow(runtime);
  for (const [path, text] of files) {
    checkpoints.push(path, runtime.world);
    runtime.transact((world) => void writeFile(world.machines.node1 as Machine, path, text, { time: world.now }));
    await runtime.run(runtime.world.now + 1000);
    checkpoints.trim();
  }
  return { steps: checkpoints.count, moments: branch.worlds.length, world: runtime.world };
}

const forty = (path: string, size: number) =>
  Array.from({ length: 40 }, (_, at) => [path, String(at % 10).repeat(size)] as const);

test("undo steps and the timeline share a large file that didn't change", async () => {
  expect(await written([['/big', 'x'.repeat(16 * MB)], ...forty('/small', 1)])).toMatchObject({
    steps: 41,
    moments: 41,
  });
});

test('rewriting a large file drops the oldest steps instead of exhausting memory', async () => {
  expect(await written(forty('/big', 16 * MB))).toMatchObject({ steps: 9, moments: 9 });
});

test("an oversized world isn't exported, and the error names its largest file", async () => {
  const { world } = await written([
    ['/less', 'x'.repeat(2 * MB)],
    ['/most', '\x01'.repeat(22 * MB)],
  ]);
  expect(() => packWorld(world)).toThrow('the world is too large: node1:/most has 22 MB');
}, 30_000);
