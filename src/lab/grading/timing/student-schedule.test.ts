import { expect, test } from 'vitest';
import { baselineOf } from '../../../analysis/stress/baseline';
import type { Fault, FaultOf } from '../../../faults/fault';
import type { Step } from '../../../search/schedule';
import { startWorld } from '../../worlds/worlds';
import { stepsOf, withBriefOutages } from './student-schedule';

const baseline = await baselineOf(await startWorld('after-practice-san', 1));

const HEAL: Fault = { kind: 'heal' };
const power = (action: FaultOf<'power'>['action'], machine = 'node1'): Fault => ({ kind: 'power', machine, action });
const fence = (state: FaultOf<'fence'>['state']): Fault => ({ kind: 'fence', machine: 'node1', state });
const link = (rest = {}): Fault => ({
  kind: 'link',
  from: 'node1',
  to: 'node2',
  network: 'internal',
  cut: true,
  ...rest,
});
const cable = (plugged: boolean): Fault => ({ kind: 'cable', machine: 'node1', nic: 'eth1', plugged });
const signal = (action: 'kill' | 'stop', name: string): Fault => ({ kind: 'process', machine: 'node1', name, action });

/** The faults come a second apart. */
const scheduled = (faults: Fault[]) =>
  stepsOf(
    faults.map((fault, at) => ({ fault, at: 50_000 + at * 1000 })),
    baseline,
  );
const textOf = ({ atMs, action }: Step) =>
  `${atMs / 1000} ${action.kind === 'repair' ? `end of ${action.of.kind}` : action.kind}`;

test.each([
  ['0 power-off, 2 end of power-off', [power('off'), power('on', 'node2'), power('on'), power('on')]],
  ['0 freeze, 1 end of freeze', [power('freeze'), power('thaw')]],
  ['0 reset, 1 corosync', [power('reset'), signal('kill', 'corosync'), HEAL]],
  ['0 power-off, 1 link, 2 end of link', [power('off'), link(), HEAL]],
  ['0 link, 1 end of link', [link(), link({ from: 'node2', to: 'node1', cut: false })]],
  ['0 link', [link(), link({ to: 'node3', cut: false }), link({ network: 'default', cut: false })]],
  ['0 link, 2 end of link', [cable(false), power('thaw'), cable(true)]],
  ['0 storage-path', [link({ to: 'node4' })]],
])('the schedule %s', (expected, faults) => {
  expect(scheduled(faults)?.map(textOf).join(', ')).toBe(expected);
});

test.each([
  power('off', 'node4'),
  power('crash'),
  fence('hangs'),
  link({ oneWay: true }),
  link({ cut: false, loss: 50 }),
  link({ cut: false, delay: 500 }),
  signal('stop', 'corosync'),
  signal('kill', 'sshd'),
])('the search has no fault like %j, which voids the attempt', (fault) => {
  expect(scheduled([power('reset'), fault])).toBeNull();
});

test.each([
  [500, ['1.5 end of fence-outage', '2 end of freeze']],
  [5000, ['2 end of freeze', '3 end of fence-outage']],
])('only an outage of fencing is cut to %i ms', (longestMs, ends) => {
  const steps = scheduled([power('freeze'), fence('fails'), power('thaw'), fence('works')]);
  expect(withBriefOutages(steps!, longestMs).map(textOf)).toEqual(['0 freeze', '1 fence-outage', ...ends]);
});
