import { expect, test } from 'vitest';
import { isKeptWith } from './colocations';
import { clone, colocation, configured, group, primitive } from './testing';

const RESOURCES = [
  primitive('a'),
  primitive('b'),
  group('web', primitive('member')),
  clone('locks', primitive('dlm')),
  clone('db', primitive('sql'), { promotable: 'true' }),
];
const PROMOTED = { role: 'Promoted' };

test.each([
  ['nothing', [], false],
  ['a mandatory colocation', [colocation('a', 'b')], true],
  ['its reverse', [colocation('b', 'a')], true],
  ['a strong preference', [colocation('a', 'b', { score: '999999' })], false],
  ['an anti-colocation', [colocation('a', 'b', { score: '-INFINITY' })], false],
  ['a chain through a group', [colocation('a', 'member'), colocation('web', 'b')], true],
  ['a common clone', [colocation('a', 'locks'), colocation('b', 'locks')], false],
  ['a common promoted instance', [colocation('a', 'db', PROMOTED), colocation('b', 'db', PROMOTED)], true],
  ['the promoted instance and any instance', [colocation('a', 'db', PROMOTED), colocation('b', 'db')], false],
])('whether two services are kept together by %s', (_, constraints, expected) => {
  expect(isKeptWith(configured(RESOURCES, constraints).colocations, 'a', 'b')).toBe(expected);
});
