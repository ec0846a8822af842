import { expect, test } from 'vitest';
import { isSlipOfHand } from './of-the-hand';

test.each([
  ['root@locahost', 'root@localhost'],
  ['stta', 'stat'],
  ['644', '755'],
  ['score=INFINITY', 'score=-INFINITY'],
  ['3260/udp', '3260/tcp'],
  ['/etc/sysctl.d/haproxy', '/etc/sysctl.d/haproxy.conf'],
  ['10.81.20.5/24', '10.81.20.5'],
  ['', '--permanent'],
])('`%s` is a slip for `%s`', (from, to) => {
  expect(isSlipOfHand({ from, to })).toBe(true);
});

test.each([
  ['destroy', 'config'],
  ['/var/www/html/index.html', '/mnt/index.html'],
  ['web', 'database'],
])('`%s` is another choice than `%s`', (from, to) => {
  expect(isSlipOfHand({ from, to })).toBe(false);
});
