import { expect, test } from 'vitest';
import type { Trial } from './explorer';
import type { Sweep } from './plan';
import { activityText, minutesLeft, sightingText } from './progress';
import type { SearchWorker } from './protocol';
import { search } from './search';
import { sketchWorld } from './testing';

test('the time left follows the pace, once there is one', () => {
  expect(minutesLeft({ schedules: 3, budget: 1000 }, 20_000)).toBeUndefined();
  expect(minutesLeft({ schedules: 100, budget: 1000 }, 20_000)).toBe(3);
});

test('a search names each pair as it begins, and each kind of harm once', async () => {
  const plan = ['node1', 'node2'].map((machine): Sweep => ({ first: { kind: 'power-off', machine }, pass: 0 }));
  const trial: Trial = { atMs: 0, harms: [{ kind: 'no-node-left' }], end: 'played', excused: [] };
  const worker: SearchWorker = async () => ({ plan, trials: [trial], findings: [] });
  const shown: string[][] = [];

  await search([worker], sketchWorld({}), {
    budget: 2,
    onActivity: (activity) =>
      shown.push([activityText(activity, undefined), ...activity.sightings.map(sightingText)].map(({ en }) => en)),
  });

  expect(shown[0]).toEqual(['Trying: node1 loses power']);
  expect(shown.at(-1)).toEqual(['Trying: node2 loses power', expect.stringMatching(/^Not yet confirmed: .*node1/)]);
});
