/** What an account makes of lines that add up to no incident. */

import { expect, test } from 'vitest';
import { CIB_RULES } from '../../../src/analysis/review/cib';
import { incidentJson } from '../../../src/cli/incident/report';
import { given } from '../reports';
import { log, storyOf, summaryOf } from './written-logs';

test.each([
  ['pacemakerd Shutdown complete', 'Pacemaker stopped on n1.'],
  ['crmd Initiating start operation web_start_0 on n2', 'The start of web on n2 was requested.'],
  ['corosync [MAIN  ] Could not write: No space left on device', 'system error "No space left on device"'],
  ['corosync [MAIN  ] parse error in config: no nodes', 'no nodes'],
  ['pacemakerd Staying down after fatal error', 'after fatal error'],
])('"%s" is told', async (row, sentence) => {
  expect(await summaryOf(log('n1', `0 ${row}`))).toContain(sentence);
});

test('a message is read without its daemon', async () => {
  const text = 'notice: Result of stop operation for web on n1: ok\n';
  expect(await summaryOf(given('mail.txt', text))).toContain('The stop of web succeeded on n1.');
});

test('a known cause has the id and the advice of the review', async () => {
  const { summary } = await storyOf(log('n1', '0 pengine Forcing web away from n1 after 3 failures (max=3)'));
  expect(summary.find(({ topic }) => topic === 'wrong')?.statements).toMatchObject([
    { cause: 'fail-count', text: { en: expect.stringContaining(CIB_RULES['fail-count'].cure.en) } },
  ]);
});

const pasted = (...rows: string[]) => given('mail.txt', `${rows.join('\n')}\n`);

test('unknown lines lead the account, gravest first and with repeats folded', async () => {
  const { summary, report } = await storyOf(
    pasted(
      'Mar  1 10:00:00 n1 crmd[7]: warning: Odd widget device',
      'Mar  1 10:00:01 n2 sbd[8]: error: Widget 4711 is gone',
      'Mar  1 10:00:02 n2 sbd[8]: error: Widget 4712 is gone',
    ),
  );
  expect(summary[0]?.statements.map(({ text }) => text.en)).toEqual([
    'sbd (fences its own node with a watchdog) on n2 logged an error: "Widget 4711 is gone" (2 similar lines)',
    'crmd (coordinates the cluster’s actions) on n1 logged a warning: "Odd widget device"',
  ]);
  expect(report.en).toContain('On n2, run "journalctl -u sbd".');
  expect(report.en).toMatch(/logged a warning: "Odd \S+ device"/);
  expect(report.en).toContain("--until 'YYYY-03-01 10:10:02'");
  expect(report.en).not.toContain('4711');
});

test.each([
  ['10:00:58 n1', true],
  ['10:00:58 n2', false],
  ['10:00:00 n1', false],
  ['10:01:01 n1', false],
])('an error at %s is just before an exit at 10:01:00 on n1: %s', async (header, isBefore) => {
  const summary = await summaryOf(
    pasted(
      `Mar  1 ${header} corosync[7]: [MAIN  ] Cannot read the widget`,
      'Mar  1 10:01:00 n1 systemd[1]: Failed to start Corosync Cluster Engine.',
    ),
  );
  expect(/Just before, though not proven.*widget/.test(summary)).toBe(isBefore);
});

test.each([
  'Mar  1 10:00:00 n1 systemd[1]: pacemaker.service: widget missing',
  'Mar  1 10:00:00 n1 kernel: drbd r0: widget missing',
  'Mar  1 10:00:00 n1 <daemon.err> sbd[3]: error: widget missing',
  '01.03.24 10h00 n1 pacemakerd[3]: error: widget missing',
  '[TOTEM ] widget missing',
  'Mar  1 10:00:00 n1 sshd[1]: error: widget missing',
  'Mar 01 10:00:00 error   widget missing',
  'ocf-exit-reason:widget missing',
  'Error: unable to start: widget missing',
  'error: unpack_widgets: widget missing',
])('"%s" is not refused', async (row) => {
  expect((await storyOf(pasted(row))).summary[0]?.statements[0]?.text.en).toContain('widget missing');
});

test.each(['Mar  1 10:00:00 is when we met', 'We run Pacemaker, and it failed.'])('"%s" is no cluster log', (row) =>
  expect(storyOf(pasted(row))).rejects.toMatchObject({ kind: 'no-cib' }),
);

test('the scheduler’s status lines are told', async () => {
  const summary = await summaryOf(
    log('n1', '0 pengine web (ocf::heartbeat:apache): FAILED n2\n0 pengine Leave ip (Started n1)'),
  );
  expect(summary).toContain('listed web as "FAILED n2".\nThe scheduler planned no change for ip (Started n1).');
});

test.each([
  ['n2.xx.org', 7, 1],
  ['n2.xx.org', 8, 2],
])('a second result for %s by client %i makes %i fencings', async (node, client, count) => {
  const { events } = await storyOf(
    pasted(
      'Mar  1 10:00:00 n1 stonith-ng[1]: error: Operation reboot of n2.x.org by n1 for stonith_admin.7@n1: No such device',
      `Mar  1 10:00:00 n1 crmd[2]: notice: Peer ${node} was not terminated (reboot) by n1 on behalf of stonith_admin.${client}: No such device`,
    ),
  );
  expect(events).toHaveLength(count);
});

test('JSON has an undated failure among its events, and an end for any log', async () => {
  const json = async (file: ReturnType<typeof given>) => JSON.parse(incidentJson(await storyOf(file), null, 'en'));
  const status = pasted('Failed actions:', '    web_start_0 (node=n1, call=5, rc=1, status=complete): unknown error');
  expect((await json(status)).events).toMatchObject([{ kind: 'failure', resource: 'web', time: null }]);
  const { account } = await json(log('n1', '0 pacemakerd Shutdown complete'));
  expect(account).toContainEqual(expect.objectContaining({ topic: 'end' }));
});

const AGENT_ERROR =
  'Mar  1 10:00:00 n1 pgsql(db)[7]: ERROR: the control file of this instance could not be read at all';

test.each([
  [`\`${AGENT_ERROR}\``, 'so n1 was fenced'],
  [AGENT_ERROR, '=> so n1 was fenced'],
  [AGENT_ERROR, '^^^ so n1 was fenced'],
])('a remark is not quoted as the words of the agent: %s %s', async (row, remark) => {
  expect(await summaryOf(pasted(row, remark))).toContain('could not be read at all"');
});

test.each([
  ['lrmd RA output: (fs:stop:stderr) /srv is busy', 'The agent of fs on n1 reported: "/srv is busy"'],
  ['pacemaker-attrd Setting terminate[n2]: (unset) -> true', 'Fencing of n2 was requested'],
  ['corosync [TOTEM ] A processor joined or left the membership', 'Corosync on n1 formed a new membership.'],
])('"%s" is put into words', async (row, sentence) => {
  expect(await summaryOf(log('n1', `0 ${row}`))).toContain(sentence);
});

test('the output of an agent that was run by hand is read', async () => {
  const output = pasted(
    'Mar 01 09:59:59 INFO: Looking for it',
    'Mar 01 10:00:00 ERROR: No volume',
    'ocf-exit-reason:Volume is absent',
  );
  expect(await summaryOf(output)).toContain('"ERROR: No volume"');
});

test('a status in a comment counts only where there is no other', async () => {
  const comment = '# web (ocf:heartbeat:apache): Started n1';
  expect(await summaryOf(pasted(comment))).toContain('web is running on n1.');
  expect(await summaryOf(pasted('db (ocf:heartbeat:pgsql): Stopped', comment))).not.toContain('web');
});

test('a failed resource comes before a recorded failure, which cites its own line', async () => {
  const { summary } = await storyOf(
    pasted(
      'web (ocf:heartbeat:apache): Started n1',
      'db (ocf:heartbeat:pgsql): FAILED n1',
      'Failed Resource Actions:',
      "  * web start on n2 returned 'error' at Fri Mar  1 10:00:00 2024",
    ),
  );
  expect(summary.find(({ topic }) => topic === 'wrong')?.statements).toMatchObject([
    { text: { en: expect.stringContaining('db has failed') } },
    { evidence: [{ line: 4 }] },
  ]);
});

const topicsOf = async (...rows: string[]) =>
  (await storyOf(pasted(...rows.map((row, at) => `Mar  1 10:00:0${at} n1 corosync[7]: ${row}`)))).summary.map(
    ({ topic }) => topic,
  );

test('a trouble whose outcome is cut off is no near miss', async () => {
  const topics = await topicsOf(
    '[TOTEM ] Marking ringid 0 interface 10.0.0.1 FAULTY',
    '[TOTEM ] A processor failed, forming new configuration.',
  );
  expect(topics).toContain('signs');
  expect(topics).not.toContain('near-misses');
});

test('the member list after a join is no sign of trouble', async () => {
  const joined = '[TOTEM ] A new membership (1.9) was formed. Members joined: 2';
  expect(await topicsOf('[QUORUM] Sync members[2]: 1 2', joined)).not.toContain('signs');
});

test('an unknown notice opens the summary, and nothing reassures', async () => {
  const summary = await summaryOf(log('n1', '0 corosync [TOTEM ] The widget went sideways'));
  expect(summary).toMatch(/^.*went sideways/);
  expect(summary).not.toMatch(/found no line|no (remaining|other) problem/);
});

test('a well-known message is explained once, in the copied report too', async () => {
  const { report } = await storyOf(
    log('n1', '0 corosync [TOTEM ] FAILED TO RECEIVE\n9 corosync [TOTEM ] FAILED TO RECEIVE'),
  );
  expect(report.en.match(/Check multicast/g)).toHaveLength(1);
  expect(report.en).not.toContain('could not interpret');
});

test('a fault in the last line is no near miss', async () => {
  const { summary } = await storyOf(log('n1', '0 corosync [KNET  ] link: host: 2 link: 0 is down'));
  expect(summary[0]?.statements[0]?.text.en).toContain('went down');
  expect(summary.map(({ topic }) => topic)).not.toContain('near-misses');
});

test.each([
  ['Mar  1 10:00:00 n1 sbd[1]: error: no disk <--- I pulled it', /: "no disk"/],
  ['2024-03-01 10:00:00.123 UTC [12] FATAL:  no disk', /^The text has .*FATAL: +no disk/],
  [
    'Mar  1 10:00:00 n1 corosync[1]: [TOTEM ] A new membership (1.9) was formed. Members\n'.repeat(3),
    /membership 3 times/,
  ],
  [
    "Failed Resource Actions:\n* db_start_0 on n1 'error' (1): call=5, status='complete', exitreason=''",
    /failure of db on n1 is still recorded/,
  ],
])('"%s" is read as it was meant', async (text, sentence) => {
  expect(await summaryOf(pasted(text))).toMatch(sentence);
});

const FAILED_START = 'notice: Result of start operation for ip on n1: error';

test.each([
  [
    `2024-03-01T10:00:00+09:00, notice, daemon, n1, crmd[7]:, ${FAILED_START}`,
    /^ip .*10:00:00.\nThe start of ip failed on n1/,
  ],
  ['2024-03-01 10:00:00 | n2 | daemon.err | sbd[7] | error: no disk', /^sbd .* on n2 logged an error/],
  ['2024-03-01T10:00:00Z,seoul,n2,sbd[7], error: no disk', /^The text has/],
  ['corosync Mar 01 10:00:00 error   [MAIN   no memory', /^corosync .*an error.*no memory/],
  ['ERROR:probe:no answer\nFile "/usr/lib/ocf/resource.d/acme/probe", line 3', /^.*no answer/],
  ['parse error in config: this needs knet', /^.*needs knet/],
  ['> < 2024-03-01 10:00:00.261 KST >LOG:  entering standby mode', /^.*"LOG: +entering standby/],
  ['[2024-03-01 10:00:00] FATAL:  no WAL\n[2024-03-01 10:00:01] FATAL:  terminating connection', /^.*no WAL/],
  ['My ocf:acme:db cannot start:\n`Unable to bind`', /^.*Unable to bind/],
  [
    'warning: Blind faith\nOperation force-check for ip (ocf:acme:ip) returned 7 (not running: no label)',
    /^.*no label/,
  ],
])('the summary of "%s" opens with its trouble', async (text, sentence) => {
  expect(await summaryOf(pasted(text))).toMatch(sentence);
});

test('a unit’s exit status is told instead of the lines that repeat it', async () => {
  const echo = "Mar  1 10:00:00 n1 systemd[1]: sbd.service: Failed with result 'exit-code'.";
  const summary = await summaryOf(pasted(`Process: 7 ExecStart=/usr/sbin/sbd (code=exited, status=3)\n${echo}`));
  expect(summary).toMatch(/^.*status=3/);
  expect(summary).not.toContain('exit-code');
  expect(await summaryOf(pasted(echo))).toContain('exit-code');
});

test('a traceback is told by its exception, or by its frames if that was cut off', async () => {
  const rows = [
    'Traceback (most recent call last):',
    'File "/sbin/fence_x", line 3',
    'send()',
    'OSError: no reply',
  ].map((row) => `Mar  1 10:00:00 n1 pacemaker-fenced[7]: warning: fence_x[8] stderr: [ ${row} ]`);
  expect(await summaryOf(pasted(...rows))).toMatch(/^.*OSError: no reply/);
  expect(await summaryOf(pasted(...rows.slice(0, -1)))).toContain('send()');
});

test('the network is not blamed for a connection that a split brain ended', async () => {
  const split = 'kernel block drbd0: Split-Brain detected, dropping connection!';
  const broken = 'kernel block drbd0: conn( WFReportParams -> NetworkFailure )';
  const summary = await summaryOf(log('n1', `0 ${split}\n1 ${broken}`));
  expect(summary).toContain('copies diverged');
  expect(summary).not.toContain('replication network');
  expect(await summaryOf(log('n1', `0 ${broken}\n1 ${split}`))).toContain('replication network');
});

test('a fence agent’s error is told beside a fencing that succeeded', async () => {
  const { report } = await storyOf(
    pasted(
      'Mar  1 10:00:00 n1 pacemaker-fenced[7]: warning: fence_x[8] stderr: [ ERROR: Failed: fence_x -p hunter2 ]',
      "Mar  1 10:00:01 n1 pacemaker-fenced[7]: notice: Operation 'reboot' targeting n2 by n1 for stonith_admin.9@n1: OK",
    ),
  );
  expect(report.en).toContain('A fence agent on n1 reported: "Failed: ');
  expect(report.en).not.toContain('hunter2');
});

test('each planned action of a clone cites its own line', async () => {
  const { report } = await storyOf(log('n1', '0 pengine Demote db:0 (Master -> Slave n1)\n0 pengine Stop db:1 (n2)'));
  expect(report.en).toMatch(/db was to stop on n2.*n1\.log:2/);
});

test.each([
  ['target[700]:', 'Could not find matching StorageObject for LUN 1, skipped'],
  ['Keepalived_vrrp[810]:', '(web) received an invalid passwd!'],
  [
    'LVM-activate(volume)[900]: ERROR:',
    'VG orders lock skipped: lock start in progress Cannot access VG orders due to failed lock.',
  ],
])('the copied report keeps the plain words of %s', async (program, message) => {
  const { report } = await storyOf(pasted(`Mar  1 10:00:00 n1 ${program} ${message}`));
  expect(report.en).toContain(message);
});
