import { expect, test } from 'vitest';
import { everydayIf } from '../../../../src/kernel/test-runs';
import { RandomExam } from './random-exam';

const SITUATIONS = [
  'ended by student',
  'ended by deadline',
  'ended by instructor',
  'late input',
  'fork',
  'confirmed grade that no longer replays',
];

const SEEDS = 500;
const SEEDS_PER_TEST = 10;

for (let first = 1; first <= SEEDS; first += SEEDS_PER_TEST) {
  const last = first + SEEDS_PER_TEST - 1;
  const options = { ...everydayIf(first === 1), timeout: 300_000 };

  test(
    `exams with random mishaps lose no input or grade, and give no time: seeds ${first} to ${last}`,
    options,
    async () => {
      const seen = new Set<string>();
      for (let seed = first; seed <= last; seed++)
        await new RandomExam(seed, seen).play().catch((cause) => Promise.reject(new Error(`seed ${seed}`, { cause })));

      // Even the everyday seeds must reach every situation.
      if (first === 1) expect(seen).toEqual(new Set(SITUATIONS));
    },
  );
}
