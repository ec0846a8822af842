// QUORATE_LABS=drbd,gfs2 chooses labs. All of them take about half an hour.
import { expect, test } from 'vitest';
import { acceptableGrades } from '../../src/classroom/roster/claims';
import { courseStage } from '../../src/cli/grade/course-stage';
import { labCatalogue } from '../../src/cli/labs';
import type { VerifiedResult } from '../../src/engine/class/check';
import { checkText } from '../../src/engine/class/check-text';
import { exceeds, scaledTo } from '../../src/lab/grading/grade';
import type { Score } from '../../src/lab/grading/score';
import { type RecordedResult, readLines, recordedLabs, resultsFile } from '../../tools/evidence/files';
import { SLOW } from './grading';
import { isLeftOpen } from './is-left-open';

const course = labCatalogue();
const stage = courseStage();
const chosen = process.env.QUORATE_LABS?.split(',');

for (const { release, lab } of recordedLabs().filter(({ lab }) => chosen?.includes(lab) ?? true))
  for (const { script, score, result } of readLines<RecordedResult>(resultsFile(release, lab)))
    test(`${release}: ${script} keeps ${score.points} / ${score.of}, or is left open`, SLOW, async () => {
      const outcome = await checkText(stage, await course.files(lab), JSON.stringify(result), {});
      if ('verified' in outcome) {
        expect(isLeftOpen(`${release} ${script}`), 'It is verified, and listed in left-open.yaml').toBe(false);
        expectKept(outcome.verified, score);
        return;
      }

      expect(outcome.refused.reason).toBe('unverified');
      const claim = 'recorded' in outcome ? outcome.recorded : undefined;
      if (isLeftOpen(`${release} ${script}`)) {
        const kept = acceptableGrades([claim]).find((grade) => !exceeds(score, grade.score));
        expect(kept?.kind).toBeOneOf(['claimed', 'withTest']);
        return;
      }

      // It failed the test in its own release too, but doesn't record that.
      if (!claim?.replayed) return expect.fail('It no longer earns its goals.');
      expectKept(claim.replayed, score);
    });

function expectKept({ score: given, verdicts, exam }: VerifiedResult, score: Score): void {
  const open = verdicts.filter(({ verdict }) => verdict !== 'met').map(({ goal }) => goal);
  const failed = exam?.faults.filter(({ verdict }) => verdict !== 'passed').map(({ id }) => id) ?? [];
  expect(given, `Open goals: [${open}]. Failed trials: [${failed}]`).toEqual(scaledTo(score, given.of));
}
