// QUORATE_LABS=drbd,gfs2 chooses labs. All of them take about half an hour.
import { expect, test } from 'vitest';
import { courseStage } from '../../src/cli/grade/course-stage';
import { labCatalogue } from '../../src/cli/labs';
import { checkText } from '../../src/engine/class/check-text';
import { labRevision } from '../../src/lab/format/revision';
import { improves, scaledTo } from '../../src/lab/grading/grade';
import { type RecordedResult, readLines, recordedLabs, resultsFile } from '../../tools/evidence/files';
import { SLOW } from './grading';

const course = labCatalogue();
const stage = courseStage();
const chosen = process.env.QUORATE_LABS?.split(',');

for (const { release, lab } of recordedLabs().filter(({ lab }) => chosen?.includes(lab) ?? true))
  for (const { script, score, result } of readLines<RecordedResult>(resultsFile(release, lab)))
    test(`${release}: ${script} keeps ${score.points} / ${score.of}`, SLOW, async () => {
      const files = await course.files(lab);
      const outcome = await checkText(stage, files, JSON.stringify(result), {});
      if (!('verified' in outcome)) return expect.fail(`It is refused: ${JSON.stringify(outcome.refused)}`);

      const { score: given, verdicts, exam } = outcome.verified;
      const kept = scaledTo(score, given.of);
      // The best revision counts, so a corrected lab may give more.
      if (labRevision(files) !== result.revision && improves(given, kept)) return;

      const open = verdicts.filter(({ verdict }) => verdict !== 'met').map(({ goal }) => goal);
      const failed = exam?.faults.filter(({ verdict }) => verdict !== 'passed').map(({ id }) => id) ?? [];
      expect(given, `Open goals: [${open}]. Failed trials: [${failed}]`).toEqual(kept);
    });
