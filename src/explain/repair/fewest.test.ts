import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fewest } from './fewest';

test('keeps exactly the items that are needed', async () => {
  const items = [...Array(20).keys()];
  const keepsNeeded = fc.property(fc.subarray(items, { minLength: 1 }), async (needed) => {
    expect(await fewest(items, async (some) => needed.every((item) => some.includes(item)))).toEqual(needed);
  });

  await fc.assert(keepsNeeded, { seed: 1 });
});
