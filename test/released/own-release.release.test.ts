// What an instructor learns about an old result that this release can't grade in full.
import { expect, test } from 'vitest';
import { notesOf, rosterOf } from '../../src/classroom/roster/roster';
import { courseStage } from '../../src/cli/grade/course-stage';
import { type Grader, gradeAll, localGrader, withClaims } from '../../src/cli/grade/graders';
import { labCatalogue } from '../../src/cli/labs';
import { checkResult } from '../../src/engine/class/check';
import { type Result, sealed } from '../../src/engine/class/result';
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
    /^The replay failed \(no memory\)\..* They would earn 2 \/ 8\. To get its grade, open it in Quorate 0\.1\.0\.$/,
  );
  expect(await notesFor(madeNow(result), DRILL, crashing)).toBe('The replay failed (no memory).');
});

test('an old result that fails the test names its release, and a new one does not', SLOW, async () => {
  const files = await labCatalogue().files('two-node');
  const recorded = readLines<RecordedResult>(resultsFile('1.3.0', 'two-node'));
  const { result } = recorded.find(({ script }) => script.endsWith('wrong/tie-breaker.sh')) as RecordedResult;

  expect(await notesFor(result, files, localGrader())).toContain(
    'To see whether it passes the test of its own release, open it in Quorate 1.3.0.',
  );

  const current = await checkResult(madeNow(result), files, courseStage());
  expect(current.exam?.passed).toBe(false);
  expect(current.failsTestAfterUpgrade).toBeUndefined();
});

test('an old result that only misses goals names no release', async () => {
  expect(await notesFor(resultOf('interrupts'), DRILL, localGrader())).not.toContain('open it in');
});
