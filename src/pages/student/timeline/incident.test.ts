import { expect, test } from 'vitest';
import type { HistoryEntry, StoredHistoryEntry } from '../../../world/history';
import { type Incident, incidentsOf, isSuperseded } from './incident';
import { placeMarks } from './marks';

type Row = readonly [seconds: number, kind: string, facts?: StoredHistoryEntry['facts'], cause?: number];

const historyOf = (...rows: Row[]): HistoryEntry[] =>
  rows.map(([seconds, kind, facts = {}, cause = null], id) => ({
    id,
    time: seconds * 1000,
    kind,
    machine: 'n1',
    facts,
    cause,
  })) as HistoryEntry[];

const FAILOVER: Row[] = [
  [0, 'membership.formed', { members: [1, 2], left: [] }],
  [103, 'token.lost', { token: 3000 }],
  [107, 'membership.formed', { members: [1], left: [2] }],
  [108, 'pacemaker.transition', { changes: ['Start db n1'] }],
  [198, 'resource.started', { resource: 'db' }],
];

test('without a visible fault an incident begins one token timeout before the loss, and a slow start belongs to it', () => {
  expect(incidentsOf(historyOf(...FAILOVER), 300_000)).toEqual([
    {
      fault: null,
      from: 100_000,
      to: 198_000,
      phases: [
        { name: 'token', from: 100_000, to: 103_000 },
        { name: 'membership', from: 103_000, to: 107_000 },
        { name: 'recovery', from: 107_000, to: 198_000 },
      ],
    },
  ]);
});

test('a resource that the administrator moves afterwards is no part of the incident, and supersedes it', () => {
  const history = historyOf(
    ...FAILOVER,
    [200, 'command.typed'],
    [201, 'pacemaker.configured', {}, 5],
    [201, 'pacemaker.transition', { changes: ['Move db n1 -> n3'] }],
    [203, 'resource.started', { resource: 'db' }],
  );
  const incident = incidentsOf(history, 300_000)[0] as Incident;
  expect(incident.to).toBe(198_000);
  expect([isSuperseded(incident, history.slice(0, 6)), isSuperseded(incident, history)]).toEqual([false, true]);
});

test('marks at the same time are spread out, and the more important one gets the room for its word', () => {
  const marks = [
    { type: 'members', x: 100, width: 60 },
    { type: 'fence', x: 100, width: 60 },
  ] as const;
  expect(placeMarks(marks, 2, 0, 300).map(({ row, side }) => [row, side])).toEqual([
    [0, 'right'],
    [1, 'right'],
  ]);
  const [first, second] = placeMarks(marks, 1, 90, 300);
  expect([first?.side, second?.side]).toEqual([null, 'right']);
  expect(second?.x).toBeGreaterThan(108);
});

test.each([
  [111, 'recovery'],
  [390, 'stalled'],
])('a failed start that is tried again at %i s ends in the phase %s', (retry, name) => {
  const history = historyOf(
    ...FAILOVER.slice(0, -1),
    [110, 'resource.failed', { resource: 'db', operation: 'start' }],
    [retry, 'pacemaker.transition', { changes: ['Start db n1'] }],
    [retry + 60, 'resource.started', { resource: 'db' }],
  );
  expect(incidentsOf(history, 500_000)[0]?.phases.at(-1)?.name).toBe(name);
});

const request = (seconds: number, client: string): Row => [
  seconds,
  'pacemaker.fencing',
  { node: 'n2', action: 'reboot', client },
];
const result = (seconds: number, ok: boolean): Row => [
  seconds,
  'pacemaker.fenced',
  { node: 'n2', action: 'reboot', ok },
];
const phasesOf = (...rows: Row[]) =>
  incidentsOf(historyOf(...rows), 500_000).map(({ phases }) =>
    phases.map(({ name, from, to, isOpen }) => `${name} ${from / 1000}-${isOpen ? '' : to / 1000}`),
  );

test('a manual fencing is over when it fails, and another try is an incident of its own', () => {
  const asked = request(10, 'stonith_admin.7');
  expect(phasesOf(asked)).toEqual([['fencing 10-']]);
  expect(phasesOf(asked, result(14, false))).toEqual([['unfenced 10-14']]);
  expect(phasesOf(asked, result(14, false), request(20, 'stonith_admin.8'), result(22, true))).toEqual([
    ['unfenced 10-14'],
    ['fencing 20-22'],
  ]);
});

test('a manual fencing is over when the node that leads it goes down', () => {
  expect(phasesOf(request(10, 'stonith_admin.7'), [12, 'power.off', { how: 'plug' }])).toEqual([['fencing 10-12']]);
});

test('the cluster goes on waiting for its own fencing, even after a manual one has failed too', () => {
  const failed = [...FAILOVER.slice(0, 3), request(108, 'pacemaker-controld.3'), result(110, false)];
  const waiting = [['token 100-103', 'membership 103-107', 'fencing 107-']];
  expect(phasesOf(...failed)).toEqual(waiting);
  expect(phasesOf(...failed, request(200, 'stonith_admin.7'), result(204, false))).toEqual(waiting);
});
