import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { summaries } from './labs';

test('labs stand in the order of the exercises, those of none at the end', () => {
  const ids = summaries('labs').map(({ id }) => id);
  expect(ids.slice(0, 2)).toEqual(['building', 'cluster-lab']);
  expect(ids.slice(-2)).toEqual(['first-cluster', 'mock-exam']);
  expect(labCatalogue().labs.map(({ id }) => id)).toEqual(ids);
});
