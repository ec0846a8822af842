/** An account says no more than its files show, and leaves out no trouble that they show unresolved. */

import { describe, expect, test } from 'vitest';
import type { GivenFile } from '../../../src/incidents/files/unpack';
import { log, storyOf, summaryOf } from './written-logs';

const sectionOf = async (topic: string, ...files: GivenFile[]) =>
  (await storyOf(...files)).summary.find((each) => each.topic === topic)?.statements ?? [];
const stillWrong = async (...files: GivenFile[]) =>
  (await sectionOf('wrong', ...files)).map(({ text }) => text.en).join('\n');

const loses = (at: number, id: number, node: string) =>
  `${at} corosync [TOTEM ] A new membership (1.${at}) was formed. Members left: ${id}
  ${at} corosync [TOTEM ] Failed to receive the leave message. failed: ${id}
  ${at} pacemaker-controld Node ${node} state is now lost
  ${at} pacemaker-attrd Purged 1 peer with id=${id} and/or uname=${node} from the membership cache`;
const decides = (at: number, action: string) =>
  `${at} pacemaker-schedulerd Actions: ${action}
  ${at} pacemaker-schedulerd Calculated transition ${at}, saving inputs in /p/pe-input-${at}.bz2`;
const ran = (at: number, task: string, node: string, result = 'ok') =>
  `${at} pacemaker-controld Result of ${task} operation for web on ${node}: ${result}`;
const fences = (at: number, node: string) =>
  `${at} pacemaker-fenced Operation 'reboot' targeting ${node} by a for pacemaker-controld.1@a: OK`;
const rows = (host: string, ...lines: string[]) => log(host, lines.join('\n'));
const NO_QUORUM = '10 pacemaker-controld Quorum lost';
const LATER = '60 pacemaker-controld State transition S_TRANSITION_ENGINE -> S_IDLE';

describe('a split', () => {
  test.each([
    ['with', fences(14, 'b')],
    ['without', ''],
  ])('%s fencing does not hide a start on one side', async (_, fencing) => {
    const summary = await summaryOf(
      rows('a', loses(10, 2, 'b'), NO_QUORUM, fencing, ran(20, 'start', 'a'), LATER),
      rows('b', loses(10, 1, 'a'), NO_QUORUM, ran(11, 'stop', 'b')),
    );
    expect(summary).toContain('web is running on a.');
    expect(summary).not.toMatch(/until the files end|not running/);
  });

  const stops = [decides(11, 'Stop web ( a )'), ran(12, 'stop', 'a')];
  test.each([
    ['has no quorum', NO_QUORUM],
    ['keeps quorum as one of two', ''],
  ])('leaves a resource unknown if the only logged side %s', async (_, quorum) => {
    const summary = await summaryOf(rows('a', loses(10, 2, 'b'), quorum, ...stops, LATER));
    expect(summary).toMatch(/^web may have been down.*It isn’t known whether web is running\./s);
  });

  test('leaves no doubt once the other side is fenced', async () => {
    expect(await stillWrong(rows('a', loses(5, 2, 'b'), fences(8, 'b'), ...stops, LATER))).toContain(
      'web is not running.',
    );
  });

  test('ends what is known of an earlier outage', async () => {
    expect(await summaryOf(rows('a', ...stops, loses(40, 2, 'b'), LATER))).toMatch(
      /^web was down from .* until 10:00:40 or later.*It isn’t known whether web is running\./s,
    );
  });
});

describe('one node’s log', () => {
  const history = (at: number, change: string) =>
    `${at} pacemaker-based +  /cib/status/node_state[@id='2']/lrm[@id='2']/lrm_resources/lrm_resource[@id='web']/lrm_rsc_op[@id='web_last_0']:  ${change}`;

  test('does not show that a stop and a later start were a restart', async () => {
    const { events } = await storyOf(rows('a', ran(1, 'stop', 'a'), ran(30, 'start', 'a')));
    expect(events.map(({ text }) => text.en)).toEqual(['web stopped on a.', 'web started on a.']);
  });

  test('shows a move in the CIB’s changes, and the loss that undid it', async () => {
    const { events, incidents } = await storyOf(
      rows(
        'a',
        ran(1, 'stop', 'a'),
        history(2, '@operation_key=web_start_0, @operation=start, @transition-magic=-1:193;4:7:0:x, @call-id=-1'),
        history(2, '@transition-magic=0:0;4:7:0:x, @call-id=9'),
        '30 pacemaker-controld Node b state is now lost',
        '30 pacemaker-attrd Purged 1 peer with id=2 and/or uname=b from the membership cache',
        fences(31, 'b'),
        ran(33, 'start', 'a'),
      ),
    );
    expect(events[0]?.text.en).toBe('web moved from a to b.');
    expect(events[incidents[0]?.cause ?? -1]?.text.en).toBe('a lost contact with b.');
  });
});

test('a stall is dated before the loss that it caused', async () => {
  const chain = await sectionOf(
    'cause',
    rows('a', loses(18, 2, 'b'), '18 pacemaker-controld Our peer on the DC (b) is dead', LATER),
    rows('b', '25 corosync [MAIN  ] Corosync main process was not scheduled (@1) for 15000.0 ms', loses(27, 1, 'a')),
  );
  expect(chain).toMatchObject([
    { time: Date.UTC(2024, 2, 1, 10, 0, 10), text: { en: expect.stringContaining('from 10:00:10 until 10:00:25') } },
    { time: Date.UTC(2024, 2, 1, 10, 0, 18), text: { en: 'a lost contact with b. b was the DC.' } },
  ]);
});

describe('still wrong', () => {
  const link = (at: number, state: string) => `${at} corosync [KNET  ] link: host: 2 link: 0 is ${state}`;

  test.each([
    [ran(1, 'stop', 'a', 'error'), ran(9, 'stop', 'a'), /stop of web failed on a .* blocks/],
    [`${ran(1, 'monitor', 'a', 'Timed Out')}\n${ran(2, 'stop', 'a')}`, ran(9, 'start', 'a'), /timed out .* recovered/],
    [
      '1 pengine Forcing ipmi away from a after 1 failures (max=1)',
      '9 pengine Calculated Transition 2: /p/pe-input-2.bz2',
      /ipmi may not run on a/,
    ],
    [link(1, 'down'), link(9, 'up'), /link 0 from a to nodeid 2/],
  ])('is what nothing has ended: %s', async (trouble, ending, told) => {
    expect(await stillWrong(rows('a', trouble))).toMatch(told);
    expect(await stillWrong(rows('a', trouble, ending))).not.toMatch(told);
  });

  test('is a quorum device that was lost', async () => {
    const file = rows('a', '1 corosync-qdevice Connect timeout', '9 corosync-qdevice Connect timeout');
    expect(await stillWrong(file)).toMatch(/^a could not reach the quorum device/);
    expect((await storyOf(file)).events).toHaveLength(1);
  });

  test('claims only that nothing was recognised', async () => {
    expect(await stillWrong(rows('a', ran(1, 'start', 'a')))).toMatch(/^Quorate recognised no remaining problem/);
  });
});
