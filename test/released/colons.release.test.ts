// In 1.3.0, a hint of replace-array gave pvmove a device name with colons, which the real one refuses.
import { test } from 'vitest';
import { expectGrades, SLOW } from './grading';

const FILE = 'test/released/1.3.0/colons.result.json';

test('a result that followed the hint keeps its grade', SLOW, () =>
  expectGrades('replace-array', [{ file: FILE, name: 'Student', standing: 'passed', points: '6 / 6' }]),
);
