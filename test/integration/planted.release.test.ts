import { expect, test } from 'vitest';
import { BASE_IDS } from '../../src/drills/bases';
import { builtInCauses } from '../../src/drills/library';
import { expectNamed, findingsIn, healthy } from './planted';

test.each(builtInCauses().map(({ id }) => id))('the stress test names %s', async (id) => {
  await expectNamed(id);
});

test.each(BASE_IDS)('the stress test finds nothing in the healthy base %s', async (base) => {
  expect((await findingsIn(await healthy(base))).map(({ finding }) => finding.text.en)).toEqual([]);
});
