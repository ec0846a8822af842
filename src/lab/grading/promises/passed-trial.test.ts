import { expect, test } from 'vitest';
import type { World } from '../../../world/world';
import { passedTrial } from './passed-trial';

test('a run is kept for its tile if the tile would tell of a longer outage', () => {
  const longest = new Map();
  const isKept = (downtimeMs: number) =>
    'moments' in
    passedTrial({ kind: 'standby', steps: [], failure: null, moments: [{} as World], downtimeMs }, longest);

  expect([0, 0, 300, 400, 1_200, 1_400, 1_600, 0].filter(isKept)).toEqual([0, 300, 1_200, 1_600]);
});
