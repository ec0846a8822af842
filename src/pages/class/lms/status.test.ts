import { expect, test } from 'vitest';
import type { Standing } from './reporter';
import { statusOf } from './status';

const receipt = { isResumable: true, isReported: true, isConfirmed: true };
const HALF: Standing = { best: { percent: 50, passed: false }, receipt };

test('a score that arrived is no error', () => {
  expect(statusOf(HALF, false, 'en')).toEqual({
    text: 'Score reported to the LMS: 50%, not complete yet.',
    isError: false,
  });
});

test.each<[string, Partial<Standing>]>([
  ['Not reported.', { refused: { reason: 'crash', about: '' } }],
  ['Not reported.', { refused: { reason: 'crash', about: '' }, exam: 'running' }],
  ['history is too long', { receipt: { ...receipt, isReported: false } }],
  ['no room for your latest work', { receipt: { ...receipt, isResumable: false }, exam: 'running' }],
])('work that the LMS lacks is shown as an error: %s', (text, change) => {
  expect(statusOf({ ...HALF, ...change }, false, 'en')).toEqual({ text: expect.stringContaining(text), isError: true });
});
