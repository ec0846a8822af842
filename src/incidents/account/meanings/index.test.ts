import { expect, test } from 'vitest';
import type { LogLine } from '../../logs/parse';
import { meaningsOf } from './index';

test.each([
  ['daemon node 2 stateful merge', 1],
  ['root : TTY=pts/0 ; COMMAND=/bin/rg stateful merge /var/log/messages', 0],
  ['(root) CMD (watch-log "Process pause detected")', 0],
  ['[root@a1 ~]# zgrep "FAILED TO RECEIVE" corosync.log.gz', 0],
])('%s gets %i explanations', (text, count) => {
  expect(meaningsOf([{ text } as LogLine])).toHaveLength(count);
});

test.each([
  ["Couldn't find anyone to fence (reboot) node2 using any device", 'the error of its agent is the cause'],
  ['Timed out waiting to power ON', 'may still be off'],
  ['Timed out waiting to power OFF', 'cuts the power instead'],
  ['Majority of devices lost - surviving on pacemaker', 'two_node'],
  ['Refusing to be Primary while peer is not outdated', 'fence-peer'],
  ['drbd r0: susp-io( no -> fencing )', 'suspended its I/O'],
  ['drbd r0/0 drbd0: disk( UpToDate -> Failed )', 'gave up its local disk'],
  ['Corosync main process was not scheduled for 4000 ms', 'consensus'],
])('%s is explained for its own situation', (text, words) => {
  expect(meaningsOf([{ text } as LogLine])[0]?.text.en).toContain(words);
});
