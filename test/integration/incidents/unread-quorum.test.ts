import { expect, test } from 'vitest';
import { given } from '../reports';
import { log, storyOf } from './written-logs';

const QUORUM = `Quorum information
------------------
Quorum provider:  corosync_votequorum
Nodes:            1
Quorate:          No
`;
const STATUS = `Stack: corosync
Current DC: a (version 1.1.23-1.el7-9acf116022) - partition with quorum
Online: [ a b ]
`;
const LOG = log('a', '0 pacemaker-controld Result of start operation for vip on a: ok');

test.each([
  ['behind a status', [given('pasted.txt', `${STATUS}\n${QUORUM}`)], 1],
  ['at a prompt', [given('pasted.txt', `${STATUS}[root@b ~]# corosync-quorumtool -s\n${QUORUM}`)], 1],
  ['beside a log', [LOG, given('quorum.txt', QUORUM)], 1],
  ['nowhere', [given('pasted.txt', STATUS)], 0],
])('the output of corosync-quorumtool %s is said to be unread so often', async (_, files, count) => {
  const { notices } = await storyOf(...files);

  expect(notices.filter(({ text }) => /corosync-quorumtool .* was not read/.test(text.en))).toHaveLength(count);
});
