// The expectations come from votequorum(5), and from what docs/engineers/stress.md counts as an outage.
import { expect, test } from 'vitest';
import type { QuorumSettings } from '../world/corosync';
import type { Machine } from '../world/machine';
import { quorumOf } from './quorum';

const QUORATE = { quorate: true, waiting: false, totalVotes: 3, needed: 3 };
const WAITING = { ...QUORATE, quorate: false, waiting: true };

function node(name: string, quorum: typeof QUORATE, settings: Partial<QuorumSettings> = {}): Machine {
  return { name, power: 'running', pacemaker: {}, corosync: { quorum, settings: { quorum: settings } } } as Machine;
}

test.each<[string, typeof QUORATE, Partial<QuorumSettings>, boolean]>([
  ['a bare majority', WAITING, {}, true],
  ['a vote to spare', { ...WAITING, totalVotes: 4 }, {}, true],
  ['a minority', { ...WAITING, totalVotes: 2 }, {}, false],
  ['a majority that has seen all nodes', QUORATE, {}, false],
  ['two_node', { ...WAITING, totalVotes: 1, needed: 1 }, { twoNode: true }, false],
  ['last_man_standing', WAITING, { lastManStanding: true }, false],
  ['auto_tie_breaker', WAITING, { autoTieBreaker: true }, false],
])('whether only an optional wait_for_all withholds quorum, with %s', (_, quorum, settings, expected) => {
  const isolated = node('b', { ...WAITING, totalVotes: 1 });
  expect(quorumOf([node('a', quorum, settings), isolated]).waitsForAll).toBe(expected);
});

test('only the nodes of the quorate partition are named', () => {
  expect(quorumOf([node('a', QUORATE), node('b', WAITING), node('c', QUORATE)]).quorate).toEqual(['a', 'c']);
});

test.each<[string, Partial<Machine>]>([
  ['is frozen', { power: 'paused' }],
  ['runs no Pacemaker', { pacemaker: undefined }],
  ['runs no corosync', { corosync: undefined }],
])('a node that %s neither has quorum nor waits for it', (_, change) => {
  const nodes = [node('a', QUORATE), node('b', WAITING)].map((each) => ({ ...each, ...change }));
  expect(quorumOf(nodes)).toEqual({ quorate: [], waitsForAll: false });
});
