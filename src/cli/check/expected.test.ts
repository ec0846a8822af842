import { expect, test } from 'vitest';
import { isExpected } from './expected';

test.each([
  ['inactive', 'inactive\n', true],
  ['active', 'inactive\n', false],
  ['', '', false],
  ['', 'Active: inactive (dead)\n', true],
  ['Active: active (running)', 'Active: inactive (dead)\n', false],
  ['', 'Active: failed\n', false],
  ['curl: (7) Failed connect to a:80; Connection refused', 'curl: (7) port 80: Connection refused\n', true],
  ['Connection refused', 'No route to host\n', false],
  ['Failed Resource Actions:', 'Error: cluster is not available\n', false],
  ['Error: no quorum', 'Error: this is not simulated\n', false],
])('a text that shows "%s" expects %j: %s', (shown, printed, expected) => {
  expect(isExpected('systemctl status httpd', { output: [shown] }, 1, printed)).toBe(expected);
});

test.each(['|| exit 1', '&& curl localhost', '; pcs resorce'])('a stopped unit is no excuse before "%s"', (rest) => {
  expect(isExpected(`systemctl status httpd ${rest}`, { output: [] }, 1, 'Active: inactive (dead)\n')).toBe(false);
});
