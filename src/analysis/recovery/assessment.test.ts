import { expect, test } from 'vitest';
import type { World } from '../../world/world';
import type { ServiceState } from '../judge/observe';
import type { Service } from '../judge/services';
import { assessTrial, type TrialRecord } from './assessment';
import { RecoveryWatch } from './watch';

const WEB = { id: 'web' } as Service;
const FAULT_AT = 1_000_000;

/** The lengths of the overdue outages, if the service was down between two times after the fault. */
function overdue(from: number, to: number, limit?: TrialRecord['limit']): number[] {
  const outages = [{ from: FAULT_AT + from, to: FAULT_AT + to }];
  const state = { isUp: true, missing: null, downSince: null, outages } as unknown as ServiceState;
  const watch = RecoveryWatch.from({ now: FAULT_AT } as World);

  return assessTrial({ expected: [WEB], stateOf: () => state, watch, limit }).overdue.map(({ ms }) => ms);
}

test('an outage may last five minutes', () => {
  expect(overdue(0, 300_000)).toEqual([]);
  expect(overdue(0, 300_001)).toEqual([300_001]);
});

test('the part of an outage before the latest step does not count', () => {
  expect(overdue(-400_000, 20_000)).toEqual([]);
});

test("a promise's limit replaces the usual one, and counts across steps", () => {
  expect(overdue(0, 400_000, { ms: 600_000, since: 0 })).toEqual([]);
  expect(overdue(-50_000, 20_000, { ms: 60_000, since: 0 })).toEqual([70_000]);
});
