// docs/reference/weaknesses.md: the trial fails on a weakness that the start lacks and `tolerated` doesn't list.
import { expect, test } from 'vitest';
import { asTranslated } from '../../../text/translated';
import { startWorld } from '../../worlds/worlds';
import { addedSince, isTolerated, type Weakness } from './weakness';

const world = await startWorld('after-practice-pair', 1);

const weakness = (resources: string[], machines: string[], rest: Partial<Weakness> = {}): Weakness => ({
  id: 'takeover-fails',
  text: asTranslated(''),
  resources,
  machines,
  ...rest,
});

test.each([
  [{}, true],
  [{ weakness: 'lost-writes' as const }, false],
  [{ on: ['node1', 'node2', 'node3'] }, true],
  [{ on: ['node1'] }, false],
  [{ resource: 'web' }, true],
  [{ resource: 'vip' }, false],
  [{ resource: 'web', on: ['node2'] }, false],
])('%j tolerates a weakness of two resources on two nodes: %s', (limits, expected) => {
  const found = weakness(['vip', 'website'], ['node1', 'node2']);
  expect(isTolerated([{ weakness: 'fence-race' }, { weakness: found.id, ...limits }], found, world)).toBe(expected);
});

const KNOWN = [
  weakness(['vip'], ['node1']),
  weakness(['vip', 'website'], ['node2']),
  weakness([], ['node1'], { key: '23/tcp' }),
];

test.each([
  ['is part of a known one', weakness(['website'], ['node2']), false],
  ['joins two known ones', weakness(['vip'], ['node1', 'node2']), false],
  ['has a known key', weakness([], ['node1'], { key: '23/tcp' }), false],
  ['has another key', weakness([], ['node1'], { key: '24/tcp' }), true],
  ['is of another kind', weakness([], [], { id: 'fence-race' }), true],
  ['has spread to a node', weakness(['vip'], ['node1', 'node3']), true],
  ['has spread to a resource', weakness(['vip', 'fence'], ['node1']), true],
  ['was known there only for another resource', weakness(['website'], ['node1']), true],
])('whether a weakness is new that %s', (_, found, isNew) => {
  expect(addedSince(world, KNOWN, world, [found])).toEqual(isNew ? [found] : []);
});
