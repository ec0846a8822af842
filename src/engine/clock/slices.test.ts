import { expect, test } from 'vitest';
import { inSlices } from './slices';
import { realWallClock } from './wall-clock';

test('work yields at once and then every 5 ms, not counting the time that it waited', async () => {
  let now = 0;
  const yieldedAt: number[] = [];
  const yieldToEventLoop = async () => {
    yieldedAt.push(now);
    now += 100;
  };
  const pause = inSlices({ ...realWallClock(), now: () => now, yieldToEventLoop });
  for (let step = 0; step < 12; step++, now++) await pause();
  expect(yieldedAt).toEqual([0, 105, 210]);
  expect(pause()).toBeNull();
});

test('an error between two slices ends the work', async () => {
  const pause = inSlices(realWallClock(), () => Promise.reject(new Error('superseded')));
  await expect(pause()).rejects.toThrow('superseded');
});
