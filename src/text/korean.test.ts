import { expect, test } from 'vitest';
import { plain, withPlainNames } from './korean';

test.each([
  ['node1 노드가 node2 노드를 펜싱합니다.', 'node1이 node2를 펜싱합니다.'],
  ['node2, node3 노드는 node10 노드와', 'node2, node3은 node10과'],
  ['node1 노드로, node3 노드로, node4 노드로부터', 'node1로, node3으로, node4로부터'],
  ['node5 노드의 주소와 node6 노드에서', 'node5의 주소와 node6에서'],
])('%s', (message, sentence) => {
  expect(withPlainNames(message)).toBe(sentence);
});

test.each(['web 노드를', 'node1.example.com 노드가', 'dr-node1 노드는', 'node1 노드 이름'])('%s stays', (message) => {
  expect(withPlainNames(message)).toBe(message);
});

test('a template is filled in first', () => {
  expect(plain`${'node3'} 노드를 ${2}번 펜싱`).toBe('node3을 2번 펜싱');
});
