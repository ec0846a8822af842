import { expect, test } from 'vitest';
import { en } from '../../messages/en';
import { stepName } from './step-name';

test.each([
  ['lab answer gone', 'your answer'],
  ['lab finish', 'grading'],
  ['halves', 'Split into halves'],
  ['heal all', 'clear all faults'],
  ['node1# lab answer gone 1004', undefined],
])('the undo step "%s" is named %s', (label, name) => {
  expect(stepName(label, en.terminal, 'en')).toBe(name);
});
