import { expect, test } from 'vitest';
import type { HistoryEntry, StoredHistoryEntry } from '../../../world/history';
import { axisOf } from './axis';
import { lanesOf } from './lane-model';

const history = (
  [
    [0, 'power.on', 'node1', {}],
    [5, 'power.booted', 'node1', {}],
    [10, 'membership.formed', 'node1', {}],
    [11, 'quorum.gained', 'node1', {}],
    [12, 'pacemaker.dc', 'node1', {}],
    [20, 'resource.started', 'node1', { resource: 'vip', node: 'node2.example.com' }],
    [30, 'quorum.lost', 'node1', {}],
    [35, 'pacemaker.fenced', 'node2', { node: 'node1.example.com' }],
    [35, 'pacemaker.fenced', 'node3', { node: 'node1.example.com' }],
    [40, 'power.off', 'node1', {}],
  ] as const
).map(([time, kind, machine, facts], id) => ({ id, time, kind, machine, facts, cause: null }) as HistoryEntry);

test('a lane shows the node states, DC periods and events of its machine', () => {
  const [node1, node2] = lanesOf(['node1', 'node2'], history, 50);
  // A quorate member has no bar.
  expect(node1?.bars.map(({ kind, from, to }) => [kind, from, to])).toEqual([
    ['booting', 0, 5],
    ['inquorate', 10, 11],
    ['inquorate', 30, 40],
    ['off', 40, 50],
  ]);
  expect(node1?.dc).toEqual([{ from: 12, to: 40 }]);
  // Marks go to the affected node rather than the reporting one, and two reports of one fencing count once.
  expect(node1?.marks.map(({ type }) => type)).toEqual(['members', 'members', 'fence', 'fault']);
  expect(node2?.marks.map(({ type }) => type)).toEqual(['started']);
});

test('unfencing has its own mark, and the power cut of a fencing is no fault', () => {
  const marks = (...entries: [string, StoredHistoryEntry['facts']][]) => {
    const events = entries.map(([kind, facts], id) => ({
      id,
      time: id * 2000,
      kind,
      machine: 'vm',
      facts,
      cause: null,
    }));
    return lanesOf(['vm'], events as HistoryEntry[], 99_000)[0]?.marks.map(({ type }) => type);
  };
  const joined: [string, StoredHistoryEntry['facts']] = ['pacemaker.joined', { node: 'alpha', dc: 'beta' }];
  const [on, reboot] = ['on', 'reboot'].map((action) => ({ node: 'alpha', action, ok: true }));
  expect(marks(joined, ['pacemaker.fencing', { ...on }], ['pacemaker.fenced', { ...on }])).toEqual(['unfence']);
  expect(marks(joined, ['pacemaker.fencing', { ...reboot }], ['power.off', { how: 'plug' }])).toEqual(['fence']);
});

test('a branch that starts midway begins with the states at that time', () => {
  const [node1] = lanesOf(['node1'], history, 50, 35);
  expect(node1?.bars[0]).toEqual({ from: 35, to: 40, kind: 'inquorate' });
});

test('the axis maps times to pixels and back, and has its ticks at round times of day', () => {
  const axis = axisOf({ from: 0, to: 60_000 }, 100, 400, 5_000);
  expect([axis.x(30_000), axis.timeAt(400)]).toEqual([250, 60_000]);
  expect(axis.ticks(4)).toEqual([10_000, 25_000, 40_000, 55_000]);
  expect(axisOf({ from: 0, to: 7_000 }, 0, 350, 0).ticks(5)).toEqual([0, 5_000]);
  // A label shows no fractions of a second.
  expect(axisOf({ from: 0, to: 2_000 }, 0, 900, 0).ticks(12)).toEqual([0, 1_000, 2_000]);
});
