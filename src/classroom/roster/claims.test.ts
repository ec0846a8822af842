import { expect, test } from 'vitest';
import type { VerifiedResult } from '../../engine/class/check';
import type { Claim } from '../../engine/class/claim';
import { acceptableGrades } from './claims';
import { countedResult } from './counted-result';
import type { Submission } from './submissions';

const score = (points: number) => ({ points, of: 6, passed: points === 6 });
const replayed = (points: number) => ({ score: score(points) }) as VerifiedResult;
const FAILS_TEST: Claim = { verdicts: {}, steps: [], score: score(3), replayed: replayed(4), withTest: score(6) };

test('only grades that improve on the one before are offered', () => {
  const offered = (grade?: number) =>
    acceptableGrades([undefined, FAILS_TEST], grade ? score(grade) : undefined).map(({ kind }) => kind);

  expect(offered()).toEqual(['replayed', 'withTest']);
  expect(offered(4)).toEqual(['withTest']);
  expect(offered(6)).toEqual([]);
});

test('a grade says so if another result is open and may be worth more', () => {
  const isInDoubt = (recorded: Claim) => {
    const open: Submission = { source: 'a', text: 'a', refused: { reason: 'unverified', about: '1.4.0' }, recorded };
    return countedResult([{ source: 'b', text: 'b', verified: replayed(4) }, open])?.hasOpenResult;
  };

  expect(isInDoubt(FAILS_TEST)).toBe(true);
  expect(isInDoubt({ verdicts: {}, steps: [], score: score(2) })).toBe(false);
  // A sitting has no score of its own.
  expect(isInDoubt({ verdicts: {}, steps: [], replayed: replayed(1) })).toBe(true);
});
