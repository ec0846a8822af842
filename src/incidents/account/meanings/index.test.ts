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
