import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { summaries } from './labs';

test('labs stand in the order of the exercises, those of none at the end', () => {
  const ids = summaries('labs').map(({ id }) => id);
  expect(ids.slice(0, 2)).toEqual(['building', 'cluster-lab']);
  const others = summaries('labs').flatMap(({ id, exercise }) => (exercise ? [] : id));
  expect(others).toEqual(expect.arrayContaining(['first-cluster', 'mock-exam']));
  expect(ids.slice(-others.length)).toEqual(others.toSorted());
  expect(labCatalogue().labs.map(({ id }) => id)).toEqual(ids);
});
