import { expect, test } from 'vitest';
import { equalsRecorded } from './cut-text';

test.each([
  ['Usage: x [-a]\none\ntwo\nx: failed\n', true],
  ['Usage: x [-a]\nx: failed\n', false],
  ['Usage: x a\none\nx: failed\n', false],
  ['Usage: x [-a]\none\nx: failed\nmore\n', false],
])('the text around a cut is compared exactly: %j', (output, isEqual) => {
  expect(equalsRecorded('Usage: x [-a]\n[…]\nx: failed\n', output)).toBe(isEqual);
});
