import { expect, test } from 'vitest';
import { stepGenerator } from './generate';

const UP = { power: 'on', cluster: 'quorate', dc: 'node1' };

function walk(seed: number) {
  const next = stepGenerator(seed);
  return Array.from({ length: 30 }).flatMap(() => next({ node1: UP, node2: UP, node3: { power: 'off' } }) ?? []);
}

test.each([1, 2, 100, 101])('walk %i is repeatable, and only powers on the node that is off', (seed) => {
  const steps = walk(seed);
  expect(steps).toHaveLength(24);
  expect(walk(seed)).toEqual(steps);
  expect(JSON.stringify(steps)).not.toContain('undefined');
  expect(new Set(steps.filter(({ node }) => node === 'node3').map(({ kind }) => kind))).toEqual(new Set(['power on']));
});
