import { expect, test } from 'vitest';
import type { Lock } from '../../world/lab';
import { attemptPolicy } from './attempt-policy';

test.each(['guided', 'challenge'] as const)('locking causes and stress hides the issues of a %s lab', (mode) => {
  const showsIssues = (locked: Lock[]) =>
    attemptPolicy({ progress: { id: 'a', reached: {}, locked }, mode }).showsIssues;

  expect(showsIssues(['causes', 'stress'])).toBe(false);
  expect(showsIssues(['causes'])).toBe(true);
});
