import { expect, test } from 'vitest';
import { saysFailoverFails } from './failing-failover';

test.each([
  ['The failover will fail.', true],
  ['If the failover fails, read the log.', false],
])('%j means the failover to fail: %s', (text, isMeant) => {
  expect(saysFailoverFails(text)).toBe(isMeant);
});
