// Results of 1.3.0 for labs whose start has changed since.
import { test } from 'vitest';
import { expectGrades, SLOW } from '../released/grading';

const FOLDER = 'test/cases/instructors';
const PASSED = { name: 'Student A', standing: 'passed' };

test("a result that recalled a line from its author's history is left open with its claim", SLOW, () =>
  expectGrades(`${FOLDER}/recall.zip`, [
    { file: `${FOLDER}/recall.result.json`, name: 'Student A', standing: 'unverified', note: 'It claims 1 / 1.' },
  ]),
);

test('an agent that stops every stockd keeps the grade that it earned', SLOW, () =>
  expectGrades('own-agent', [{ file: `${FOLDER}/own-agent.result.json`, ...PASSED, points: '17 / 17', note: '1.3.0' }]),
);
