import { expect, test } from 'vitest';
import { mergeLogs } from './merge';
import { isUnusual } from './routine';

test.each([
  ['vip start (call 16) exited with status 0 (execution time 200ms)', false],
  ['vip stop (call 48, PID 1301) exited with status 0 (execution time 21ms)', false],
  ['vip start (call 16) exited with status 1 (execution time 200ms)', true],
])('whether the executor\'s line "%s" is unusual: %s', (message, expected) => {
  const text = `2024-03-01T12:00:00+00:00 node1 pacemaker-execd[7]: info: ${message}\n`;
  const { lines } = mergeLogs([{ path: 'messages', text, time: 0, isFromArchive: false }], [], () => {});

  expect(lines.map(isUnusual)).toEqual([expected]);
});
