import { expect, it } from 'vitest';
import type { FencingPlan } from '../../world/fencing';
import { planAfter, planFencing, withUnfencing } from './plan';

const show = (plan: FencingPlan | string) =>
  typeof plan === 'string'
    ? plan
    : plan.map((steps) => steps.map(({ action, device = 'any' }) => `${action} ${device}`).join(', ')).join(' | ');

it.each([
  ['reboot', null, 'reboot any'],
  ['reboot', [['a'], ['b', 'c']], 'reboot a | off b, off c, on b, on c'],
  ['off', [['a', 'b']], 'off a, off b'],
  ['off', [[], ['a']], 'off a'],
] satisfies [...Parameters<typeof planFencing>, string][])(
  '%s with the levels %j is planned as: %s',
  (action, levels, plan) => {
    expect(show(planFencing(action, levels))).toBe(plan);
  },
);

const [split = [], spare = []] = planFencing('reboot', [['a', 'b'], ['c']]);

it.each([
  ['any device', planFencing('off', null), ['fulfilled', 'repeat', 'exhausted', 'repeat', 'exhausted']],
  ['a first level', [split, spare], ['off b, on a, on b | reboot c', 'reboot c', 'reboot c', 'repeat', 'reboot c']],
  ['the last level', [spare], ['fulfilled', 'exhausted', 'exhausted', 'repeat', 'exhausted']],
  ['turning on again', [split.slice(2)], ['on b', 'on b', 'on b', 'repeat', 'on b']],
  [
    'turning on the last device',
    [split.slice(3), spare],
    ['fulfilled', 'fulfilled', 'fulfilled', 'repeat', 'fulfilled'],
  ],
])('what follows each end of a step of %s', (_what, plan, expected) => {
  const ends = ['succeeded', 'failed', 'timedOut', 'silent', 'unserved'] as const;
  expect(ends.map((end) => show(planAfter(plan, end)))).toEqual(expected);
});

it('levels without any device fence nobody', () => {
  expect(planAfter(planFencing('off', [[]]), 'unserved')).toBe('exhausted');
});

it('an unfencing uses the disk once on every level', () => {
  expect(show(withUnfencing(planFencing('on', [['pdu'], ['disk']]), ['disk']))).toBe('on pdu, on disk | on disk');
  expect(show(withUnfencing(planFencing('on', null), ['disk']))).toBe('on any');
});
