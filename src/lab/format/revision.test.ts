import { expect, test } from 'vitest';
import { hasSameGrading, hasSameStart } from './revision';

const labWith = (trialPenalty: number) => ({
  'lab.yaml': JSON.stringify({ id: 'lab', format: 14, world: 'bare', goals: [], trialPenalty }),
});

test('another trialPenalty is other grading of the same start', () => {
  expect(hasSameStart(labWith(50), labWith(20))).toBe(true);
  expect(hasSameGrading(labWith(50), labWith(20))).toBe(false);
});
