import { expect, test } from 'vitest';
import { courseStage } from '../../src/cli/grade/course-stage';
import { labCatalogue } from '../../src/cli/labs';
import { checkText } from '../../src/engine/class/check-text';
import { sealed } from '../../src/engine/class/result';
import { type RecordedResult, readLines, resultsFile } from '../../tools/evidence/files';
import { SLOW } from './grading';

const LAB = 'torn-disk';

// That release's lab reads the disk 31 s after the work has ended, and its XFS needed no longer.
test('a result of 1.3.0 that restored an order without sync keeps its grade', SLOW, async () => {
  const [solved] = readLines<RecordedResult>(resultsFile('1.3.0', LAB));
  const synced = JSON.stringify(solved?.result);
  const unsynced = synced.replace('"sync\\r"', '"true\\r"');
  expect(unsynced).not.toBe(synced);

  const result = JSON.stringify(sealed(JSON.parse(unsynced)));
  const outcome = await checkText(courseStage(), await labCatalogue().files(LAB), result, {});

  expect(outcome).toMatchObject({ verified: { score: solved?.score } });
});
