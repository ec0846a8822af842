import { expect, test } from 'vitest';
import { gradeCommand } from '../../src/cli/grade';
import { localGrader } from '../../src/cli/grade/graders';
import { jsonLines, outputOf } from '../cases/quorate';

const RESULT = 'test/released/1.0.0/begun-earlier.result.json';

test('a lab of 0.13.0 whose question has changed keeps its grade in a later work file', {
  timeout: 900_000,
}, async () => {
  const { stdout, stderr } = await outputOf(() =>
    gradeCommand(['cluster-logging', RESULT, '--json', '--jobs', '1'], localGrader),
  );
  expect(jsonLines(stdout), stderr).toMatchObject([{ points: 5, of: 5 }]);
});
