import { expect, test } from 'vitest';
import { downtimeOf } from './downtime';

const up = { isDisabled: false, problem: null, downSince: null, outages: [] };

test('the longest stretch counts: outages that overlap are one, and an open one lasts until now', () => {
  const web = { ...up, outages: [{ from: 0, to: 30 }] };
  const mail = { ...up, outages: [{ from: 20, to: 35 }], problem: 'refused', downSince: 90 };
  expect(downtimeOf([web, mail], 10, 100)).toEqual({ ms: 25, isDown: true });
  expect(downtimeOf([web, mail], 10, 130)).toEqual({ ms: 40, isDown: true });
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
