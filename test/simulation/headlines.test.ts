/** Every headline is true of the cluster that it stands above, by what the terminal says. */
import { describe, expect, test } from 'vitest';
import { everydayIf } from '../../src/kernel/test-runs';
import { falsehoodsAt } from './headlines/falsehoods';
import { momentsOf } from './headlines/run';
import { LABS, SANDBOXES, type Scene } from './headlines/scenes';

const EVERYDAY = ['after-practice-pair', 'after-practice-unfenced', 'fence-race', 'own-agent', 'torn-disk'];
const SWEEP_SEEDS = [2, 3, 4];

async function falsehoodsIn(scene: Scene, seeds: readonly number[], slip?: string): Promise<string[]> {
  const found: string[] = [];
  const seen = new Set<string>();
  for (const seed of seeds)
    for await (const moment of momentsOf(scene, seed, slip)) found.push(...(await falsehoodsAt(moment, seen)));

  expect(seen.size).toBeGreaterThan(0);
  return found;
}

describe.each([...SANDBOXES, ...LABS].map((scene, at) => ({ ...scene, scene, at })))('$name', ({ scene, at }) => {
  // Otherwise every scene would get the same faults.
  const own = (seed: number) => seed * 100 + at;

  test('under random faults', everydayIf(EVERYDAY.includes(scene.name)), async () => {
    expect(await falsehoodsIn(scene, [own(1)])).toEqual([]);
  });

  test('under many more', everydayIf(false), async () => {
    expect(await falsehoodsIn(scene, SWEEP_SEEDS.map(own))).toEqual([]);
  });

  for (const [index, slip] of (scene.slips ?? []).entries())
    test(`after slip ${index + 1}`, async () => {
      expect(await falsehoodsIn(scene, [own(index)], slip)).toEqual([]);
    });
});
