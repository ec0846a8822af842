/** An account neither contradicts a line of an excerpt nor drops an important one. */

import { expect, test } from 'vitest';
import { given } from '../reports';
import { log, summaryOf } from './written-logs';

const told = (...rows: string[]) => summaryOf(log('db1', rows.join('\n')));
const pasted = (...rows: string[]) => summaryOf({ ...given('mail.log', rows.join('\n')), time: Date.UTC(2024, 2, 2) });
const LEFT = '0 corosync [TOTEM ] A new membership (4.a) was formed. Members left: 5';
const FAILED = 'Mar  1 10:00:05 db1 crmd[7]: notice: Result of stop operation for web on db1: not configured';

test.each(['Members', 'Sync members'])('a node in a later list of %s is back', async (label) => {
  const back = await told(LEFT, `50 corosync [QUORUM] ${label}[2]: 4 5`);
  expect(back).toContain('members: nodeid 4 and nodeid 5');
  expect(back).not.toContain('don’t show nodeid 5 back');
  expect(await told(LEFT, `50 corosync [QUORUM] ${label}[2]: 4 6`)).toContain('don’t show nodeid 5 back');
});

test('a list of unnamed ids may hold a lost node', async () => {
  expect(await told('0 crmd Node db2 state is now lost', '50 corosync [QUORUM] Members[2]: 4 5')).toContain(
    'isn’t known whether db2 is in',
  );
});

test.each(['[QUORUM] Members[1]: 4', '[TOTEM ] A processor joined or left'])('%s is a new membership', async (text) => {
  const lost = '0 corosync [TOTEM ] A processor failed, forming new configuration.';
  expect(await told(lost)).toContain('no new membership');
  expect(await told(lost, `9 corosync ${text}`)).toMatch(/lost the token\.$/m);
});

test('a daemon that exits for lack of corosync is not the first cause', async () => {
  expect(
    await told('0 attrd Connection to the CPG API failed', '1 pacemakerd attrd[3] exited with status 102'),
  ).toMatch(/connection to corosync.*\nattrd failed/);
});

test('an unknown error withholds the cause only if it comes before it', async () => {
  const error = 'corosync [TOTEM ] Unable to send';
  expect(await told(`3 ${error}`, '5 crmd Quorum lost')).toMatch(/No first cause.*\n.*no quorum/);
  expect(await told('5 crmd Quorum lost', `7 ${error}`)).not.toContain('No first cause');
});

test('an unreadable result may be the recovery', async () => {
  const start = 'crmd Result of start operation for web on db1:';
  const summary = await told(`0 ${start} error`, `9 ${start} o>`);
  expect(summary).toContain('what became of web');
  expect(summary).not.toContain('don’t show it');
});

test('a remark is not part of the line above it, but a folded row is', async () => {
  const agent = 'Mar  1 10:00:05 db1 apache(web)[9]: ERROR: Cannot read the file';
  expect(await pasted(agent, ' /srv/web.conf', FAILED, '*boom*')).toContain(
    'The stop of web failed on db1 (not configured: Cannot read the file /srv/web.conf)',
  );
});

test('an agent may write its name before the time', async () => {
  expect(await pasted('apache(web)[9]: Mar 01 10:00:04  ERROR: No port', FAILED)).toContain('not configured: No port');
});

test.each([
  '01/03 10h00 | ERROR | disk gone',
  'Mar  1 10:00:05 db1 nfs[3]: ERROR: disk gone',
  'Mar  1 10:00:05 db1 nfs[3]: INFO: SIGKILL, disk gone',
])('%s is counted and shown', async (row) => {
  for (const rows of [
    [row, FAILED],
    [FAILED, row],
  ])
    expect(await pasted(...rows)).toMatch(/disk gone"\n.*One line looks important/s);
});

test.each([
  ['do_shutdown of db2 (op 4) is complete', /db2 .*orderly shutdown/],
  ['Node 5/db2 was not seen in the previous transition', /db2 left/],
])('reads Pacemaker 1.1’s "%s"', async (text, expected) => {
  expect(await told(`0 crmd ${text}`)).toMatch(expected);
});
