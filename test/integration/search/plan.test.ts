// "Searching deeper" in docs/engineers/stress.md lists the faults.
import { expect, test } from 'vitest';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { planOf } from '../../../src/search/plan';
import type { Action } from '../../../src/search/schedule';

const baseline = await baselineOf(await startWorld('after-practice-qdevice', 1));
const plan = planOf(baseline, 0);

const nameOf = (action: Action) => ('machine' in action ? `${action.kind} ${action.machine}` : action.kind);

test('every fault but the brief ones is tried alone before any pair', () => {
  const alone = plan.slice(
    0,
    plan.findIndex(({ second }) => second),
  );
  const kinds = ['power-off', 'freeze', 'isolate', 'reset', 'reboot', 'corosync', 'link'];
  const ofNodes = kinds.flatMap((kind) => [`${kind} node1`, `${kind} node2`]);
  expect(new Set(alone.map(({ first }) => nameOf(first)))).toEqual(
    new Set([...ofNodes, 'split', 'kill', 'quorum-device qdevice', 'quorum-device-reset qdevice']),
  );
});

test.each([
  ['power-off node1', 'reset node2', true],
  ['power-off node1', 'reset node1', false],
  ['power-off node1', 'repair', true],
  ['reset node1', 'repair', false],
  ['reset node1', 'reset node1', true],
  ['isolate node1', 'isolate node1', false],
  ['freeze node1', 'fence-outage node1', true],
  ['freeze node1', 'fence-outage node2', false],
  ['freeze node1', 'network-outage node2', true],
  ['reboot node1', 'fence-outage node1', false],
  ['split', 'fence-outage node1', true],
  ['split', 'fence-outage node2', true],
])('%s is followed by %s: %s', (one, two, isTried) => {
  const sweeps = plan.filter(({ first, second }) => nameOf(first) === one && second && nameOf(second) === two);
  expect([...new Set(sweeps.map(({ pass }) => pass))]).toEqual(isTried ? [0, 1, 2] : []);
});

test('no schedule is planned twice, and luck varies in every respect', () => {
  const sweeps = [...plan, ...planOf(baseline, 1)];
  expect(new Set(sweeps.map((sweep) => JSON.stringify(sweep))).size).toBe(sweeps.length);

  const draws = plan.flatMap(({ first, chance }) => (first.kind === 'split' && chance) || []);
  expect(new Set(draws.map(({ elected }) => elected))).toEqual(new Set(['node1', 'node2']));
  expect(new Set(draws.map(({ seed }) => seed)).size).toBe(draws.length);
  expect(new Set(draws.map(({ leadMs }) => leadMs)).size).toBe(draws.length);
});
