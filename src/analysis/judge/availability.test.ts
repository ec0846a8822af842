import { expect, test } from 'vitest';
import { type Availability, nextAvailability } from './availability';

test.each<[states: string, downSince: number | null, outages: string[]]>([
  ['up up', null, []],
  ['down down', null, []],
  ['down up', null, []],
  ['up down down', 1, []],
  ['up down down up up', null, ['1-3']],
  ['up down up down down up down', 6, ['1-2', '3-5']],
])('%s: down since %s, after the outages %j', (states, downSince, outages) => {
  let seen: Availability | undefined;
  for (const [now, state] of states.split(' ').entries()) seen = nextAvailability(seen, state === 'up', now);

  expect(seen).toMatchObject({ isUp: states.endsWith('up'), downSince });
  expect(seen?.outages.map(({ from, to }) => `${from}-${to}`)).toEqual(outages);
});
