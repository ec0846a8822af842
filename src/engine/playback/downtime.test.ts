import { expect, test } from 'vitest';
import { downtimeOf } from './downtime';

const up = { isDisabled: false, problem: null, downSince: null, outages: [] };

test('overlapping outages count once, and an open one counts until now', () => {
  const web = { ...up, outages: [{ from: 0, to: 30 }] };
  const mail = { ...up, outages: [{ from: 20, to: 25 }], problem: 'refused', downSince: 90 };
  expect(downtimeOf([web, mail], 10, 100)).toEqual({ ms: 30, isDown: true });
});

test('services that are disabled or have never been up have no downtime, not one of zero', () => {
  expect(
    downtimeOf(
      [
        { ...up, isDisabled: true },
        { ...up, problem: 'stopped' },
      ],
      0,
      100,
    ),
  ).toBeNull();
});
