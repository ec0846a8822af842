import { expect, test } from 'vitest';
import { givesNodeCount } from './node-count';

test.each([
  ['a two-node cluster', true],
  ['2노드 클러스터', true],
  ['the two remaining nodes', false],
  ['two other nodes', false],
  ['남은 두 노드', false],
])('%j says that the cluster has two nodes: %s', (text, isPair) => {
  expect(givesNodeCount(text, 2)).toBe(isPair);
});
