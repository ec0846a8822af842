/** Accounts of what people paste: a few lines, filtered, wrapped or quoted. */

import { describe, expect, test } from 'vitest';
import { mergeLogs } from '../../../src/incidents/logs/merge';
import { given } from '../reports';
import { log, storyOf, summaryOf } from './written-logs';

const pasted = (text: string) => ({ ...given('ticket4711.log', text), time: Date.UTC(2024, 2, 2) });
const line = (second: number, rest: string) => `Mar  1 10:00:${String(second).padStart(2, '0')} node1 ${rest}\n`;
const result = (second: number, task: string, outcome: string) =>
  line(second, `pacemaker-controld[12]: notice: Result of ${task} operation for webserver on node1: ${outcome}`);
const sentencesOf = async (text: string) => (await storyOf(pasted(text))).events.map((event) => event.text.en);

describe('damaged lines', () => {
  const whole =
    result(0, 'probe', '7 (not running)') + result(1, 'start', 'error (No such directory)') + result(9, 'start', 'ok');
  const mailed = whole.replace(/(.{1,72})(?: |\n)/g, '$1\n');

  test.each([
    ...[80, 87, 100].map((width) => [
      `wrapped at column ${width}`,
      whole.replace(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n'),
    ]),
    ['wrapped at words', mailed],
    ['quoted', mailed.replace(/^/gm, '> > ')],
    ['behind a label', whole.replace(/^(?=.)/gm, 'cluster_1  | ')],
    ['between omissions', whole.replaceAll('\n', '\n...\n')],
    ['between remarks', whole.replaceAll('\n', '\nThen we saw this.\n')],
    ['escaped for Markdown', whole.replace(/[[\]]/g, '\\$&')],
    ['without hosts', whole.replaceAll(' node1 ', ' ')],
    ['twice, in two time formats', whole + whole.replace(/Mar {2}1 (\S+)/g, '2024-03-01T$1+02:00')],
  ])('read the same %s', async (_, text) => {
    expect(await sentencesOf(text)).toEqual([
      'The start of webserver failed on node1 (error: No such directory).',
      'webserver started on node1.',
    ]);
  });

  test('are not taken for failures, but shown', async () => {
    const cut = result(0, 'probe', 'not runn>');
    expect(await sentencesOf(cut)).toEqual([]);
    expect(await summaryOf(pasted(cut))).toMatch(/not runn>"\n.*One line looks important/s);
  });

  test('do not make a node of the file’s name', async () => {
    const { nodes } = await storyOf(pasted('Mar  1 10:00:00 crmd[1]: notice: Node node2 state is now lost'));
    expect(nodes).toEqual(['node2']);
  });
});

describe('lines without times', () => {
  const untimed = (text: string) => pasted(text.replace(/^Mar {2}1 \S+ /gm, ''));

  test('are told in order, without a time or an outage', async () => {
    const text = result(0, 'probe', 'not running') + result(1, 'start', 'error (No disk)') + result(2, 'start', 'ok');
    const { summary, outages, report } = await storyOf(untimed(text));
    const told = summary.find(({ topic }) => topic === 'untimed')?.statements;
    expect(told?.map(({ text, evidence }) => [evidence[0]?.line, text.en])).toEqual([
      [2, 'The start of webserver failed on node1 (error: No disk).'],
      [3, 'The start of webserver succeeded on node1.'],
    ]);
    expect(outages).toEqual([]);
    expect(report.en).not.toMatch(/\d\d:\d\d|show no outage/);
  });

  test('in a status do not get the time of the file', async () => {
    const text = 'Failed actions:\n    web_start_0 (node=node1, call=3, rc=1, status=complete): unknown error\n';
    const { report } = await storyOf(pasted(text));
    expect(report.en).toContain('\n- The start of web failed on node1 (unknown error).');
  });

  test('keep secrets out of the report, also those without a sign', async () => {
    const text = result(0, 'start', 'error (password=hunter22 refused)') + line(1, 'crmd[1]: error: Odd thing Zq7x');
    const story = await storyOf(untimed(text));
    expect(JSON.stringify(story)).not.toContain('hunter22');
    expect(JSON.stringify(story.summary)).toContain('Odd thing');
    expect(story.report.en).toContain('Odd thing');
    expect(story.report.en).not.toContain('Zq7x');
  });
});

describe('where the usual line is missing', () => {
  test('other lines tell of a loss and its fencing', async () => {
    const rows = `0 pacemaker-attrd Node node2 state is now lost
      1 pacemaker-schedulerd Cluster node node2 will be fenced: peer is no longer part of the cluster
      9 pacemaker-fenced Operation 'off' [7] targeting node2 using ipmi returned 0`;
    const summary = await summaryOf(log('node1', rows));
    expect(summary).toContain('pacemaker-attrd on node1 reported node2 as lost.');
    expect(summary).toContain('Device ipmi succeeded. These files lack the fencer’s final result');
    expect(summary).not.toMatch(/show when|show that node2 was fenced/);
  });

  test('an error after a reboot casts no doubt on the loss before it', async () => {
    const survivor = `4 corosync [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)
      9 corosync [TOTEM ] A new membership (1.9) was formed. Members left: 2
      9 pacemaker-controld Node node2 state is now lost`;
    const error = '7 corosync [MAIN  ] Could not open the key';
    const summaryWith = (rows: string) => summaryOf(log('node1', survivor), log('node2', rows));
    expect(await summaryWith(error)).toContain('No first cause');
    expect(await summaryWith(`5 kernel Linux version 6.1\n${error}`)).not.toContain('No first cause');
  });

  test.each([
    ['corosync [QUORUM] Sync left[2]: 2 3', 'nodeid 2 and nodeid 3 had left'],
    ['pengine Configuration ERRORs found during PE processing.', 'errors in the configuration'],
    ['pengine Processing failed op web_start_0 on node2: unknown error (1)', 'The start of web failed on node2'],
  ])('"%s" is told', async (row, sentence) => {
    expect(await summaryOf(log('node1', `0 ${row}`))).toContain(sentence);
  });
});

describe('absence', () => {
  test('of notices is said first, with the command that fetches them', async () => {
    const { notices, report } = await storyOf(
      pasted(line(0, 'pengine[1]: warning: Processing failed op start for db on node2: unknown error (1)')),
    );
    expect(notices[0]?.text.en).toMatch(/cover node1 .*only warnings.*--since 'YYYY-03-01 09:50:00'.*including node2/);
    expect(report.en).toMatch(
      /The logs cover.*start of db failed on node2.*may be an old one.*not enough to tell whether a resource was down/s,
    );
  });

  test.each([
    ['stop', /web (was down|is not running)/, 'It isn’t known whether web and db are running.'],
    ['start', /web is running on/, 'web was last seen running on a.'],
  ])('of all but "%s" shows no state', async (task, claim, told) => {
    const summary = await summaryOf(
      log('a', `1 crmd Result of ${task} operation for web on a: ok`),
      log('b', `50 crmd Result of ${task} operation for db on b: ok`),
    );
    expect(summary).toContain(told);
    expect(summary).not.toMatch(claim);
  });
});

describe('why', () => {
  test('is the agent’s error during that operation', async () => {
    const error = (text: string) => line(1, `apache(webserver)[7]: ERROR: ${text}`);
    expect(
      await sentencesOf(
        error('No status page') + result(1, 'monitor', 'error') + error('Still alive') + result(1, 'stop', 'error'),
      ),
    ).toEqual([
      'The monitor of webserver failed on node1 (error: No status page).',
      'The stop of webserver failed on node1 (error: Still alive).',
    ]);
  });

  test('an outage was long is told part by part', async () => {
    const { summary } = await storyOf(
      log(
        'a',
        `3 corosync [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms)
        7 corosync [TOTEM ] A new membership (1.9) was formed. Members left: 2
        8 pacemaker-schedulerd Cluster node b will be fenced: peer is no longer part of the cluster
        8 pacemaker-schedulerd Actions: Move web ( b -> a )
        8 pacemaker-fenced Delaying 'reboot' action targeting b using pdu for 15s
        28 pacemaker-fenced Operation 'reboot' targeting b by a for pacemaker-controld.1@a: OK
        28 pacemaker-controld Initiating start operation web_start_0 locally on a
        53 pacemaker-controld Result of start operation for web on a: ok`,
      ),
    );
    expect(summary.find(({ topic }) => topic === 'durations')?.statements.map(({ text }) => text.en)).toEqual([
      'Noticing the loss of b took 7 s.',
      'Fencing b took 20 s.',
      'The fencing of b had a configured delay of 15 s.',
      'The start of web on a took 25 s.',
    ]);
  });
});

test.each([
  ['dbtool -z Tulip4 --host 10.0.0.1 failed', '**** -z **** --host 10.0.0.1 failed'],
  ['dbtool -zTulip4 --as=Tulip4', '**** -z**** --as=****'],
  ["'vault-open admin Tulip4' returned 1", "'**** **** ****' returned 1"],
  ['/opt/bin/open Tulip4 webserver', '/opt/bin/open **** webserver'],
  ['no answer from mqctl login Tulip4', 'no answer from **** **** ****'],
  ['unlock admin Tulip4 failed', 'unlock **** **** failed'],
  ['Could not run unlock Tulip4', 'Could not run unlock ****'],
  ['lookup of the profile failed', 'lookup of the profile failed'],
  ["Couldn't find the profile directory", "Couldn't find the profile directory"],
])('the report shows %j as %j', async (reason, shown) => {
  const { report } = await storyOf(pasted(result(0, 'start', `error (${reason})`)));
  expect(report.en.replaceAll('\\', '')).toContain(shown);
  expect(report.en + report.ko).not.toContain('Tulip4');
});

test('of a long log only the evidence is kept, and the rest is read on demand', () => {
  const noise = line(1, 'sshd[5]: 세션을 열었습니다').repeat(1_000);
  const bytes = new TextEncoder().encode(noise + result(1, 'start', 'ok') + noise);
  const merged = mergeLogs([given('messages', bytes)], [], () => {}, {}, 100);
  expect(merged.lines.map((each) => each.line)).toEqual([1, 1_001, 2_001]);
  expect(merged.allLines().filter(({ text }) => text === '세션을 열었습니다')).toHaveLength(2_000);
});

describe('corosync’s lines alone', () => {
  const summary = (rows: string) => summaryOf(log('node1', rows));
  const leaves = '30 corosync [TOTEM ] A new membership (1.a) was formed. Members left: 2';

  test('tell a shutdown on request', async () => {
    expect(await summary(`30 corosync [CFG   ] Node 2 was shut down by sysadmin\n${leaves}`)).toContain(
      'nodeid 2 left the cluster. Its corosync was shut down on request.',
    );
  });

  test('tell a link that was back before its node left', async () => {
    const flap = '10 corosync [KNET  ] link: host: 2 link: 0 is down\n13 corosync [KNET  ] rx: host: 2 link: 0 is up';
    expect(await summary(`${flap}\n${leaves}`)).toContain('link 0 from node1 to nodeid 2 was down for 3 s');
  });

  test('tell a node without links as a sign only if the token was late', async () => {
    const row = '1 corosync [KNET  ] host: host: 2 has no active links';
    const { summary: sections } = await storyOf(log('node1', row));
    const telling = sections.filter(({ statements }) => statements.some(({ text }) => /no active link/.test(text.en)));
    expect(telling.map(({ topic }) => topic)).toEqual(['lines']);
    expect(await summary(`${row}\n4 corosync [TOTEM ] Token has not been received in 2250 ms`)).toContain(
      'Corosync on node1 had no active link to nodeid 2.',
    );
  });

  test('leave quorum missing until it is back', async () => {
    const row = '1 corosync [QUORUM] This node is within the non-primary component';
    expect(await summary(row)).toContain('don’t show node1 with quorum again');
    expect(await summary(`${row}\n9 corosync [QUORUM] This node is within the primary component`)).not.toContain(
      'quorum again',
    );
  });
});

test('a decision cites its own line', async () => {
  const { events } = await storyOf(
    log(
      'node1',
      `1 pengine Cluster node node2 will be fenced: peer is no longer part of the cluster
      1 pengine * Move web ( node2 -> node1 )
      1 pengine * Start db ( node1 )`,
    ),
  );
  expect(events.map(({ evidence }) => evidence.map((each) => each.line))).toEqual([[1], [2], [3]]);
});

describe('logs that are cut at different times', () => {
  const routine = (second: number, node: string) =>
    `${second} crmd State transition S_IDLE -> S_POLICY_ENGINE
    ${second} crmd Result of start operation for other on ${node}: ok\n`;
  const stopped = log(
    'node1',
    `${routine(0, 'node1')}1 crmd Result of start operation for web on node1: ok
    20 crmd Result of stop operation for web on node1: ok
    ${routine(90, 'node1')}`,
  );
  const isOngoing = async (...files: ReturnType<typeof log>[]) =>
    (await storyOf(stopped, ...files)).outages.some((outage) => outage.resource === 'web' && outage.isOngoing);

  test('show an outage going on only where they would have shown a start', async () => {
    const corosync = { ...log('node2', '90 corosync [QUORUM] Members[2]: 1 2'), path: 'corosync.log' };
    const decided = '80 pengine Calculated transition 1, saving inputs in pe-input-1.bz2\n';
    expect(await isOngoing(log('node2', routine(0, 'node2') + routine(90, 'node2')))).toBe(true);
    expect(await isOngoing(log('node2', routine(0, 'node2')), corosync)).toBe(false);
    expect(await isOngoing(log('node2', routine(23, 'node2') + decided + routine(90, 'node2')))).toBe(false);
  });
});

test('a failed probe does not show that a resource ran twice', async () => {
  const twice = '1 pengine ocf resource web might be active on 2 nodes (attempting recovery)';
  const probe = '1 pengine Unexpected result (error) was recorded for probe of web on node2';
  expect(await summaryOf(log('node1', twice))).toContain('at once');
  expect(await summaryOf(log('node1', `${probe}\n${twice}`))).not.toContain('at once');
});

test('a request that a restarted fencer writes off is no new fencing', async () => {
  const file = log(
    'node1',
    '1 crmd Peer node2 was not terminated (reboot) by the cluster on behalf of crmd.6: Cannot execute now (Initiated by earlier fencer process and presumed failed)',
  );
  expect((await storyOf(file)).events).toEqual([]);
  expect(await summaryOf(file)).toContain('an earlier request to fence node2 as presumed failed');
});
