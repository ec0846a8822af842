/** DRBD's state on several nodes, beside a cluster status that shows nothing wrong. */
import { expect, test } from 'vitest';
import { given } from '../reports';
import { summaryOf } from './written-logs';

const HEALTHY = `[root@a ~]# crm_mon -1r
Stack: corosync
Current DC: a (version 1.1.23-1.el7-9acf116022) - partition with quorum

Online: [ a b ]

Full list of resources:

 vip\t(ocf::heartbeat:IPaddr2):\tStarted a
`;

const drbd = (host: string, role: string, peer: string) =>
  `[root@${host} ~]# drbdadm status\ndata role:${role}\n  disk:UpToDate\n  other ${peer}\n`;

const ALONE = 'connection:StandAlone';
const connected = (role: string, disk = 'UpToDate') => `role:${role}\n    peer-disk:${disk}`;

const pasted = (...outputs: string[]) => summaryOf(given('pasted.txt', HEALTHY + outputs.join('')));

test('two disconnected primaries are a remaining problem', async () => {
  const account = await pasted(drbd('a', 'Primary', ALONE), drbd('b', 'Primary', ALONE));

  expect(account).toContain('data is shown as Primary and disconnected on several nodes (a, b)');
  expect(account).not.toContain('no remaining problem');
});

test('a disconnected secondary is no sign that the copies diverged', async () => {
  const account = await pasted(drbd('a', 'Primary', ALONE), drbd('b', 'Secondary', 'connection:Connecting'));

  expect(account).toContain('shows data disconnected from a peer.');
  expect(account).not.toContain('diverged');
});

test('an unfinished resync is a remaining problem', async () => {
  const account = await pasted(drbd('a', 'Primary', connected('Secondary', 'Inconsistent')));

  expect(account).toContain('a copy of data that is not up to date');
});

test('a lost disk of DRBD 8 is a remaining problem', async () => {
  const account = await pasted(
    '[root@a ~]# cat /proc/drbd\n 0: cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate C r-----\n',
  );

  expect(account).toContain('a copy of drbd0 that is not up to date');
});

test.each(['', 'node-id:1 connection:Connected '])('a switchover is not read as two primaries: %j', async (detail) => {
  const peer = detail + connected('Secondary');

  const account = await pasted(drbd('a', 'Primary', peer), drbd('b', 'Primary', peer));

  expect(account).toContain('their outputs are from different moments');
});

test('a lost connection may be older than a resync on the other node', async () => {
  const account = await pasted(
    drbd('a', 'Secondary', ALONE),
    drbd('b', 'Primary', connected('Secondary', 'Inconsistent')),
  );

  expect(account).toContain('Another output shows data connected');
});

test('a missing disk of DRBD 9 may be a fault', async () => {
  const account = await pasted(drbd('a', 'Primary', connected('Secondary', 'Diskless')));

  expect(account).toContain('That is a fault, unless the node is a diskless client.');
  expect(account).not.toContain('no remaining problem');
});

test.each([
  ['connected primaries', drbd('a', 'Primary', connected('Primary')), drbd('b', 'Primary', connected('Primary'))],
  ['a repaired connection', drbd('a', 'Primary', ALONE), drbd('a', 'Primary', connected('Secondary'))],
  ['a diskless client', drbd('a', 'Primary', connected('Secondary', 'Diskless peer-client:yes')), ''],
])('nothing is wrong with %s', async (_, first, second) => {
  expect(await pasted(first, second)).toContain('no remaining problem');
});

test('a prompt’s decoration is no part of the host’s name', async () => {
  expect(await pasted(drbd('a(prod*)', 'Primary', ALONE))).toMatch(/^a: data is Primary/m);
});

test('outputs that name no host are not read as a repair', async () => {
  const outputs = [drbd('a', 'Primary', ALONE), drbd('b', 'Primary', connected('Secondary'))];

  const account = await pasted(...outputs.map((output) => output.replace(/^\[.*\]/, '')));

  expect(account).toContain('shows data disconnected from a peer.');
  expect(account).toContain('it isn’t known which is newer');
});

test('outputs that all show the fault leave no doubt', async () => {
  const account = await pasted(drbd('a', 'Primary', ALONE), drbd('b', 'Secondary', ALONE));

  expect(account).toContain('shows data disconnected from a peer.');
  expect(account).not.toContain('which is newer');
});
