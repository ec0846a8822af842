import { expect, test } from 'vitest';
import { sampleSizes } from '../../../../src/kernel/test-runs';
import { RandomExam } from './random-exam';

const SITUATIONS = [
  'ended by student',
  'ended by deadline',
  'ended by instructor',
  'late input',
  'fork',
  'confirmed grade that no longer replays',
];

for (const { size, options } of sampleSizes(8, 500))
  test(`no input or grade is lost, and no time gained, in ${size} exams with random mishaps`, {
    ...options,
    timeout: 1_800_000,
  }, async () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= size; seed++)
      await new RandomExam(seed, seen).play().catch((cause) => Promise.reject(new Error(`seed ${seed}`, { cause })));

    expect(seen).toEqual(new Set(SITUATIONS));
  });
