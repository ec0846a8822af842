import { expect, test } from 'vitest';
import { hasSameGrading, hasSameStart, labRevision } from './revision';

const labWith = (trialPenalty: number) => ({
  'lab.yaml': JSON.stringify({ id: 'lab', format: 14, world: 'bare', goals: [], trialPenalty }),
});

test('another trialPenalty is other grading of the same start', () => {
  expect(hasSameStart(labWith(50), labWith(20))).toBe(true);
  expect(hasSameGrading(labWith(50), labWith(20))).toBe(false);
});

test('a lab without a world has a revision of its own', () => {
  expect(labRevision({ 'lab.yaml': 'id: lab\nformat: 14\ngoals: []' })).not.toBe(labRevision(labWith(50)));
});
