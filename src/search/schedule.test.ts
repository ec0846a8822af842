// docs/engineers/stress.md: a power control or another network fails for 10 s.
import { expect, test } from 'vitest';
import { type Action, scheduleOf } from './schedule';

const first = { kind: 'freeze', machine: 'a' } as const;
const chance = { seed: 1, leadMs: 500 };

test.each<[Action, isBrief: boolean]>([
  [{ kind: 'power-off', machine: 'b' }, false],
  [{ kind: 'repair', of: first }, false],
  [{ kind: 'fence-outage', machine: 'a' }, true],
  [{ kind: 'network-outage', machine: 'b', network: 'lan' }, true],
])('the second action %j ends by itself: %s', (second, isBrief) => {
  const repairs = isBrief ? [{ atMs: 13_000, action: { kind: 'repair', of: second } }] : [];
  const steps = [{ atMs: 0, action: first }, { atMs: 3000, action: second }, ...repairs];
  expect(scheduleOf({ chance, first, second }, 3000)).toEqual({ chance, steps });
});
