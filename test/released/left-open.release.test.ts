// Each of these results relied on something that its release simulated wrongly: see left-open.yaml.
import { test } from 'vitest';
import { readLabFiles } from '../../src/cli/labs';
import { expectGrades, SLOW } from './grading';

test.each([
  ['1.2.0/drbd.result.json', 'drbd', 'Student T'],
  ['1.2.0/multipath.result.json', 'multipath', 'Student T'],
  ['1.2.0/torn-disk.result.json', 'torn-disk', 'Student T'],
  ['1.3.0/colons.result.json', 'replace-array', 'Student'],
])('%s is left open with its full marks', SLOW, (file, lab, name) =>
  expectGrades(lab, [{ file: `test/released/${file}`, name, standing: 'unverified', points: '6 / 6' }]),
);

test('a result with a stray backslash is left open with its full marks', SLOW, () =>
  expectGrades(readLabFiles('test/released/1.0.0/backslash'), [
    { file: 'test/released/1.0.0/backslash.code.txt', name: 'stray', standing: 'unverified', points: '2 / 2' },
  ]),
);
