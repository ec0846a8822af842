import { expect, test } from 'vitest';
import { hasSameGoal, hasSameGrading, hasSameStart, labRevision, startPrint, withStartOf } from './revision';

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

const CHECKS = [{ survives: 'all' }, { servedAt: { address: 'node1:80', from: 'node2' } }, { unharmed: {} }];

const filesOf = (fields: object) => ({
  'lab.yaml': JSON.stringify({ id: 'lab', world: 'bare', goals: [{ id: 'g', checks: CHECKS }], ...fields }),
});

test('a lab from which only its format was removed means the same', () => {
  const [before, after] = [filesOf({ format: 12 }), filesOf({})];

  expect(hasSameStart(before, after)).toBe(true);
  expect(hasSameGrading(before, after)).toBe(true);
  expect(hasSameGoal(before, after, 'g')).toBe(true);
});

test('format 5 is another start than the default, with the same id', () => {
  expect(hasSameStart(filesOf({ format: 5 }), filesOf({}))).toBe(false);
  expect(startPrint(filesOf({ format: 5 }))).toBe(startPrint(filesOf({})));
});

test('the default of noWorse.strict counts as if it were written', () => {
  const labOf = (format?: number, strict?: boolean) => filesOf({ format, exam: [{ id: 't', noWorse: { strict } }] });

  expect(hasSameGrading(labOf(7), labOf())).toBe(false);
  expect(hasSameGrading(labOf(7), labOf(undefined, false))).toBe(true);
});

test.each([
  [{}, { format: 5 }],
  [{}, { format: 12 }],
  [{ format: 5 }, {}],
  [{ format: 12 }, { format: 5 }],
])('a lab with %j takes over the start of one with %j', (own, other) => {
  const joined = withStartOf(filesOf(own), filesOf(other));

  expect(hasSameStart(joined, filesOf(other))).toBe(true);
  expect(hasSameGrading(joined, filesOf(own))).toBe(true);
});
