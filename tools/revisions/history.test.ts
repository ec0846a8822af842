import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withChanges } from '../../src/lab/format/changes';
import { readHistory } from '../../src/lab/format/released-revisions';
import { changesBetween } from './changes-between';
import { historyText, withRelease } from './history';

const labWith = (weight: number) => ({
  'lab.yaml': `id: tiny\nworld: ready\ngoals: [{id: web, weight: ${weight}, checks: [{holds: idle}]}]`,
});

test('a release keeps the earlier revisions, as changes', () => {
  const kept = [1, 2, 2].reduce(
    (earlier, weight, at) => readHistory(historyText(withRelease(earlier, `${at}.0`, labWith(weight)))),
    readHistory('[]'),
  );
  expect(kept.map(({ releases, lab }) => [releases, lab.goals?.[0]?.weight])).toEqual([
    [['0.0'], 1],
    [['1.0', '2.0'], 2],
  ]);
  expect(historyText(kept)).toMatch(/changes:\n +lab\/goals\/web\/weight: 1\n$/);
});

test('changes restore entries that were added, removed, moved or edited', async () => {
  const name = fc.constantFrom('a', 'b/c', '100%', '1..2');
  const goal = fc.record({ id: name, checks: fc.array(fc.nat(3)), weight: fc.nat(2) }, { requiredKeys: ['id'] });
  const lab = fc
    .record({ goals: fc.uniqueArray(goal, { selector: ({ id }) => id }), files: fc.dictionary(name, name) })
    .map((data) => structuredClone(data));
  await fc.assert(
    fc.property(lab, lab, (from, to) => {
      expect(withChanges(from, changesBetween(from, to))).toEqual(to);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('a change that has no place is an error', () => {
  expect(() => withChanges({ goals: [] }, { 'goals/web/weight': 1 })).toThrow('no goals/web/weight');
  expect(() => withChanges({ goals: [] }, { 'goals/0..1': [] })).toThrow('no goals/0..1');
});

test('a reworded check is not repeated, even behind an inserted one', () => {
  const holds = 'machines.node1.cluster.configured';
  const from = { checks: [{ holds, otherwise: 'new' }] };
  const to = { checks: [{ running: 'web' }, { holds, otherwise: 'old' }] };
  expect(changesBetween(from, to)).toEqual({ 'checks/0..0': [{ running: 'web' }], 'checks/0/otherwise': 'old' });
});
