import { expect, test } from 'vitest';
import { en } from '../../messages/en';
import { stepName } from './step-name';

test.each([
  ['lab answer gone', 'your answer'],
  ['lab finish', 'grading'],
  ['node1# lab answer gone 1004', undefined],
])('the undo step "%s" is named %s', (label, name) => {
  expect(stepName(label, en.terminal)).toBe(name);
});
