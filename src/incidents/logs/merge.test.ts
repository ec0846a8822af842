import { expect, test } from 'vitest';
import { type Input, inputsOf } from '../files/inputs';
import { mergeLogs } from './merge';
import { searchLog } from './search';

const EXECUTED = Date.UTC(2024, 11, 31, 15, 0, 5);
const input = { path: 'node1/pengine/pe-input-3.bz2', time: EXECUTED, dc: 'node1' } as Input;

const merged = (...texts: string[]) =>
  mergeLogs(
    texts.map((text, at) => ({ path: `node${at + 1}/log`, text, time: 0, isFromArchive: true })),
    [input],
    () => {},
  );

test.each([
  'Dec 31 15:00:05 node1.example.com pacemaker-controld[353]:  warning: Quorum lost',
  'Dec 31 15:00:05.000 node1.example.com pacemaker-controld  [353] (update_quorum) \twarning: Quorum lost',
  'Dec 31 15:00:05 [353] node1 pacemaker-controld:  warning: update_quorum:\tQuorum lost',
  '12월 31 15:00:05 node1 pacemaker-controld[353]:  warning: Quorum lost',
  '2025-01-01T00:00:05.000000+09:00 node1 pacemaker-controld[353]:  warning: Quorum lost',
  '2024-12-31T10:00:05-0500 node1 pacemaker-controld[353]:  warning: Quorum lost',
  'Tue 2024-12-31 15:00:05 UTC node1 pacemaker-controld[353]:  warning: Quorum lost',
  'déc. 31 15:00:05 node1 pacemaker-controld[353]:  warning: Quorum lost',
  'Dez 31 15:00:05 node1 pacemaker-controld[353]:  warning: Quorum lost',
  '<28>1 2024-12-31T15:00:05Z node1 pacemaker-controld 353 - - warning: Quorum lost',
  '/var/log/messages:17:Dec 31 15:00:05 node1 pacemaker-controld[353]:  warning: Quorum lost',
  'Dec 31 15:00:05 pacemaker-controld[353]:  warning: Quorum lost',
  '1735657205.000000 node1 pacemaker-controld[353]:  warning: Quorum lost',
])('reads %j', (line) => {
  expect(merged(line).lines).toMatchObject([
    { time: EXECUTED, node: 'node1', daemon: 'pacemaker-controld', level: 'warning', text: 'Quorum lost' },
  ]);
});

test('finds the year and each node’s zone, across New Year', () => {
  const { lines, zone, notices } = merged(
    `Dec 31 23:59:58 node1 corosync[1]:   [TOTEM ] A new membership (1.d) was formed.
Jan  1 00:00:05 node1 pacemaker-schedulerd[2]:  notice: Calculated transition 1, saving inputs in /p/pe-input-3.bz2`,
    `Dec 31 09:59:59 node2 corosync[1]:   [TOTEM ] A new membership (1.d) was formed.`,
    'Jan  1 00:00:06 node3 kernel: shares nothing',
  );
  expect(lines.map(({ node, time }) => [node, (time - EXECUTED) / 1000])).toEqual([
    ['node1', -7],
    ['node2', -6],
    ['node1', 0],
    ['node3', 1],
  ]);
  expect([zone, notices]).toEqual([9 * 3_600_000, []]);
});

test('a configuration that records no time moves no log into the future', () => {
  const today = Date.UTC(2027, 0, 10);
  const { inputs } = inputsOf([{ path: 'cib.xml', text: '<cib epoch="1"/>', time: today, isFromArchive: false }]);
  const log = { path: 'log', text: 'Mar  3 02:14:10 node1 kernel: x', time: today, isFromArchive: false };
  const { lines, notices } = mergeLogs([log], inputs, () => {});

  expect(lines[0]?.time).toBe(Date.UTC(2026, 2, 3, 2, 14, 10));
  expect(notices.map(({ kind }) => kind)).toContain('year-unknown');
});

test('says when nothing tells the zone', () => {
  expect(merged('Dec 31 15:00:05 node1 kernel: x').notices).toMatchObject([{ kind: 'zone-unknown' }]);
});

test('a message in two files counts once, and one that is repeated twice', () => {
  const journal = 'Dec 31 15:00:05 node1 pacemaker-fenced[1]:  notice: again\n';
  const detailed = 'Dec 31 15:00:05.500 node1 pacemaker-fenced [1] (f) \tnotice: again | id=1\n';
  const { lines } = merged(`${journal}${journal}Dec 31 15:00:05 node1 systemd[1]: after`, detailed + detailed);
  expect(lines.map(({ text }) => text)).toEqual(['again | id=1', 'again | id=1', 'after']);
});

test('the windows around a moment join without gaps', () => {
  const all = Array.from(
    { length: 1000 },
    (_, time) => ({ time, node: 'a', daemon: 'd', level: 'notice', text: 'x', file: '', line: 1, blur: 0 }) as const,
  );
  const window = (page: number) => searchLog(all, { node: 'a', level: 'notice', search: 'D x', time: 250, page });
  expect([-1, 0, 1, 2].flatMap((page) => window(page).lines)).toEqual(all);
  expect(window(0).lines[window(0).focus]?.time).toBe(250);
});
