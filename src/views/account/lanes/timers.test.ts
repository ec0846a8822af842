import { expect, test } from 'vitest';
import { timerBars } from './timers';

test('a wait whose start is only estimated has a bar, but no length of a setting', () => {
  const timer = { machine: 'node2', since: 0, until: 3000 };
  const bars = timerBars([
    {
      now: 0,
      waits: [
        { ...timer, kind: 'vrrp' },
        { ...timer, kind: 'token' },
      ],
    },
    { now: 5000, waits: [] },
  ]);

  expect(bars.map(({ kind, to, timeout }) => [kind, to, timeout?.until])).toEqual([
    ['vrrp', 3000, undefined],
    ['token', 3000, 3000],
  ]);
});
