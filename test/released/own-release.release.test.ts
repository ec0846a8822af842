// What an instructor learns about an old result that this release can't grade in full.
import { describe, expect, test } from 'vitest';
import { notesOf, rosterOf } from '../../src/classroom/roster/roster';
import { courseStage } from '../../src/cli/grade/course-stage';
import { type Grader, gradeAll, localGrader, withClaims } from '../../src/cli/grade/graders';
import { labCatalogue } from '../../src/cli/labs';
import { checkText } from '../../src/engine/class/check-text';
import { type Result, sealed, withTest } from '../../src/engine/class/result';
import { RELEASE } from '../../src/kernel/release';
import type { LabFiles } from '../../src/lab/format/files';
import { type RecordedResult, readLines, resultsFile } from '../../tools/evidence/files';
import { SLOW } from './grading';
import { DRILL, resultOf } from './specimens';

function madeNow(result: Result): Result {
  const run = result.run && { ...result.run, legs: result.run.legs.map((leg) => ({ ...leg, release: RELEASE })) };
  return sealed({ ...result, release: RELEASE, run });
}

async function notesFor(result: Result, files: LabFiles, grader: Grader): Promise<string> {
  const graded = await gradeAll([{ source: 'file', text: JSON.stringify(result) }], () => ({ files }), [grader]);
  return rosterOf(graded)
    .map((row) => notesOf(row, 'en'))
    .join();
}

test('an old result whose replay crashes shows its claim, and a new one does not', async () => {
  const { grade, close } = localGrader();
  const crashing = withClaims({
    close,
    grade: async (task, seconds) =>
      task.isClaimOnly ? grade(task, seconds) : { refused: { reason: 'crash', about: 'no memory' } },
  });
  const result = resultOf('interrupts');

  expect(await notesFor(result, DRILL, crashing)).toMatch(
    /^The replay failed \(no memory\)\..* It claims 2 \/ 8\..* To get its grade, open it in Quorate 0\.1\.0\.$/,
  );
  expect(await notesFor(madeNow(result), DRILL, crashing)).toBe('The replay failed (no memory).');
});

describe('a result that meets its goals and fails the test', SLOW, () => {
  const recorded = readLines<RecordedResult>(resultsFile('1.4.0', 'two-node'));
  const { result, score } = recorded.find(({ script }) => script.endsWith('wrong/tie-breaker.sh')) as RecordedResult;
  const check = async (given: Result) =>
    checkText(courseStage(), await labCatalogue().files('two-node'), JSON.stringify(given), {});

  test('is left open if an earlier release made it, which may have passed it', async () => {
    expect(await notesFor(result, await labCatalogue().files('two-node'), localGrader())).toBe(
      'Made with release 1.4.0, not verified: it fails the lab’s test in this release, and may have passed in its own. ' +
        'The replay gives 5 / 7. It doesn’t record its test. If it passed that, it earned 7 / 7. ' +
        'To get its grade, open it in Quorate 1.4.0.',
    );
  });

  test('is left open after a regrade too', async () => {
    const files = await labCatalogue().files('two-node');
    const outcome = await checkText(courseStage(), files, JSON.stringify(result), { regrade: true });

    expect(outcome).toMatchObject({
      refused: { doubt: 'test' },
      recorded: { replayed: { gradedBy: { kind: 'regraded' } } },
    });
  });

  test('is graded if this release made it, or if it records that failure', async () => {
    const own = await check(madeNow(result));
    if (!('verified' in own) || !own.verified.exam) return expect.fail('The test was not run.');

    expect(own.verified.score).toEqual(score);
    expect(await check(withTest(result, own.verified.exam))).toMatchObject({ verified: { score } });

    const faults = own.verified.exam.faults.map((trial) => ({ ...trial, verdict: 'passed' as const }));
    expect(await check(withTest(result, { passed: true, faults }))).toMatchObject({
      refused: { reason: 'unverified' },
      recorded: { score: { points: 7, passed: true }, replayed: { score } },
    });
  });
});

test('an old result that only misses goals names no release', async () => {
  expect(await notesFor(resultOf('interrupts'), DRILL, localGrader())).not.toContain('open it in');
});
