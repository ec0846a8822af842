import { expect, test } from 'vitest';
import type { VerifiedResult } from '../../engine/class/check';
import type { Basis } from './basis';
import { GradeRecords, type Outcome, recordEntry } from './grade-records';

const BASIS: Basis = { revision: 'new', print: 'new', withdrawn: [] };
const LABEL = { name: 'A', date: '', lab: 'lvm', release: '1.3.0', digest: 'd' };
const SUBMISSION = { source: 'file', text: '', label: LABEL };

test.each([
  { release: '1.3.0', reason: 'log' },
  { release: '1.3.1', reason: 'unverified' },
])('a result of 1.3.0 whose log $release could not play counts as $reason', ({ release, reason }) => {
  const records = new GradeRecords([
    recordEntry(LABEL.digest, { refused: { reason: 'log', about: '' } }, BASIS, release),
    recordEntry(LABEL.digest, { refused: { reason: 'unverified', about: '1.3.0' } }, BASIS),
  ]);

  expect(records.applyTo(SUBMISSION, BASIS).refused?.reason).toBe(reason);
});

test.each([
  { release: '1.3.0', isInDoubt: undefined },
  { release: '1.3.1', isInDoubt: true },
])('a failed test of a result of 1.3.0 that $release has graded is in doubt: $isInDoubt', ({ release, isInDoubt }) => {
  const verified: VerifiedResult = {
    verdicts: [],
    score: { points: 1, of: 2, passed: false },
    points: {},
    examPoints: 0,
    exam: null,
    elapsed: 0,
    steps: [],
    runId: null,
    otherValues: false,
  };
  const now: Outcome = { verified: { ...verified, failsTestAfterUpgrade: true } };
  const records = new GradeRecords([
    recordEntry(LABEL.digest, { verified }, { ...BASIS, print: 'old' }, release),
    recordEntry(LABEL.digest, now, BASIS),
  ]);

  const outcome = records.applyTo(SUBMISSION, BASIS);
  expect(outcome.verified?.score.points).toBe(1);
  expect(outcome.verified?.failsTestAfterUpgrade).toBe(isInDoubt);
});
