// The solutions of 1.2.0 for these labs fail on real kernels, and now fail here too.
import { test } from 'vitest';
import { expectGrades, SLOW } from './grading';

const FULL_MARKS = { name: 'Student T', standing: 'passed', points: '6 / 6' };

test.each(['drbd', 'multipath'])('a result of 1.2.0 for %s keeps its grade', SLOW, (lab) =>
  expectGrades(lab, [{ file: `test/released/1.2.0/${lab}.result.json`, ...FULL_MARKS }]),
);
