import { expect, test } from 'vitest';
import { catalogue } from '../../changes/attempt';
import { solvedView } from './views';
import { faultsOfPicture } from './whole';

test.for(catalogue.labs)('the solved lab $id has every group drawn, and whole names', async ({ id }) => {
  expect(faultsOfPicture(await solvedView(id))).toEqual([]);
});
